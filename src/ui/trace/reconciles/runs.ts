/** Groups the controller manager's events into reconciles, each with the requests that it made. */
import type { HopEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import { resourceOf } from '../request-resource.ts';
import type { TraceWindow } from '../trace-window.ts';

/** One reconcile that made requests. Those that find nothing to do leave no events. */
export interface Run {
  readonly id: number;
  readonly part: string;
  readonly controller: string;
  /** The key in the work queue. */
  readonly key: string;
  readonly cause: number;
  readonly background: boolean;
  readonly startUs: number;
  /** Infinite until it has ended. */
  endUs: number;
  readonly requests: HopEvent[];
}

interface FirstBatch {
  readonly run: Run;
  readonly method: string;
  readonly target: string;
  readonly count: number;
}

const isControllerManager = (part: string): boolean => part.startsWith('kube-controller-manager');

class RunIndex {
  readonly runs: Run[] = [];
  readonly #open = new Map<string, Run>();
  readonly #firstBatches = new Map<Run, FirstBatch>();
  readonly #byExchange = new Map<number, Run>();
  readonly #trace: TraceWindow;
  readonly cuts: number;
  #count = 0;

  constructor(trace: TraceWindow) {
    this.#trace = trace;
    this.cuts = trace.cuts;
  }

  /** Reads the events that are new. Nothing is ever inserted before the frontier. */
  update(): void {
    const { events, frontierUs } = this.#trace;
    const end = this.#trace.eventCount(frontierUs - 1);
    for (; this.#count < end; this.#count += 1) {
      const event = events[this.#count] as TraceEvent;
      if (event.kind === 'phase' && event.chart === 'reconcile') this.#addPhase(event);
      else if (event.kind === 'hop' && event.role === 'request') this.#addRequest(event);
    }
  }

  #addPhase({ id, part, subject, to, cause, background, atUs, data }: PhaseEvent): void {
    if (!isControllerManager(part)) return;
    const run = this.#open.get(subject);
    if (run !== undefined && to === 'requesting') {
      this.#firstBatches.set(run, { ...(data as FirstBatch), run });
      return;
    }
    if (run !== undefined) {
      run.endUs = atUs;
      this.#open.delete(subject);
      this.#firstBatches.delete(run);
    }
    if (to !== 'reconciling') return;
    const [controller = '', ...key] = subject.split('/');
    const begun = { id, part, controller, key: key.join('/'), cause, background, startUs: atUs };
    const next: Run = { ...begun, endUs: Number.POSITIVE_INFINITY, requests: [] };
    this.runs.push(next);
    this.#open.set(subject, next);
  }

  #addRequest(request: HopEvent): void {
    if (!isControllerManager(request.from) || resourceOf(request.label) === 'events') return;
    const run = this.#firstBatchOwner(request) ?? this.#laterBatchOwner(request);
    if (run === undefined) return;
    run.requests.push(request);
    this.#byExchange.set(request.id, run);
  }

  /** The first requests share their cause with the reconcile, and so may those of other reconciles. */
  #firstBatchOwner({ cause, verb, subject }: HopEvent): Run | undefined {
    for (const { run, method, target, count } of this.#firstBatches.values()) {
      const sent = run.requests.length;
      if (run.cause === cause && sent < count && (sent > 0 || (verb === method && subject === target)))
        return run;
    }
    return undefined;
  }

  /** Later requests are caused by the response to an earlier one. */
  #laterBatchOwner({ cause, atUs }: HopEvent): Run | undefined {
    const run = this.#byExchange.get(this.#trace.hopById(cause)?.exchange ?? 0);
    return run !== undefined && atUs <= run.endUs ? run : undefined;
  }
}

const indexes = new WeakMap<TraceWindow, RunIndex>();

/** All reconciles of the computed trace, oldest first. */
export function runsOf(trace: TraceWindow): readonly Run[] {
  const known = indexes.get(trace);
  const index = known?.cuts === trace.cuts ? known : new RunIndex(trace);
  indexes.set(trace, index);
  index.update();
  return index.runs;
}
