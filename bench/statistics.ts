/** Statistics for the benchmarks. */

export function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** The nearest-rank percentile, for a `share` between 0 and 1. */
export function percentileOf(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(values.length * share) - 1] ?? Number.NaN;
}

/** A ratio with two decimals. */
export const ratioOf = (value: number, base: number): number => Number((value / base).toFixed(2));
