import { expect, test } from 'vitest';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { clientsAt } from '../../../src/ui/trace/traffic/responses.ts';
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';

test('people outside stop when there is no room for more requests, and a sentence says what helps', async () => {
  const session = await openSession(memoryJournal(), null, 14_000);
  const { trace, playhead } = session;
  // Nobody answers there, which takes no less room.
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 1000, keptConnections: 0, headers: [] };
  await session.act({ kind: 'traffic', traffic });
  const sentAt = () => clientsAt(trace, playhead.us);
  for (let i = 0; i < 400 && sentAt()?.perSecond !== 0; i += 1) {
    await session.waitForFrontier(playhead.us + 100_000);
    playhead.seek(playhead.us + 100_000);
    await engineIdle(session);
  }
  expect(sentAt()?.perSecond).toBe(0);
  expect(session.state.banners.map(({ text }) => text.code)).toContain('traffic.noRoom');
  const { branches } = session.state;
  expect(branches).toHaveLength(1);
  expect(branches[0]?.journal).toHaveLength(2);
  // The cluster itself goes on.
  await session.waitForFrontier(playhead.us + 2_000_000);
  expect(session.state.banners.filter(({ id }) => id === 'room')).toHaveLength(1);
});
