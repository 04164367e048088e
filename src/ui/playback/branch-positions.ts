/** Remembers the playhead's position on each branch, and moves the playhead when the branch changes. */
import type { TraceUpdate } from '../../protocol/update.ts';
import type { Playhead } from './playhead.ts';

type TimesByBranch = Readonly<Record<string, number>>;

/** Both names are part of the saved session format. */
export interface SavedPositions {
  /** The latest time shown on each branch. */
  readonly playedTo: TimesByBranch;
  /** Where the playhead was on a branch that was left for a fork or a fresh cluster. */
  readonly leftAt?: TimesByBranch;
}

export class BranchPositions {
  readonly #playhead: Playhead;
  #playedTo = new Map<string, number>();
  #leftAt = new Map<string, number>();

  constructor(playhead: Playhead) {
    this.#playhead = playhead;
  }

  load({ playedTo, leftAt = {} }: SavedPositions): void {
    this.#playedTo = new Map(Object.entries(playedTo));
    this.#leftAt = new Map(Object.entries(leftAt));
  }

  /** The playhead supplies the value for `currentBranch`. */
  snapshot(currentBranch: string): Required<SavedPositions> {
    const current = Math.floor(this.#playhead.playedToUs);
    return {
      playedTo: { ...Object.fromEntries(this.#playedTo), [currentBranch]: current },
      leftAt: Object.fromEntries(this.#leftAt),
    };
  }

  playedToUs(branch: string): number {
    return this.#playedTo.get(branch) ?? 0;
  }

  markPlayed(branch: string, us: number): void {
    this.#playedTo.set(branch, Math.max(us, this.playedToUs(branch)));
  }

  /** Where the playhead goes on a switch to `branch`: where it left that branch, or else its current time. */
  resumeUs(branch: string): number {
    return this.#leftAt.get(branch) ?? Math.floor(this.#playhead.us);
  }

  markLeft(branch: string): void {
    this.#leftAt.set(branch, Math.floor(this.#playhead.us));
  }

  /** Keeps the playhead where it is, unless that time is gone: after an undo, or past the end of a branch. */
  follow(update: TraceUpdate, isBranchSwitch: boolean): void {
    const { branch, rewindToUs, frontierUs, openedAtUs } = update;
    const playhead = this.#playhead;
    if (openedAtUs !== undefined) playhead.opened(openedAtUs);
    else if (isBranchSwitch) {
      const us = Math.min(this.#leftAt.get(branch) ?? playhead.us, frontierUs);
      this.#leftAt.delete(branch);
      playhead.place(us, Math.max(us, this.playedToUs(branch)));
    } else if (rewindToUs >= 0 && playhead.us > rewindToUs) {
      this.#playedTo.delete(branch);
      playhead.place(rewindToUs, rewindToUs);
    } else if (playhead.us > frontierUs) playhead.place(frontierUs, frontierUs);
  }
}
