/**
 * Expansions and tools are ordinary functions, which cannot stop halfway. When one has to wait, it throws a
 * `Suspension`, and the whole step runs again later. The step's journal keeps that safe: whatever has an effect
 * or may change runs only the first time, and later runs get the recorded result.
 */
import type { Process, WaitFrame } from './state.ts';

export class Suspension extends Error {
  readonly until: WaitFrame;

  constructor(until: WaitFrame) {
    super('the step has to wait');
    this.until = until;
  }
}

/** The result must be plain data, and `compute` must not call `once` itself. */
export function once<T>(process: Process, compute: () => T): T {
  if (process.replayed === process.journal.length) process.journal.push(compute());
  process.replayed += 1;
  return process.journal[process.replayed - 1] as T;
}
