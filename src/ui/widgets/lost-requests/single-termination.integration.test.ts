import { expect, test } from 'vitest';
import { analyzeTermination } from './request-analysis.ts';
import { terminationAt } from './single-termination.ts';
import { shopWithoutPreStop } from './testing/shop.ts';

test('a terminated Pod is found by its key, with the requests that it received', async () => {
  const { trace, playhead } = await shopWithoutPreStop();
  const pods = [0, 1].map((nth) => analyzeTermination(trace, nth)?.chains.ending.pod ?? '');
  expect(new Set(pods).size).toBe(2);
  for (const pod of pods) {
    const shown = terminationAt(trace, playhead.us, pod);
    expect(pod).toMatch(/^pods\/default\/shop-/);
    expect(shown?.analysis.chains.ending.pod).toBe(pod);
    expect(shown?.lanes.find((lane) => lane.pod === pod)?.requests.length).toBeGreaterThan(0);
  }
  expect(terminationAt(trace, playhead.us, 'pods/default/other')).toBeNull();
});
