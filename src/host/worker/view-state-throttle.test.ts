import { expect, test } from 'vitest';
import { ViewStateThrottle } from './view-state-throttle.ts';

/** How often a part is drawn that changes every `everyInUs` for a second. */
function drawnIn(kind: 'clients' | 'etcd', everyInUs: number): { count: number; gapMaxInUs: number } {
  const busy = new ViewStateThrottle();
  const drawnAtUs: number[] = [];
  for (let nowUs = 0; nowUs < 1_000_000; nowUs += everyInUs) {
    if (busy.due(nowUs).includes(1)) drawnAtUs.push(nowUs);
    if (!busy.waits(1, kind, nowUs)) drawnAtUs.push(nowUs);
  }
  const gaps = drawnAtUs.map((atUs, i) => atUs - (drawnAtUs[i - 1] ?? 0));
  return { count: drawnAtUs.length, gapMaxInUs: Math.max(...gaps) };
}

test('a part that changes thousands of times a second is drawn about twenty times, and never long after', () => {
  const { count, gapMaxInUs } = drawnIn('clients', 200);
  expect(count).toBeLessThan(60);
  expect(gapMaxInUs).toBeLessThanOrEqual(60_000);
});

test('who changes seldom, and who stands for no requests, is drawn with every change', () => {
  expect(drawnIn('clients', 10_000).count).toBe(100);
  expect(drawnIn('etcd', 200).count).toBe(5_000);
});
