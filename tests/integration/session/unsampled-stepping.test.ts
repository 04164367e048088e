import { expect, test } from 'vitest';
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';

test('where a thousand requests a second come, a step meets every message, and the step back leads home', async () => {
  const session = await openSession();
  const { trace, playhead } = session;
  // Nobody listens there: each request is refused at once.
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 1000, keptConnections: 0, headers: [] };
  await session.act({ kind: 'traffic', traffic });
  await session.waitForFrontier(playhead.us + 600_000);
  playhead.seek(playhead.us + 300_000);
  await engineIdle(session);
  expect(trace.closeSpan).not.toBe(null);
  const fromUs = playhead.us;
  const points: number[] = [fromUs];
  for (let i = 0; i < 20; i += 1) {
    playhead.step(1, 'hop');
    await engineIdle(session);
    points.push(playhead.us);
  }
  expect(new Set(points).size).toBe(21);
  // Of the sample alone there is one every 25 ms.
  expect(playhead.us - fromUs).toBeLessThan(40_000);
  playhead.step(-1, 'hop');
  expect(playhead.us).toBe(points.at(-2));

  // Far beyond what was fetched the next step waits for the messages there.
  playhead.seek(fromUs + 200_000);
  playhead.step(1, 'hop');
  await engineIdle(session);
  expect(playhead.us).toBeGreaterThan(fromUs + 200_000);
  expect(playhead.us).toBeLessThan(fromUs + 210_000);

  // Who plays fast looks at none of them.
  playhead.setLive(true);
  playhead.play();
  expect(trace.closeSpan).toBe(null);
  playhead.pause();
});
