/**
 * All input passes through here. While the engine replays a run, the playhead and the trace do not show the
 * session's real state, so input waits and then runs in order. It also waits while a place is loading.
 */
import type { BranchHistory } from './branch-history.ts';
import type { Input } from './input.ts';
import { isClusterOnScreen } from './place.ts';
import type { Core } from './session-core.ts';
import { isEngineUp } from './state.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps extends Core<'store' | 'engine' | 'trace' | 'playhead'> {
  readonly world: WorldLifecycle;
  readonly history: BranchHistory;
}

/** `input` is passed back because its branch may have been renamed while it waited. */
export type InputHandler<T extends Input> = (input: T) => Promise<void> | void;

interface Entry {
  readonly input: Input;
  readonly handle: InputHandler<Input>;
  readonly resolve: (result?: Promise<void>) => void;
  /** It is part of loading a place, and not the user's. */
  readonly isLoaders: boolean;
}

/** Waiting actions run this far apart, so that each finds the effects of the one before. */
const GAP_IN_US = 1_000_000;

export class InputGate {
  readonly #deps: Deps;
  #queue: readonly Entry[] = [];
  /** A handler is on the stack. Input that it passes on keeps its place at the front. */
  #isHandling = false;
  #isOpening = false;
  #isLoading = false;
  #gap: { readonly untilUs: number; isRequested: boolean } | null = null;

  constructor(deps: Deps) {
    this.#deps = deps;
    deps.store.subscribe(() => this.wake());
  }

  /** Calls `handle` at once, or when its turn comes. Also resolves if the input is discarded. */
  run<T extends Input>(input: T, handle: InputHandler<T>): Promise<void> {
    const isLoaders = this.#isLoading;
    const ahead = this.#queue.filter((entry) => entry.isLoaders || !isLoaders);
    if ((this.#isHandling || ahead.length === 0) && this.#mayRun(input, isLoaders || this.#isHandling))
      return this.#start(input, handle);
    return new Promise((resolve) => {
      const entry = { input, handle: handle as InputHandler<Input>, resolve, isLoaders };
      this.#setQueue(this.#queue.toSpliced(ahead.length, 0, entry));
    });
  }

  /** Input that `work` passes in goes ahead of the user's, and does not wait for the place. */
  asLoader<T>(work: () => T): T {
    const wasLoading = this.#isLoading;
    this.#isLoading = true;
    try {
      return work();
    } finally {
      this.#isLoading = wasLoading;
    }
  }

  discard(matches: (input: Input, index: number) => boolean = () => true): void {
    this.#remove(
      this.#queue.filter(({ isLoaders }) => !isLoaders).filter(({ input }, i) => matches(input, i)),
    );
  }

  discardLoaders(): void {
    this.#remove(this.#queue.filter(({ isLoaders }) => isLoaders));
  }

  #remove(discarded: readonly Entry[]): void {
    if (discarded.length > 0) this.#setQueue(this.#queue.filter((entry) => !discarded.includes(entry)));
    for (const { resolve } of discarded) resolve();
  }

  renameBranches(rename: (branch: string) => string): void {
    const renamed = (input: Input) =>
      'branch' in input ? { ...input, branch: rename(input.branch) } : input;
    this.#setQueue(this.#queue.map((entry) => ({ ...entry, input: renamed(entry.input) })));
  }

  /** Looks again whether waiting input can run. Not at once: the caller may be in the middle of a change. */
  wake(): void {
    if (this.#queue.length > 0) queueMicrotask(() => this.#runWaiting());
  }

  #mayRun({ kind }: Input, ignoresPlace: boolean): boolean {
    const { store, world, history } = this.#deps;
    if (this.#isOpening) return false;
    // Opening another session cancels the replay, and is also a way out of a session that breaks the engine.
    if (kind === 'open-session') return world.hasStarted;
    if (kind === 'open-world' && store.getState().engine === 'broken') return true;
    if (!ignoresPlace && !isClusterOnScreen(store.getState())) return false;
    return isEngineUp(store.getState()) && !history.isChanging;
  }

  #start<T extends Input>(input: T, handle: InputHandler<T>): Promise<void> {
    const wasHandling = this.#isHandling;
    const opens = input.kind.startsWith('open-');
    this.#isHandling = true;
    this.#isOpening = opens;
    // The executor runs at once, and turns an exception into a rejection.
    const done = new Promise<void>((resolve) => resolve(handle(input)));
    this.#isHandling = wasHandling;
    if (!opens) return done;
    return done.finally(() => {
      this.#isOpening = false;
      this.wake();
    });
  }

  #runWaiting(): void {
    const { playhead } = this.#deps;
    const [next, ...rest] = this.#queue;
    if (next === undefined || !this.#mayRun(next.input, next.isLoaders)) return;
    if (!next.isLoaders && !this.#passGap()) return;
    this.#setQueue(rest);
    next.resolve(this.#start(next.input, next.handle));
    if (rest.length > 0 && !next.isLoaders && playhead.isActing)
      this.#gap = { untilUs: Math.floor(playhead.destinationUs) + GAP_IN_US, isRequested: false };
  }

  /** Moves the playhead to the end of the gap. Returns false until the engine has computed that far. */
  #passGap(): boolean {
    const { store, engine, trace, playhead } = this.#deps;
    const gap = this.#gap;
    if (gap !== null && isEngineUp(store.getState())) {
      if (playhead.isActing) return false;
      if (trace.frontierUs < gap.untilUs) {
        if (!gap.isRequested) void engine.waitForFrontier(gap.untilUs);
        gap.isRequested = true;
        return false;
      }
      playhead.seek(Math.max(playhead.destinationUs, gap.untilUs));
    }
    this.#gap = null;
    return true;
  }

  #setQueue(queue: readonly Entry[]): void {
    this.#queue = queue;
    if (queue.length === 0) this.#gap = null;
    this.#deps.store.setState({
      waitingInput: queue.flatMap(({ input, isLoaders }) => (isLoaders ? [] : [input])),
    });
  }
}
