/** Numbers the commands sent to the engine, and tracks the callers that wait for a result. */
import type { Command } from '../../protocol/command.ts';
import type { Update } from '../../protocol/update.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { EnginePort } from './engine-port.ts';

type WithoutId<T> = T extends { readonly id: number } ? Omit<T, 'id'> : never;
export type NewCommand = WithoutId<Command>;

/** Returns true once it has seen the update that it waits for. */
export type UpdateListener = (update: Update) => boolean;

/** A run stops after this many events, so that the page gets regular updates and can interrupt it. */
const EVENTS_MAX = 4_000;

export class EngineConnection {
  /** The latest time requested since the last `start` command. */
  requestedUs = 0;
  readonly #port: EnginePort;
  readonly #trace: TraceWindow;
  readonly #listeners = new Set<{ readonly listen: UpdateListener }>();
  readonly #waiters = new Set<{ readonly us: number; readonly resolve: () => void }>();
  #lastId = 0;
  /** The `run` command in flight for the waiters, or 0. */
  #waiterRunId = 0;

  constructor(port: EnginePort, trace: TraceWindow) {
    this.#port = port;
    this.#trace = trace;
  }

  /** Returns the command's id, which the response carries too. */
  send(command: NewCommand): number {
    this.#lastId += 1;
    const id = this.#lastId;
    if (command.kind === 'start') this.requestedUs = 0;
    if (command.kind === 'run') this.requestedUs = Math.max(this.requestedUs, command.untilUs);
    this.#port.post({ ...command, id } as Command);
    return id;
  }

  runUntil(untilUs: number, eventsMax = EVENTS_MAX, keepFromUs?: number): number {
    return this.send({
      kind: 'run',
      untilUs,
      eventsMax,
      ...(keepFromUs === undefined ? {} : { keepFromUs }),
    });
  }

  request(command: NewCommand, listen: UpdateListener): number {
    this.#listeners.add({ listen });
    return this.send(command);
  }

  notifyListeners(update: Update): void {
    for (const entry of this.#listeners) if (entry.listen(update)) this.#listeners.delete(entry);
  }

  waitForFrontier(us: number): Promise<void> {
    if (this.#trace.frontierUs >= us) return Promise.resolve();
    const reached = new Promise<void>((resolve) => this.#waiters.add({ us, resolve }));
    this.runUntil(us);
    return reached;
  }

  /** Resolves the waiters whose time is computed, and keeps the engine running for the others. */
  wakeWaiters(): void {
    for (const waiter of this.#waiters) {
      if (waiter.us > this.#trace.frontierUs) continue;
      this.#waiters.delete(waiter);
      waiter.resolve();
    }
    const [next] = this.#waiters;
    // One run at a time: each run yields several updates, so a new run per update would grow exponentially.
    if (next !== undefined && this.#waiterRunId === 0) this.#waiterRunId = this.runUntil(next.us);
  }

  /** The run with this id has finished. Without an id, no run is in flight any more. */
  endRun(id = this.#waiterRunId): void {
    if (id === this.#waiterRunId) this.#waiterRunId = 0;
  }
}
