import { NotLoadedError } from '../../base/not-loaded.ts';
import type { Action, JournalEntry } from '../../protocol/action.ts';
import { EMPTY_SUMMARY, type TraceSummary } from '../../protocol/trace-summary.ts';
import { CHECKPOINT_EVERY, Checkpoints, type SavedCheckpoint } from './checkpoints.ts';
import type { SimulatorConfig } from './simulator-core.ts';
import { Simulator } from './simulator.ts';

const PROGRESS_EVERY = 256;

/** Summarizes the trace up to now, given the checkpoint before. It is undefined at the start of the world. */
export type Summarizer = (simulator: Simulator, before: SavedCheckpoint | undefined) => TraceSummary;

/** Above this weight, the world's state takes so much memory that fewer events are kept. */
const HEAVY_WEIGHT = 1_000;
const WINDOW_SHARE_MIN = 0.4;

/** Where the simulator stands, relative to the journal and the checkpoints. */
interface Cursor {
  /** The last checkpoint that it passed. */
  from: SavedCheckpoint;
  stepsSince: number;
  /** How many journal entries it has injected. */
  acted: number;
}

/**
 * One branch of a session: a simulator, the journal, and checkpoints. Any instant is reached by a replay from
 * the nearest checkpoint, which produces the same events again. The trace is therefore only a cache.
 */
export class Timeline {
  readonly simulator: Simulator;
  readonly checkpoints: Checkpoints;
  /** After `reopen`, some entries may lie ahead of the frontier. They are injected when it gets there. */
  journal: JournalEntry[] = [];
  /** The simulator has run up to and including this instant. */
  frontierUs = 0;
  /** The trace keeps between half this many events and this many, times `windowShare`. */
  storedMax = Number.POSITIVE_INFINITY;
  /** The events before it are dropped next. */
  private dropPoint: SavedCheckpoint;
  private furthestUs = 0;
  /** An excerpt keeps no checkpoints beyond its branch's end, where it may number new links differently. */
  private keepsUntilUs = Number.POSITIVE_INFINITY;
  private cursor: Cursor;
  private readonly summarize: Summarizer;

  /** Boots a world. */
  static start(config: SimulatorConfig, summarize: Summarizer = () => EMPTY_SUMMARY): Timeline {
    const simulator = new Simulator(config);
    simulator.boot();
    const first = { checkpoint: simulator.checkpoint(), acted: 0, summary: summarize(simulator, undefined) };
    simulator.trace.dropBefore(0, first.summary);
    return new Timeline(simulator, new Checkpoints([first]), first, summarize);
  }

  /** The simulator must stand at `from`. */
  constructor(simulator: Simulator, checkpoints: Checkpoints, from: SavedCheckpoint, summarize: Summarizer) {
    this.simulator = simulator;
    this.checkpoints = checkpoints;
    this.cursor = { from, stepsSince: 0, acted: from.acted };
    this.dropPoint = from;
    this.summarize = summarize;
    this.frontierUs = simulator.nowUs;
  }

  /** The latest instant that was ever computed on this branch. */
  get reachedUs(): number {
    return Math.max(this.furthestUs, this.frontierUs);
  }

  /** The share of the limits on stored events that applies to a world of this size. */
  get windowShare(): number {
    return Math.max(WINDOW_SHARE_MIN, Math.min(1, HEAVY_WEIGHT / this.simulator.weight));
  }

  /** The last checkpoint at or before the frontier. */
  get lastCheckpoint(): SavedCheckpoint {
    return this.cursor.from;
  }

  /**
   * Runs forward until `untilUs`, or for about `eventsMax` queue entries, and returns how many it ran. An
   * entry whose code is not loaded is rolled back, so that the run can continue once it is.
   */
  run(untilUs: number, eventsMax = Number.POSITIVE_INFINITY, afterStep?: () => void): number {
    if (untilUs < this.frontierUs) return 0;
    const { simulator, cursor } = this;
    let count = 0;
    for (;;) {
      const entry = this.journal[cursor.acted];
      const isDue = entry !== undefined && entry.atUs <= untilUs;
      const stopUs = isDue ? entry.atUs : untilUs;
      for (; simulator.nextDueUs() <= stopUs && count < eventsMax; count += 1) {
        this.stepWhole();
        afterStep?.();
        cursor.stepsSince += 1;
        if (count % PROGRESS_EVERY === 0) simulator.config.onProgress?.(simulator.nowUs, untilUs);
        if (cursor.stepsSince >= CHECKPOINT_EVERY && cursor.stepsSince >= simulator.weight) this.keep();
      }
      const isCutShort = simulator.nextDueUs() <= stopUs;
      this.frontierUs = isCutShort ? simulator.nowUs : stopUs;
      simulator.nowUs = this.frontierUs;
      if (isCutShort || !isDue) return count;
      this.inject(entry.action);
    }
  }

  private stepWhole(): void {
    const { simulator, cursor } = this;
    try {
      simulator.step();
    } catch (error) {
      if (!(error instanceof NotLoadedError)) throw error;
      simulator.restore(cursor.from.checkpoint);
      for (let done = 0; done < cursor.stepsSince; done += 1) simulator.step();
      simulator.trace.drop();
      this.frontierUs = Math.max(this.frontierUs, simulator.nowUs);
      simulator.nowUs = this.frontierUs;
      throw error;
    }
  }

  private inject(action: Action): void {
    this.simulator.inject(action);
    this.cursor.acted += 1;
    this.keep();
  }

  /** Injects an action at `atUs`, and discards whatever this branch had computed after that instant. */
  act(atUs: number, action: Action): void {
    this.rewind(atUs);
    this.journal.push({ atUs, action });
    this.inject(action);
  }

  /** Moves to `atUs`, forward or back, and discards everything after it. */
  rewind(atUs: number): void {
    if (atUs >= this.frontierUs) this.run(atUs);
    if (atUs >= this.reachedUs) return;
    if (atUs < this.frontierUs) this.replayTo(atUs);
    this.journal = this.journal.filter((entry) => entry.atUs <= atUs);
    this.cutHere(atUs);
  }

  private cutHere(atUs: number): void {
    const { length } = this.simulator.trace;
    this.checkpoints.keepOnly(
      ({ checkpoint }) => checkpoint.traceLength <= length && checkpoint.nowUs <= atUs,
    );
    this.simulator.trace.drop();
    this.frontierUs = atUs;
    this.furthestUs = atUs;
    if (this.dropPoint.checkpoint.traceLength > length) this.dropPoint = this.cursor.from;
    this.keep();
  }

  /** Removes the last action and returns it. The branch then ends just before it. */
  undo(): JournalEntry | undefined {
    const last = this.journal.pop();
    if (!last) return undefined;
    this.checkpoints.keepOnly(({ acted }) => acted <= this.journal.length);
    try {
      this.replayTo(last.atUs);
    } catch (error) {
      // After a restore from a snapshot, the past may need code that is not loaded. The undo is then repeated.
      this.journal.push(last);
      throw error;
    }
    this.cutHere(last.atUs);
    return last;
  }

  /** Reads the world as it was at `atUs`, and leaves the branch as it is. */
  at<T>(atUs: number, read: (simulator: Simulator) => T): T {
    return this.visit(atUs, ({ simulator }) => read(simulator));
  }

  private visit<T>(atUs: number, read: (timeline: Timeline) => T): T {
    const from = this.checkpoints.at(atUs);
    const isAhead = atUs >= this.frontierUs;
    if (isAhead ? from.checkpoint.nowUs > this.frontierUs : !this.hasEventsFrom(from)) {
      const excerpt = this.excerpt(from);
      excerpt.run(atUs);
      return read(excerpt);
    }
    if (isAhead) {
      this.run(atUs);
      return read(this);
    }
    const { cursor } = this;
    const frontier = this.simulator.checkpoint();
    this.replayTo(atUs);
    try {
      return read(this);
    } finally {
      this.simulator.restore(frontier);
      this.cursor = cursor;
    }
  }

  /**
   * A second simulator on this branch, for recomputing events that were dropped. It must not be acted on.
   * It adds its checkpoints to the branch's, so that the next visit to the same time is quick.
   */
  excerpt(from: SavedCheckpoint): Timeline {
    const excerpt = new Timeline(this.simulator.fork(), this.checkpoints, from, this.summarize);
    excerpt.journal = this.journal;
    excerpt.storedMax = this.storedMax;
    excerpt.keepsUntilUs = this.reachedUs;
    excerpt.reopen(from);
    return excerpt;
  }

  /** A new branch that shares everything up to `atUs`. */
  fork(atUs: number, summarize = this.summarize): Timeline {
    return this.visit(Math.min(atUs, this.frontierUs), ({ simulator, cursor }) => {
      const copy = simulator.fork();
      const shared = this.checkpoints.all.filter(
        ({ checkpoint }) => checkpoint.nowUs <= atUs && checkpoint.traceLength <= copy.trace.length,
      );
      const branch = new Timeline(copy, new Checkpoints(shared), cursor.from, summarize);
      branch.journal = this.journal.slice(0, cursor.acted);
      branch.storedMax = this.storedMax;
      if (this.dropPoint.checkpoint.traceLength <= copy.trace.length) branch.dropPoint = this.dropPoint;
      branch.cursor.acted = cursor.acted;
      branch.keep();
      return branch;
    });
  }

  /** Moves to a checkpoint with an empty trace. The journal and the later checkpoints stay. */
  reopen(from: SavedCheckpoint): void {
    const { checkpoint, summary, acted } = from;
    this.furthestUs = this.reachedUs;
    this.simulator.trace.restart(checkpoint.traceLength, checkpoint.traceHash, summary);
    this.simulator.restore(checkpoint);
    this.cursor = { from, stepsSince: 0, acted };
    this.dropPoint = from;
    this.frontierUs = checkpoint.nowUs;
  }

  /** Drops all events up to the frontier. */
  dropEvents(): void {
    this.keep();
    this.dropPoint = this.cursor.from;
    this.dropEventsBefore(this.cursor.from);
  }

  private dropEventsBefore({ checkpoint, summary }: SavedCheckpoint): void {
    this.simulator.trace.dropBefore(checkpoint.traceLength, summary);
  }

  private hasEventsFrom({ checkpoint }: SavedCheckpoint): boolean {
    const { first, size } = this.simulator.trace;
    return first <= checkpoint.traceLength && checkpoint.traceLength <= size;
  }

  private keep(): void {
    const { simulator, cursor } = this;
    const summary = this.summarize(simulator, cursor.from);
    cursor.from = { checkpoint: simulator.checkpoint(), acted: cursor.acted, summary };
    cursor.stepsSince = 0;
    if (simulator.nowUs < this.keepsUntilUs) this.checkpoints.add(cursor.from, simulator.weight);
    const sinceDropPoint = simulator.trace.length - this.dropPoint.checkpoint.traceLength;
    if (sinceDropPoint < (this.storedMax * this.windowShare) / 2) return;
    this.dropEventsBefore(this.dropPoint);
    this.dropPoint = cursor.from;
  }

  private replayTo(atUs: number): void {
    const from = this.checkpoints.at(atUs);
    if (!this.hasEventsFrom(from)) {
      this.reopen(from);
      this.run(atUs);
      return;
    }
    this.simulator.restore(from.checkpoint);
    this.cursor = { from, stepsSince: 0, acted: from.acted };
    for (const entry of this.journal.slice(from.acted)) {
      if (entry.atUs > atUs) break;
      this.stepTo(entry.atUs);
      this.simulator.inject(entry.action);
      this.cursor.acted += 1;
    }
    this.stepTo(atUs);
  }

  private stepTo(untilUs: number): void {
    while (this.simulator.nextDueUs() <= untilUs) this.simulator.step();
    this.simulator.nowUs = untilUs;
  }
}
