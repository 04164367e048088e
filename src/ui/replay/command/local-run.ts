/** Chooses the program that stands for the part of a line that sends nothing. */
import type { Printed } from './printed.ts';
import { NO_RUN, type Run } from './runs.ts';

export const isClient = ({ command }: Run): boolean => /^(?:kubectl|helm)(?: |$)/.test(command);

/** These only lead to another program. A login runs `:` to test its connection. */
const isWrapper = ({ command }: Run): boolean => command === 'ssh' || command === 'sudo' || command === ':';

/** The last one that has failed and said why. `grep` and `test` fail without a word. */
export function failedRunOf(runs: readonly Run[], output: readonly Printed[]): Run | undefined {
  const complainers = new Set(output.flatMap(({ stream, by }) => (stream === 'stderr' ? by : [])));
  return runs.findLast((run) => run.hasFailed && (complainers.has(run.id) || run.results.length > 0));
}

export function mainRunOf(runs: readonly Run[], output: readonly Printed[]): Run {
  const outer = runs.filter(({ isSubstituted }) => !isSubstituted);
  return (
    failedRunOf(runs, output) ??
    runs.findLast(isClient) ??
    outer.find((run) => !isWrapper(run) && run.command !== 'shell') ??
    outer[0] ??
    NO_RUN
  );
}
