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

export function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** A ratio with two decimals. */
export const ratioOf = (value: number, base: number): number => Number((value / base).toFixed(2));
