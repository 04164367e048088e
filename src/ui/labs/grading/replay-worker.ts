/** An engine of its own that grades one attempt at a time. It is replaced when it fails or hangs. */
import type { JournalEntry } from '../../../protocol/action.ts';
import type { CheckRequest, CheckResult } from '../../../protocol/lab.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Update } from '../../../protocol/update.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';

export type ReplayResult =
  | { readonly results: readonly CheckResult[]; readonly uncertain: readonly JournalEntry[] }
  | { readonly cause: Text };

export class ReplayWorker {
  private readonly connect: () => DisposableEngine;
  private engine: DisposableEngine | undefined;
  private finish: ((result: ReplayResult | null) => void) | undefined;

  constructor(connect: () => DisposableEngine) {
    this.connect = connect;
  }

  /** Null if the worker was ended first. */
  replay(request: CheckRequest, limitInSeconds: number): Promise<ReplayResult | null> {
    const engine = (this.engine ??= this.connect());
    return new Promise((resolve) => {
      // Counts ticks instead of reading a clock, so that a sleeping laptop does not use up the time.
      let seconds = 0;
      const timer = setInterval(() => {
        seconds += 1;
        if (seconds >= limitInSeconds) this.fail({ code: 'grading.bad.slow', params: { seconds } });
      }, 1_000);
      this.finish = (result) => {
        clearInterval(timer);
        this.finish = undefined;
        resolve(result);
      };
      engine.onUpdate((update) => {
        if (engine === this.engine) this.receive(update);
      });
      engine.post({ kind: 'check-lab', id: 1, ...request });
    });
  }

  end(): void {
    this.engine?.end();
    this.engine = undefined;
    this.finish?.(null);
  }

  private receive(update: Update): void {
    if (update.kind === 'lab-checked')
      this.finish?.({ results: update.results, uncertain: update.uncertain });
    else if (update.kind === 'broken' || update.kind === 'refused')
      this.fail({ code: 'grading.bad.broken', params: { error: update.message } });
  }

  private fail(cause: Text): void {
    this.finish?.({ cause });
    this.end();
  }
}
