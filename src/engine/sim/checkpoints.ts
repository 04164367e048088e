/** The checkpoints of one branch. Their number is bounded: recent ones are dense, older ones evenly spread. */
import type { TraceSummary } from '../../protocol/trace-summary.ts';
import type { Checkpoint } from './simulator.ts';

/**
 * Queue entries between two checkpoints. In a large world the distance is what a checkpoint copies, so that
 * the cost per entry stays the same.
 */
export const CHECKPOINT_EVERY = 2000;
/** Once a checkpoint is no longer recent, one in about this many is enough. */
const THINNING = 4;
/** A checkpoint's memory grows with the simulator's weight, so a large world keeps fewer of them. */
const TOTAL_WEIGHT_MAX = 128_000;
const COUNT_MIN = 32;
const COUNT_MAX = 128;
/** The share of them that is not thinned, because it was added last. */
const RECENT_SHARE = 1 / 8;

export interface SavedCheckpoint {
  readonly checkpoint: Checkpoint;
  /** How many journal entries had been injected. */
  readonly acted: number;
  /** Stands in for the events before it. */
  readonly summary: TraceSummary;
}

const compare = (a: SavedCheckpoint, b: SavedCheckpoint): number =>
  a.checkpoint.nowUs - b.checkpoint.nowUs ||
  a.acted - b.acted ||
  a.checkpoint.sequence - b.checkpoint.sequence ||
  a.checkpoint.traceLength - b.checkpoint.traceLength ||
  b.checkpoint.queue.length - a.checkpoint.queue.length;

export class Checkpoints {
  /** Oldest first. The first is the start of the world and is never removed. */
  private sorted: SavedCheckpoint[];
  /** The last ones added, wherever they are in time. */
  private recent: SavedCheckpoint[] = [];

  constructor(sorted: readonly SavedCheckpoint[] = []) {
    this.sorted = [...sorted];
  }

  get all(): readonly SavedCheckpoint[] {
    return this.sorted;
  }

  /** The latest checkpoint that passes `test`, or else the first. */
  latest(test: (saved: SavedCheckpoint) => boolean): SavedCheckpoint {
    return this.sorted.findLast(test) ?? (this.sorted[0] as SavedCheckpoint);
  }

  at(us: number): SavedCheckpoint {
    return this.latest(({ checkpoint }) => checkpoint.nowUs <= us);
  }

  /** `weight` is the simulator's. */
  add(saved: SavedCheckpoint, weight: number): void {
    const before = this.sorted.findLastIndex((other) => compare(other, saved) <= 0);
    if (before >= 0 && compare(this.sorted[before] as SavedCheckpoint, saved) === 0) return;
    this.sorted.splice(before + 1, 0, saved);
    this.recent.push(saved);
    const count = Math.max(COUNT_MIN, Math.min(COUNT_MAX, Math.floor(TOTAL_WEIGHT_MAX / weight)));
    while (this.recent.length > count * RECENT_SHARE) {
      const index = this.sorted.indexOf(this.recent.shift() as SavedCheckpoint);
      if (this.gapWithout(index) <= THINNING * Math.max(CHECKPOINT_EVERY, weight))
        this.sorted.splice(index, 1);
    }
    this.thinTo(count);
  }

  keepOnly(test: (saved: SavedCheckpoint) => boolean): void {
    this.sorted = this.sorted.filter(test);
    this.recent = this.recent.filter(test);
  }

  /** For a branch that is not in use: keeps `count` evenly spread checkpoints. */
  shrink(count: number): void {
    this.recent = [];
    this.thinTo(count);
  }

  private thinTo(count: number): void {
    while (this.sorted.length > count) {
      const gaps = this.sorted.map((saved, i) =>
        this.recent.includes(saved) ? Infinity : this.gapWithout(i),
      );
      this.sorted.splice(gaps.indexOf(Math.min(...gaps)), 1);
    }
  }

  /** The events between a checkpoint's neighbours. Infinite for the first and the last. */
  private gapWithout(index: number): number {
    const [before, after] = [this.sorted[index - 1], this.sorted[index + 1]];
    if (before === undefined || after === undefined) return Infinity;
    return after.checkpoint.traceLength - before.checkpoint.traceLength;
  }
}
