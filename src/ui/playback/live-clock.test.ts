import { expect, test } from 'vitest';
import type { TraceWindow } from '../trace/trace-window.ts';
import { CLUSTER_VIEW, LiveClock } from './live-clock.ts';

const SECOND = 1_000_000;

test('time from a hidden tab is played as the engine computes it', () => {
  const clock = new LiveClock();
  expect(clock.advance(0, 20 * SECOND, 1, 2 * SECOND)).toBe(2 * SECOND);
  expect(clock.advance(2 * SECOND, SECOND / 10, 1, 100 * SECOND)).toBe(20.1 * SECOND);
  expect(clock.backlogInUs).toBe(0);
});

test('an idle cluster gets a frame at each half second, and more while its background is shown', () => {
  const idle = { foreground: [], frontierUs: 20 * SECOND };
  const clock = new LiveClock();
  expect(clock.frameDelayInMs(idle, 10.02 * SECOND, 1, CLUSTER_VIEW)).toBe(480);
  expect(clock.frameDelayInMs(idle, 10.02 * SECOND, 1, { ...CLUSTER_VIEW, showsBackground: true })).toBe(80);
});

test('a recent event asks for every frame only in a view that animates it', () => {
  const event = { atUs: 10 * SECOND } as TraceWindow['foreground'][number];
  const busy = { foreground: [event], frontierUs: 20 * SECOND };
  const clock = new LiveClock();
  const map = { showsBackground: true, animatesEvents: false };
  expect(clock.frameDelayInMs(busy, 10.02 * SECOND, 1, CLUSTER_VIEW)).toBe(0);
  expect(clock.frameDelayInMs(busy, 10.02 * SECOND, 1, map)).toBe(80);
});

test('batches grow while the engine is behind, and are small again once it has a lead', () => {
  const clock = new LiveClock();
  expect(clock.firstBatchSize()).toBe(250);
  expect([0, 0, 0, 0, 0, SECOND].map((aheadInUs) => clock.nextBatchSize(aheadInUs, 1))).toEqual([
    500, 1_000, 2_000, 4_000, 4_000, 250,
  ]);
  expect(clock.nextBatchSize(SECOND, 10)).toBe(500);
  clock.backlogInUs = 20 * SECOND;
  expect(clock.nextBatchSize(SECOND, 1)).toBe(1_000);
});
