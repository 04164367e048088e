/** Quantiles and fractions of histograms whose buckets are series with a label `le`. Models promql/quantile.go of Prometheus. */
import { parseFloat64 } from '../../../../../base/go/float.ts';
import { keyOf, type Labels, valueOf, without } from '../labels.ts';
import type { Annotations } from './annotations.ts';
import { merged, newRow, type Row } from './rows.ts';

interface Buckets {
  /** Of what is computed: without the metric's name and `le`. */
  readonly labels: Labels;
  /** By upper bound, ascending. */
  readonly rows: readonly { readonly bound: number; readonly row: Row }[];
}

const LE: ReadonlySet<string> = new Set(['le']);
const NAME_AND_LE: ReadonlySet<string> = new Set(['le', '__name__']);
/** Counts that differ by less are taken for the same: calculations before have rounded them. */
const TOLERANCE = 1e-12;

function bucketsOf(rows: readonly Row[], annotations: Annotations, start: number): readonly Buckets[] {
  const groups = new Map<string, { bound: number; row: Row }[]>();
  for (const row of rows) {
    const le = valueOf(row.labels, 'le');
    const bound = parseFloat64(le);
    if (typeof bound !== 'number') {
      annotations.badBucket(le, start);
      continue;
    }
    const key = keyOf(without(row.labels, LE));
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [{ bound, row }]);
    else group.push({ bound, row });
  }
  return [...groups.values()].map((group) => ({
    labels: without((group[0] as { row: Row }).row.labels, NAME_AND_LE),
    rows: group.sort((a, b) => a.bound - b.bound),
  }));
}

interface Step {
  readonly bounds: readonly number[];
  /** How many were observed up to each bound. */
  readonly counts: number[];
}

/** The buckets of a histogram that have a value at a step; those with the same bound count as one. */
function stepOf({ rows }: Buckets, step: number): Step | undefined {
  const bounds: number[] = [];
  const counts: number[] = [];
  for (const { bound, row } of rows) {
    if (row.present[step] !== 1) continue;
    const count = row.values[step] as number;
    if (bounds.at(-1) === bound) counts[counts.length - 1] = (counts.at(-1) as number) + count;
    else {
      bounds.push(bound);
      counts.push(count);
    }
  }
  return bounds.length === 0 ? undefined : { bounds, counts };
}

function areClose(a: number, b: number): boolean {
  const sum = Math.abs(a) + Math.abs(b);
  const difference = Math.abs(a - b);
  return a === 0 || b === 0 || sum < 2.3e-308
    ? difference < TOLERANCE * 2.3e-308
    : difference / Math.min(sum, Number.MAX_VALUE) < TOLERANCE;
}

/** A count never falls from one bucket to the next: what does is lifted. Says what was lifted by more than rounding explains. */
function lift({
  bounds,
  counts,
}: Step): { readonly lowest: number; readonly highest: number; readonly difference: number } | undefined {
  let [lowest, highest, difference] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, 0];
  let before = counts[0] as number;
  for (let i = 1; i < counts.length; i += 1) {
    const count = counts[i] as number;
    if (count === before) continue;
    if (areClose(before, count)) counts[i] = before;
    else if (count < before) {
      counts[i] = before;
      lowest = Math.min(lowest, bounds[i] as number);
      highest = Math.max(highest, bounds[i] as number);
      difference = Math.max(difference, before - count);
    } else before = count;
  }
  return lowest <= highest ? { lowest, highest, difference } : undefined;
}

function quantile(q: number, { bounds, counts }: Step): number {
  const last = bounds.length - 1;
  const observations = counts[last] as number;
  if (last < 1 || observations === 0 || Number.isNaN(observations)) return Number.NaN;
  let rank = q * observations;
  let bucket = 0;
  while (bucket < last && !((counts[bucket] as number) >= rank)) bucket += 1;
  if (bucket === last) return bounds[last - 1] as number;
  const end = bounds[bucket] as number;
  if (bucket === 0 && end <= 0) return end;
  let start = 0;
  let count = counts[bucket] as number;
  if (bucket > 0) {
    start = bounds[bucket - 1] as number;
    count -= counts[bucket - 1] as number;
    rank -= counts[bucket - 1] as number;
  }
  return start + (end - start) * (rank / count);
}

function quantileOfStep(
  q: number,
  step: Step,
  repaired: (repair: NonNullable<ReturnType<typeof lift>>) => void,
): number {
  if (Number.isNaN(q)) return Number.NaN;
  if (q < 0) return Number.NEGATIVE_INFINITY;
  if (q > 1) return Number.POSITIVE_INFINITY;
  if (step.bounds.at(-1) !== Number.POSITIVE_INFINITY) return Number.NaN;
  const repair = lift(step);
  if (repair !== undefined) repaired(repair);
  return quantile(q, step);
}

/** Which part of the observations lies below `value`; more than all where it is beyond every bucket. */
function rankOf(value: number, { bounds, counts }: Step): number {
  const total = counts.at(-1) as number;
  let below = 0;
  for (const [i, upper] of bounds.entries()) {
    const lower = i > 0 ? (bounds[i - 1] as number) : upper <= 0 ? Number.NEGATIVE_INFINITY : 0;
    const count = counts[i] as number;
    if (lower >= value) return Math.min(below, total);
    if (upper > value) {
      if (lower === Number.NEGATIVE_INFINITY) return Math.min(count, total);
      return Math.min(below + ((count - below) * (value - lower)) / (upper - lower), total);
    }
    below = count;
  }
  return total;
}

function fraction(lower: number, upper: number, step: Step): number {
  const total = step.counts.at(-1) as number;
  if (step.bounds.at(-1) !== Number.POSITIVE_INFINITY || total === 0) return Number.NaN;
  if (Number.isNaN(lower) || Number.isNaN(upper)) return Number.NaN;
  return lower >= upper ? 0 : (rankOf(upper, step) - rankOf(lower, step)) / total;
}

function computed(
  histograms: readonly Buckets[],
  steps: number,
  compute: (step: Step, at: number) => number,
): readonly Row[] {
  return histograms.map((histogram) => {
    const row = newRow(histogram.labels, steps);
    for (let at = 0; at < steps; at += 1) {
      const step = stepOf(histogram, at);
      if (step === undefined) continue;
      row.present[at] = 1;
      row.values[at] = compute(step, at);
    }
    return row;
  });
}

/** What a function needs to know about the query. */
export interface HistogramContext {
  readonly annotations: Annotations;
  readonly times: Float64Array;
  /** Where the argument with the buckets begins. */
  readonly start: number;
}

/** `quantiles`: a value for each step. */
export function histogramQuantile(
  quantiles: Float64Array,
  rows: readonly Row[],
  context: HistogramContext,
): readonly Row[] {
  const { annotations, times, start } = context;
  const histograms = bucketsOf(rows, annotations, start);
  return merged(
    computed(histograms, times.length, (step, at) =>
      quantileOfStep(quantiles[at] as number, step, (repair) => {
        const ms = times[at] as number;
        annotations.repaired({ ...repair, fromMs: ms, toMs: ms, count: 1 }, start);
      }),
    ),
  );
}

export function histogramFraction(
  lower: Float64Array,
  upper: Float64Array,
  rows: readonly Row[],
  context: HistogramContext,
): readonly Row[] {
  const histograms = bucketsOf(rows, context.annotations, context.start);
  return merged(
    computed(histograms, context.times.length, (step, at) =>
      fraction(lower[at] as number, upper[at] as number, step),
    ),
  );
}
