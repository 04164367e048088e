/** Keeps the traces of prefetched runs, which cross the worker boundary while the user is still reading. */
import { PREPARED_FILES_MAX } from '../../protocol/command.ts';
import type { TraceUpdate, Update } from '../../protocol/update.ts';

export class TracesAhead {
  readonly #byRun = new Map<string, TraceUpdate>();

  /** The update that the session is to handle in place of this one, if any. */
  resolve(update: Update): Update | undefined {
    if (update.kind !== 'trace-ahead' && update.kind !== 'trace-reached') return update;
    const kept = this.#byRun.get(update.run);
    this.#byRun.delete(update.run);
    if (update.kind === 'trace-reached') return kept && { ...kept, branch: update.branch };
    this.#byRun.set(update.run, update.trace);
    for (const run of [...this.#byRun.keys()].slice(0, -PREPARED_FILES_MAX)) this.#byRun.delete(run);
    return undefined;
  }
}
