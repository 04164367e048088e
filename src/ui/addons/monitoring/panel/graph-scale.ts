/** Formats metric values and chooses the grid lines of a graph. */

const UNITS = [
  [1e12, 'T'],
  [1e9, 'G'],
  [1e6, 'M'],
  [1e3, 'k'],
] as const;

/** Four figures at most: `1.235k`, `0.04`, `+Inf`. */
export function formatMetricValue(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  const size = Math.abs(value);
  if (size > 0 && size < 1e-4) return value.toExponential(2);
  const [unit, letter] = UNITS.find(([least]) => size >= least) ?? [1, ''];
  return `${Number((value / unit).toPrecision(4))}${letter}`;
}

/** The range of a graph and the values that have a line: whole steps of 1, 2 or 5, zero among them unless all values are far away from it. */
export function gridValuesFor(values: Iterable<number>): readonly number[] {
  let low = Number.POSITIVE_INFINITY;
  let high = Number.NEGATIVE_INFINITY;
  for (const value of values) {
    if (!Number.isFinite(value)) continue;
    low = Math.min(low, value);
    high = Math.max(high, value);
  }
  if (low > high) [low, high] = [0, 1];
  // A line that only trembles far above zero is looked at from near.
  if (low > 0 && high - low > 0.1 * high) low = 0;
  if (high < 0 && high - low > -0.1 * low) high = 0;
  if (low === high) [low, high] = low === 0 ? [0, 1] : [Math.min(0, low), Math.max(0, high)];
  const rough = (high - low) / 3;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = ([1, 2, 5, 10].find((factor) => factor * power >= rough * 0.999) ?? 10) * power;
  const first = Math.floor(low / step + 1e-9);
  const last = Math.ceil(high / step - 1e-9);
  return Array.from({ length: last - first + 1 }, (_, i) => Number(((first + i) * step).toPrecision(12)));
}
