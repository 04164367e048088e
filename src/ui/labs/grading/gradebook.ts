/** Collects hand-ins and grades them by replay, in workers that share nothing with the user's session. */
import { createStore } from 'zustand/vanilla';
import { LIMITS } from '../../../base/limits.ts';
import { assignmentKey } from '../../../labs/assignment.ts';
import { gradeOf, labAtRevision, regradeRequest } from '../../../labs/attempt.ts';
import { type HandIn, workKey } from '../../../labs/hand-in.ts';
import type { Text } from '../../../protocol/text.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { causeOf } from '../assignments/envelope.ts';
import { loadBuiltInLab, type LoadedAssignment, variantOf } from '../assignments/load-assignment.ts';
import type { Input } from '../assignments/read-inputs.ts';
import { type GradingState, type Outcome, type Replay, replaysOf } from './grading-state.ts';
import { ReplayWorker } from './replay-worker.ts';

const RETRY_TIME_FACTOR = 10;

const EMPTY: GradingState = {
  assignment: null,
  builtIn: new Map(),
  entries: [],
  refusals: [],
  outcomes: new Map(),
  isRunning: false,
};

export class Gradebook {
  readonly store = createStore<GradingState>(() => EMPTY);
  private readonly connect: () => DisposableEngine;
  private readonly workerCount: number;
  /** The key of the replay that each worker is busy with. */
  private readonly busy = new Map<ReplayWorker, string>();
  private readonly retried = new Set<string>();
  /** The entries that have failed a replay. Their other labs wait until the rest is graded. */
  private readonly failing = new Set<number>();
  private lastId = 0;

  constructor(connect: () => DisposableEngine, workerCount: number) {
    this.connect = connect;
    this.workerCount = workerCount;
  }

  private get state(): GradingState {
    return this.store.getState();
  }

  async add(inputs: readonly Input[]): Promise<void> {
    for (const input of inputs) {
      if (input.kind === 'assignment') this.addAssignment(input.name, input.assignment, inputs.length === 1);
      else if (input.kind === 'refused') this.refuse(input.name, input.cause);
      else {
        await this.loadLabsOf(input.name, input.handIn);
        this.addHandIn(input.name, input.handIn);
      }
    }
    this.resume();
  }

  setAssignment(assignment: LoadedAssignment | null): void {
    this.store.setState({ assignment });
    this.resume();
  }

  remove(entryId: number): void {
    this.store.setState({ entries: this.state.entries.filter(({ id }) => id !== entryId) });
  }

  clear(): void {
    this.cancel();
    this.store.setState(EMPTY);
  }

  /** Keeps the grades so far. `resume` goes on from there. */
  cancel(): void {
    for (const worker of this.busy.keys()) worker.end();
    this.busy.clear();
    this.store.setState({ isRunning: false });
  }

  resume(): void {
    while (this.busy.size < this.workerCount && this.nextReplay() !== undefined)
      void this.work(new ReplayWorker(this.connect));
  }

  /** Tries the failed replays again, with more time. */
  retry(): void {
    const outcomes = new Map(this.state.outcomes);
    for (const [key, { kind }] of outcomes)
      if (kind === 'failed') {
        outcomes.delete(key);
        this.retried.add(key);
      }
    this.store.setState({ outcomes });
    this.resume();
  }

  private refuse(name: string, cause: Text): void {
    this.store.setState({ refusals: [...this.state.refusals, { name, cause }] });
  }

  /** An assignment that arrives among other files may be a student's, so it must not set the terms. */
  private addAssignment(name: string, assignment: LoadedAssignment, isAlone: boolean): void {
    const current = this.state.assignment;
    if (current !== null && assignmentKey(current.outline) === assignmentKey(assignment.outline)) return;
    if (!isAlone) this.refuse(name, { code: 'grading.bad.assignment' });
    else if (current === null) this.store.setState({ assignment });
    else this.refuse(name, { code: 'grading.bad.replace' });
  }

  private async loadLabsOf(name: string, { assignment }: HandIn): Promise<void> {
    for (const { id, isCustom } of assignment.labs) {
      if (isCustom || this.state.builtIn.has(id)) continue;
      const lab = await loadBuiltInLab(id).catch((error: unknown) => this.refuse(name, causeOf(error)));
      if (lab) this.store.setState({ builtIn: new Map(this.state.builtIn).set(id, lab) });
    }
  }

  private addHandIn(name: string, handIn: HandIn): void {
    const { entries } = this.state;
    const original = entries.find(
      (entry) => entry.handIn.student === handIn.student && workKey(entry.handIn) === workKey(handIn),
    );
    if (original)
      return this.refuse(name, { code: 'grading.bad.duplicate', params: { name: original.name } });
    if (entries.length >= LIMITS.handIns)
      return this.refuse(name, { code: 'assignment.bad.many', params: { most: LIMITS.handIns } });
    this.lastId += 1;
    this.store.setState({ entries: [...entries, { id: this.lastId, name, handIn }] });
  }

  private nextReplay(): Replay | undefined {
    const taken = new Set(this.busy.values());
    const waiting = replaysOf(this.state).filter(
      ({ key }) => !this.state.outcomes.has(key) && !taken.has(key),
    );
    return waiting.find(({ entry }) => !this.failing.has(entry.id)) ?? waiting[0];
  }

  private async work(worker: ReplayWorker): Promise<void> {
    this.store.setState({ isRunning: true });
    for (let replay = this.nextReplay(); replay !== undefined; replay = this.nextReplay()) {
      this.busy.set(worker, replay.key);
      const outcome = await this.grade(worker, replay);
      if (outcome === null || !this.busy.has(worker)) return;
      if (outcome.kind === 'failed') this.failing.add(replay.entry.id);
      this.store.setState({ outcomes: new Map(this.state.outcomes).set(replay.key, outcome) });
    }
    worker.end();
    this.busy.delete(worker);
    this.store.setState({ isRunning: this.busy.size > 0 });
  }

  /** Null if grading was cancelled. */
  private async grade(worker: ReplayWorker, { key, source, attempt }: Replay): Promise<Outcome | null> {
    try {
      const lab = labAtRevision(variantOf(source, attempt.seed), attempt);
      const limitInSeconds = LIMITS.handInReplayInSeconds * (this.retried.has(key) ? RETRY_TIME_FACTOR : 1);
      const result = await worker.replay(regradeRequest(lab, attempt), limitInSeconds);
      if (result === null) return null;
      if ('cause' in result) return { kind: 'failed', cause: result.cause };
      const grade = gradeOf(lab, result.results, attempt.hints);
      return { kind: 'graded', lab, attempt, grade, uncertain: result.uncertain };
    } catch (error) {
      return { kind: 'failed', cause: causeOf(error) };
    }
  }
}
