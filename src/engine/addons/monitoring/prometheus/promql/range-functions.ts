/** Functions over the samples of a window of time. Models promql/functions.go of Prometheus. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { fixedFloat } from '../../../../../base/go/float.ts';
import { QueryProblem } from './rows.ts';
import { Mean, quantileOf, sortedValues, Sum } from './sums.ts';

/** Samples `from` up to, not including, `to` of a series; there is at least one. Times in milliseconds. */
export interface Window {
  readonly times: Float64Array;
  readonly values: Float64Array;
  from: number;
  to: number;
  /** The window: what is at `startMs` is outside. */
  startMs: number;
  endMs: number;
  /** When the query looks: later than `endMs` where the window was shifted. */
  atMs: number;
  readonly rangeInS: number;
}

/** The value of a window; undefined: none. `parameters`: the scalar arguments, in their order. */
export type RangeFunction = (window: Window, parameters: readonly number[]) => number | undefined;

function extrapolated(isCounter: boolean, isRate: boolean): RangeFunction {
  return (window) => {
    const { times, values, from, to, startMs, endMs, rangeInS } = window;
    const intervals = to - from - 1;
    if (intervals < 1) return undefined;
    const first = values[from] as number;
    let increase = (values[to - 1] as number) - first;
    if (isCounter)
      for (let i = from + 1; i < to; i += 1)
        if ((values[i] as number) < (values[i - 1] as number)) increase += values[i - 1] as number;
    const sampledInS = ((times[to - 1] as number) - (times[from] as number)) / 1000;
    const averageInS = sampledInS / intervals;
    // Further away than that from an edge of the window, the series is taken to begin or end inside.
    const threshold = averageInS * 1.1;
    let toStartInS = ((times[from] as number) - startMs) / 1000;
    let toEndInS = (endMs - (times[to - 1] as number)) / 1000;
    if (toStartInS >= threshold) toStartInS = averageInS / 2;
    if (isCounter && increase > 0 && first >= 0) {
      // A counter is never negative: it began where the slope meets zero, at the earliest.
      const toZeroInS = sampledInS * (first / increase);
      if (toZeroInS < toStartInS) toStartInS = toZeroInS;
    }
    if (toEndInS >= threshold) toEndInS = averageInS / 2;
    let factor = sampledInS === 0 ? 1 : (sampledInS + toStartInS + toEndInS) / sampledInS;
    if (isRate) factor /= rangeInS;
    return increase * factor;
  };
}

function lastTwo(isRate: boolean): RangeFunction {
  return ({ times, values, from, to }) => {
    if (to - from < 2) return undefined;
    const [before, last] = [values[to - 2] as number, values[to - 1] as number];
    const inMs = (times[to - 1] as number) - (times[to - 2] as number);
    if (inMs === 0) return undefined;
    const change = isRate && last < before ? last : last - before;
    return isRate ? change / (inMs / 1000) : change;
  };
}

/** How often a value differs from the one before it in the way that `differs` says. */
function counted(differs: (value: number, before: number) => boolean): RangeFunction {
  return ({ values, from, to }) => {
    let count = 0;
    for (let i = from + 1; i < to; i += 1)
      if (differs(values[i] as number, values[i - 1] as number)) count += 1;
    return count;
  };
}

/** The position of the sample that wins over all others. */
function best(wins: (value: number, best: number) => boolean): (window: Window) => number {
  return ({ values, from, to }) => {
    let at = from;
    for (let i = from; i < to; i += 1)
      if (wins(values[i] as number, values[at] as number) || Number.isNaN(values[at] as number)) at = i;
    return at;
  };
}

function variance({ values, from, to }: Window): number {
  const mean = new Sum();
  const squares = new Sum();
  for (let i = from, count = 1; i < to; i += 1, count += 1) {
    const value = values[i] as number;
    const delta = value - mean.total;
    mean.add(delta / count);
    squares.add(delta * (value - mean.total));
  }
  return squares.total / (to - from);
}

/** A straight line through the samples: its slope a second, and its value at a time. */
function regression(
  { times, values, from, to }: Window,
  atMs: number,
): { readonly slope: number; readonly value: number } {
  const [sumX, sumY, sumXY, sumX2] = [new Sum(), new Sum(), new Sum(), new Sum()];
  const first = values[from] as number;
  let isConstant = true;
  for (let i = from; i < to; i += 1) {
    const y = values[i] as number;
    const x = ((times[i] as number) - atMs) / 1000;
    if (y !== first) isConstant = false;
    sumX.add(x);
    sumY.add(y);
    sumXY.add(x * y);
    sumX2.add(x * x);
  }
  if (isConstant && to - from > 0 && !Number.isNaN(first))
    return Number.isFinite(first) ? { slope: 0, value: first } : { slope: Number.NaN, value: Number.NaN };
  const count = to - from;
  const covariance = sumXY.total - (sumX.total * sumY.total) / count;
  const spread = sumX2.total - (sumX.total * sumX.total) / count;
  const slope = covariance / spread;
  return { slope, value: sumY.total / count - (slope * sumX.total) / count };
}

function smoothed(
  { values, from, to }: Window,
  [smoothing = 0, trendFactor = 0]: readonly number[],
): number | undefined {
  const check = (value: number, name: string, short: string) => {
    if (value <= 0 || value >= 1)
      throw new QueryProblem(
        `invalid ${name} factor. Expected: 0 < ${short} < 1, got: ${fixedFloat(value, 6)}`,
      );
  };
  check(smoothing, 'smoothing', 'sf');
  check(trendFactor, 'trend', 'tf');
  if (to - from < 2) return undefined;
  let before = 0;
  let level = values[from] as number;
  let trend = (values[from + 1] as number) - level;
  for (let i = from + 1; i < to; i += 1) {
    if (i > from + 1) trend = trendFactor * (level - before) + (1 - trendFactor) * trend;
    const next = smoothing * (values[i] as number) + (1 - smoothing) * (level + trend);
    before = level;
    level = next;
  }
  return level;
}

function deviation({ values, from, to }: Window): number {
  const inside = values.subarray(from, to);
  if (inside.some((value) => Number.isNaN(value))) return Number.NaN;
  const median = quantileOf(0.5, sortedValues(inside));
  return quantileOf(0.5, sortedValues(inside.map((value) => Math.abs(value - median))));
}

function summed({ values, from, to }: Window): number {
  const sum = new Sum();
  for (let i = from; i < to; i += 1) sum.add(values[i] as number);
  return Math.abs(sum.sum) === Number.POSITIVE_INFINITY ? sum.sum : sum.total;
}

function averaged({ values, from, to }: Window): number {
  const mean = new Mean();
  for (let i = from; i < to; i += 1) mean.add(values[i] as number);
  return mean.mean;
}

const largest = best((value, most) => value > most);
const smallest = best((value, least) => value < least);
const lastLargest = best((value, most) => value >= most);
const lastSmallest = best((value, least) => value <= least);
const valueAt = ({ values }: Window, at: number) => values[at] as number;
const secondsAt = ({ times }: Window, at: number) => (times[at] as number) / 1000;

export const RANGE_FUNCTIONS: Readonly<Record<string, RangeFunction>> = lookupTable({
  rate: extrapolated(true, true),
  increase: extrapolated(true, false),
  delta: extrapolated(false, false),
  irate: lastTwo(true),
  idelta: lastTwo(false),
  resets: counted((value, before) => value < before),
  changes: counted((value, before) => value !== before && !(Number.isNaN(value) && Number.isNaN(before))),
  avg_over_time: averaged,
  sum_over_time: summed,
  count_over_time: ({ from, to }) => to - from,
  min_over_time: (window) => valueAt(window, smallest(window)),
  max_over_time: (window) => valueAt(window, largest(window)),
  stddev_over_time: (window) => Math.sqrt(variance(window)),
  stdvar_over_time: variance,
  first_over_time: (window) => valueAt(window, window.from),
  last_over_time: (window) => valueAt(window, window.to - 1),
  present_over_time: () => 1,
  absent_over_time: () => 1,
  quantile_over_time: ({ values, from, to }, [q = 0]) =>
    quantileOf(q, sortedValues(values.subarray(from, to))),
  mad_over_time: deviation,
  ts_of_first_over_time: (window) => secondsAt(window, window.from),
  ts_of_last_over_time: (window) => secondsAt(window, window.to - 1),
  ts_of_max_over_time: (window) => secondsAt(window, lastLargest(window)),
  ts_of_min_over_time: (window) => secondsAt(window, lastSmallest(window)),
  deriv: (window) =>
    window.to - window.from < 2 ? undefined : regression(window, window.times[window.from] as number).slope,
  predict_linear: (window, [seconds = 0]) => {
    if (window.to - window.from < 2) return undefined;
    const { slope, value } = regression(window, window.atMs);
    return slope * seconds + value;
  },
  double_exponential_smoothing: smoothed,
});

/** Functions that give a sample of the series itself: the metric keeps its name. */
export const KEEPING_NAMES: ReadonlySet<string> = new Set(['first_over_time', 'last_over_time']);
