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

const meanOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

export interface Estimate {
  readonly ratio: number;
  readonly low: number;
  readonly high: number;
}

/** The geometric mean of two or more ratios, with an interval of two standard errors on each side. */
export function estimateOf(ratios: readonly number[]): Estimate {
  const logs = ratios.map(Math.log);
  const mean = meanOf(logs);
  const margin = 2 * Math.sqrt(meanOf(logs.map((log) => (log - mean) ** 2)) / (logs.length - 1));
  const rounded = (log: number): number => ratioOf(Math.exp(log), 1);
  return { ratio: rounded(mean), low: rounded(mean - margin), high: rounded(mean + margin) };
}
