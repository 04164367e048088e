import type { SessionOptions } from './session-options.ts';

/** Has the worker load an entrance's prepared run, and the code that it needs, before the page opens it. */
export async function prefetchRun(
  { port, prepared }: Pick<SessionOptions, 'port' | 'prepared'>,
  entrance: string,
  step?: number,
): Promise<void> {
  const run = await prepared?.runOf(entrance, step);
  if (run === undefined) return;
  const { preset, seed, name } = run;
  port.prefetch?.({ kind: 'prefetch', preset, seed, prepared: prepared?.filesOf(run, name) });
}
