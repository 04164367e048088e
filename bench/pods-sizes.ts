/** Nodes and Pods of the rows of the benchmark `pods`. */
export const SIZES = [
  [3, 9],
  [10, 100],
  [50, 500],
  [100, 1000],
] as const;

/** Of these one run is enough: it takes minutes, and little of it is chance. */
export const LONG_SIZES = [
  [500, 5000],
  [1000, 10_000],
] as const;

/** Runs of each of `SIZES`; the median counts. */
export const RUNS = 3;
