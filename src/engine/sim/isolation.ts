/**
 * Keeps a new feature from changing the rest of a run. Generated names depend on the order of all random draws in
 * kube-apiserver, and so on the timing of every request. See "Adding behaviour" in README.md.
 */
import { type RandomStream, streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { QueueItem, TimerItem } from './queue-item.ts';

/** Longer than a write that first needs an etcd lease, and shorter than the gap between two Raft heartbeats. */
const IDLE_IN_US = 30_000;
/** A cluster with constant traffic is never idle. */
export const IDLE_WAIT_MAX_IN_US = 3_000_000;

/** The stream for one isolated entry. It has no state outside that step, so checkpoints need nothing. */
export const isolatedStreamOf = (seed: number, { sequence }: QueueItem): RandomStream =>
  new WordStream(Int32Array.from(streamSeed(seed, `isolated/${sequence}`)), 0);

/** What follows from an isolated entry is isolated too, except a periodic timer, which outlives it. */
export const isolated = (item: QueueItem): QueueItem =>
  item.kind === 'timer' && item.periodic ? item : { ...item, isIsolated: true };

/** When a waiting timer should look again. Undefined if it may fire now. */
export function busyUntilUs(timer: TimerItem, queued: readonly QueueItem[]): number | undefined {
  if (timer.dueUs >= (timer.waitsUntilUs ?? 0)) return undefined;
  let untilUs: number | undefined;
  for (const item of queued) {
    const isWaiting = item.kind === 'timer' && item.waitsUntilUs !== undefined;
    if (!isWaiting && item.dueUs < timer.dueUs + IDLE_IN_US) untilUs = Math.max(untilUs ?? 0, item.dueUs);
  }
  return untilUs;
}
