import { NotLoadedError } from '../../base/not-loaded.ts';
import type { Action, JournalEntry } from '../../protocol/action.ts';
import type { SimulatorConfig } from './simulator-core.ts';
import { type Checkpoint, Simulator } from './simulator.ts';

/**
 * Queue entries between two checkpoints: a seek replays at most this many. In a large world there are more of them, as many as a checkpoint copies, so that keeping
 * checkpoints costs no more for each entry than in a small one.
 */
export const CHECKPOINT_EVERY = 2000;

/** So many checkpoints lie close together; of those before them one in about four is enough for whoever goes back that far. */
const RECENT = 32;
const THINNED = 4;

interface SavedCheckpoint {
  readonly checkpoint: Checkpoint;
  /** Journal entries that were already in when it was taken. */
  readonly acted: number;
}

/**
 * One branch of a session: a kernel at its frontier, the journal that led there, and checkpoints on the way. Any instant is reached by the
 * nearest checkpoint and a replay of the few entries up to it; the replay makes the same events again, so nothing is stored twice.
 */
export class Timeline {
  readonly simulator: Simulator;
  journal: JournalEntry[] = [];
  private kept: SavedCheckpoint[] = [];
  private sinceCheckpoint = 0;
  /** Virtual time is computed up to and including this instant. */
  frontierUs = 0;

  constructor(config: SimulatorConfig) {
    this.simulator = new Simulator(config);
    this.simulator.boot();
    this.keep();
  }

  /**
   * Runs until `untilUs`, or until about `eventsMax` entries were carried out; returns how many were. Never goes back: that is `rewind`. An entry that needs code
   * which is not loaded is taken back whole, so that the branch can go on when it is.
   */
  run(untilUs: number, eventsMax = Number.POSITIVE_INFINITY, afterStep?: () => void): number {
    if (untilUs < this.frontierUs) return 0;
    let count = 0;
    while (this.simulator.nextDueUs() <= untilUs && count < eventsMax) {
      this.stepWhole();
      afterStep?.();
      count += 1;
      this.sinceCheckpoint += 1;
      if (this.sinceCheckpoint >= CHECKPOINT_EVERY && this.sinceCheckpoint >= this.simulator.weight)
        this.keep();
    }
    this.frontierUs = this.simulator.nextDueUs() <= untilUs ? this.simulator.nowUs : untilUs;
    this.simulator.nowUs = this.frontierUs;
    return count;
  }

  private stepWhole(): void {
    try {
      this.simulator.step();
    } catch (error) {
      if (!(error instanceof NotLoadedError)) throw error;
      this.simulator.restore((this.kept.at(-1) as SavedCheckpoint).checkpoint);
      for (let done = 0; done < this.sinceCheckpoint; done += 1) this.simulator.step();
      this.simulator.trace.drop();
      this.frontierUs = Math.max(this.frontierUs, this.simulator.nowUs);
      this.simulator.nowUs = this.frontierUs;
      throw error;
    }
  }

  /** A person acts at `atUs`: whatever this branch had computed after that instant is gone. */
  act(atUs: number, action: Action): void {
    this.rewind(atUs);
    this.journal.push({ atUs, action });
    this.simulator.inject(action);
    this.keep();
  }

  /** Goes back to `atUs` for good and forgets what came after. Runs forward when it lies ahead. */
  rewind(atUs: number): void {
    if (atUs >= this.frontierUs) {
      this.run(atUs);
      return;
    }
    this.replayTo(atUs);
    this.journal = this.journal.filter((entry) => entry.atUs <= atUs);
    this.cutHere(atUs);
  }

  private cutHere(atUs: number): void {
    const { length } = this.simulator.trace;
    this.kept = this.kept.filter(
      (k) =>
        k.checkpoint.traceLength <= length && k.checkpoint.nowUs <= atUs && k.acted <= this.journal.length,
    );
    this.simulator.trace.drop();
    this.frontierUs = atUs;
    this.keep();
  }

  /** Takes the last action back: the branch stands at the instant before it, with its future open. Returns it, or undefined. */
  undo(): JournalEntry | undefined {
    const last = this.journal.pop();
    if (!last) return undefined;
    this.kept = this.kept.filter((k) => k.acted <= this.journal.length);
    this.replayTo(last.atUs);
    this.cutHere(last.atUs);
    return last;
  }

  /** Reads the world as it was at `atUs`, and leaves the branch as it is. */
  at<T>(atUs: number, read: (simulator: Simulator) => T): T {
    if (atUs >= this.frontierUs) {
      this.run(atUs);
      return read(this.simulator);
    }
    const frontier = this.simulator.checkpoint();
    this.replayTo(atUs);
    try {
      return read(this.simulator);
    } finally {
      this.simulator.restore(frontier);
    }
  }

  /** A new branch that shares everything up to `atUs`. */
  fork(atUs: number): Timeline {
    return this.at(Math.min(atUs, this.frontierUs), (simulator) => {
      const branch = Object.create(Timeline.prototype) as {
        -readonly [K in keyof Timeline]: Timeline[K];
      } & Timeline;
      const copy = simulator.fork();
      Object.assign(branch, {
        simulator: copy,
        journal: this.journal.filter((entry) => entry.atUs <= atUs),
        kept: this.kept.filter(
          (k) => k.checkpoint.nowUs <= atUs && k.checkpoint.traceLength <= copy.trace.length,
        ),
        sinceCheckpoint: 0,
        frontierUs: simulator.nowUs,
      });
      branch.keep();
      return branch;
    });
  }

  private keep(): void {
    this.kept.push({ checkpoint: this.simulator.checkpoint(), acted: this.journal.length });
    this.sinceCheckpoint = 0;
    this.thinOut();
  }

  /** Every checkpoint holds on to states that nothing else needs any more: without this they fill the memory of a long session. */
  private thinOut(): void {
    const place = this.kept.length - RECENT;
    const before = this.kept[place - 1];
    const after = this.kept[place + 1];
    if (before === undefined || after === undefined) return;
    const span = after.checkpoint.traceLength - before.checkpoint.traceLength;
    if (span <= THINNED * Math.max(CHECKPOINT_EVERY, this.simulator.weight)) this.kept.splice(place, 1);
  }

  private replayTo(atUs: number): void {
    let from = this.kept[0] as SavedCheckpoint;
    for (const k of this.kept) if (k.checkpoint.nowUs <= atUs) from = k;
    this.simulator.restore(from.checkpoint);
    for (const entry of this.journal.slice(from.acted)) {
      if (entry.atUs > atUs) break;
      this.stepTo(entry.atUs);
      this.simulator.inject(entry.action);
    }
    this.stepTo(atUs);
  }

  private stepTo(untilUs: number): void {
    while (this.simulator.nextDueUs() <= untilUs) this.simulator.step();
    this.simulator.nowUs = untilUs;
  }
}
