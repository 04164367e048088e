/** The rows of the `long-run` benchmark, in the order in which they run. */
export const LONG_RUN_ROWS = ['seek', 'reload', 'pods-2000', 'pods-5000', 'traffic', 'memory'] as const;

export type LongRunRow = (typeof LONG_RUN_ROWS)[number];
