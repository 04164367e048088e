import { expect, test } from 'vitest';
import { currentMomentRecord } from '../../ui/session/current-moment.ts';
import { openPanel, showsCode } from '../../ui/session/open-terminal.ts';
import { TimedSession } from '../../ui/session/testing/timed-session.ts';
import { parseMomentRecord } from '../../ui/storage/link/moment-record.ts';
import { finishOpening } from './finish-opening.ts';

test('a link that is made in the Code tab opens that tab and its file', async () => {
  const { session: sender } = await TimedSession.open();
  sender.set({ codeFile: 'owner' });
  expect(await currentMomentRecord(sender)).not.toHaveProperty('code');
  openPanel(sender, 'code');
  const moment = parseMomentRecord(await currentMomentRecord(sender));
  const { session } = await TimedSession.open();
  await session.openShared(moment);
  await finishOpening(session, moment);
  expect([showsCode(session.state), session.state.codeFile]).toEqual([true, 'owner']);
});
