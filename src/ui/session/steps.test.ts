import { expect, test } from 'vitest';
import { afterFirstPod } from '../../host/testing/whole-session.ts';

test('a step by requests goes from answer to answer, over all that lies between, and the step back leads to where it began', async () => {
  const { playhead, trace } = await afterFirstPod();
  playhead.seek(12_000_001);
  const seen = Array.from({ length: 3 }, () => {
    playhead.step(1, 'request');
    return trace.hopsInFlight(playhead.us).find(({ to }) => to === 'kubectl')?.verb;
  });
  expect(seen).toEqual(['200', '200', '201']);
  const us = playhead.us + 7;
  playhead.seek(us);
  playhead.step(1, 'request');
  expect(playhead.us).toBeGreaterThan(us);
  playhead.step(-1, 'request');
  expect(playhead.us).toBe(us);
});
