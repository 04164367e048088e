/** Median and ratio helpers for the benchmarks. */

export function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** A ratio with two decimals. */
export const ratioOf = (value: number, base: number): number => Number((value / base).toFixed(2));
