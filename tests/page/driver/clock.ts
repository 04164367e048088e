/** The wall clock of a test browser. It stands still until a test waits. */
import { createClock } from '@sinonjs/fake-timers';

/** A slow laptop's frame rate, at which the playhead still keeps its pace. */
export const FRAME_IN_MS = 64;
const START = Date.UTC(2026, 0, 15, 9);

/** Callers share one loop, because two would wait for each other's `setImmediate` forever. */
let settling: Promise<void> | undefined;

async function drainImmediates(): Promise<void> {
  do await new Promise((resolve) => setImmediate(resolve));
  while (process.getActiveResourcesInfo().includes('Immediate'));
  settling = undefined;
}

/** Lets React, the engine and IndexedDB finish. All three continue their work with `setImmediate`. */
export const settle = (): Promise<void> => (settling ??= drainImmediates());

export class WallClock {
  readonly #clock = createClock(START);
  readonly Date = this.#clock.Date;

  get nowInMs(): number {
    return this.#clock.now;
  }

  /** Moves the date without running timers, as when a laptop sleeps. */
  jump(inMs: number): void {
    this.#clock.setSystemTime(this.nowInMs + inMs);
  }

  async advance(inMs: number): Promise<void> {
    await settle();
    for (let leftInMs = inMs; leftInMs > 0; leftInMs -= FRAME_IN_MS) {
      this.#clock.tick(Math.min(leftInMs, FRAME_IN_MS));
      await settle();
    }
  }

  /** The timer functions of one window. Its timers end when `closed` aborts. */
  timers(closed: AbortSignal, report: (error: unknown) => void) {
    const clock = this.#clock;
    const startInMs = clock.performance.now();
    const now = (): number => clock.performance.now() - startInMs;
    const guarded = (run: () => void) => () => {
      try {
        if (!closed.aborted) run();
      } catch (error) {
        report(error);
      }
    };
    const setTimeout = (run: () => void, inMs?: number): number =>
      Number(clock.setTimeout(guarded(run), inMs));
    // The library warns about an ID that it has not issued, such as a placeholder of -1.
    const clear = (id = 0): void => (id > 0 ? clock.clearTimeout(id as never) : undefined);
    // An interval would keep a closed page and its engines in memory.
    const intervals: number[] = [];
    closed.addEventListener('abort', () => intervals.forEach(clear));
    const setInterval = (run: () => void, inMs?: number): number => {
      const id = Number(clock.setInterval(guarded(run), inMs));
      intervals.push(id);
      return id;
    };
    return {
      setTimeout,
      setInterval,
      setImmediate: (run: () => void) => setImmediate(guarded(run)),
      requestAnimationFrame: (draw: FrameRequestCallback): number =>
        setTimeout(() => draw(now()), FRAME_IN_MS - (now() % FRAME_IN_MS)),
      clearTimeout: clear,
      clearInterval: clear,
      cancelAnimationFrame: clear,
      performance: { now, mark: () => undefined, measure: () => undefined },
    };
  }
}
