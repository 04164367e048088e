/** Aggregations: many series become few. Models aggregation, aggregationK and aggregationCountValues of promql/engine.go of Prometheus. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { generalFloat, plainFloat } from '../../../../../base/go/float.ts';
import { keeping, keyOf, type Labels, METRIC_NAME, withLabel, without } from '../labels.ts';
import { newRow, QueryProblem, type Row } from './rows.ts';
import { Mean, quantileOf, sortedValues, Sum } from './sums.ts';
import type { Aggregation } from './syntax.ts';

type Grouping = Pick<Aggregation, 'labels' | 'isWithout'>;

interface Group {
  readonly labels: Labels;
  readonly rows: readonly Row[];
}

function grouper({ labels, isWithout }: Grouping): (metric: Labels) => Labels {
  const names = new Set(isWithout ? [...labels, METRIC_NAME] : labels);
  return (metric) => (isWithout ? without(metric, names) : keeping(metric, names));
}

/** In the order in which their first rows come. */
function groupsOf(grouping: Grouping, rows: readonly Row[]): readonly Group[] {
  const group = grouper(grouping);
  const groups = new Map<string, { labels: Labels; rows: Row[] }>();
  for (const row of rows) {
    const labels = group(row.labels);
    const key = keyOf(labels);
    const known = groups.get(key);
    if (known === undefined) groups.set(key, { labels, rows: [row] });
    else known.rows.push(row);
  }
  return [...groups.values()];
}

/** Takes in values one by one. */
interface Accumulator {
  add(value: number): void;
  result(): number;
}

class Variance implements Accumulator {
  private count = 0;
  private mean = 0;
  private squares = 0;

  add(value: number): void {
    this.count += 1;
    if (this.count === 1) {
      this.mean = value;
      this.squares = Number.isFinite(value) ? 0 : Number.NaN;
      return;
    }
    const delta = value - this.mean;
    this.mean += delta / this.count;
    this.squares += delta * (value - this.mean);
  }

  result(): number {
    return this.squares / this.count;
  }
}

function folding(fold: (value: number, result: number) => number): () => Accumulator {
  return () => {
    let result: number | undefined;
    return {
      add: (value) => {
        result = result === undefined ? value : fold(value, result);
      },
      result: () => result ?? Number.NaN,
    };
  };
}

function summing(): Accumulator {
  let sum: Sum | undefined;
  return {
    add: (value) => {
      if (sum === undefined) sum = new Sum(value);
      else sum.add(value);
    },
    result: () => sum?.total ?? 0,
  };
}

function averaging(): Accumulator {
  const mean = new Mean();
  return { add: (value) => mean.add(value), result: () => mean.mean };
}

function counting(): Accumulator {
  let count = 0;
  return {
    add: () => {
      count += 1;
    },
    result: () => count,
  };
}

function deviating(): Accumulator {
  const variance = new Variance();
  return { add: (value) => variance.add(value), result: () => Math.sqrt(variance.result()) };
}

const ACCUMULATORS: Readonly<Record<string, () => Accumulator>> = lookupTable({
  sum: summing,
  avg: averaging,
  count: counting,
  group: () => ({ add: () => undefined, result: () => 1 }),
  min: folding((value, least) => (least > value || Number.isNaN(least) ? value : least)),
  max: folding((value, most) => (most < value || Number.isNaN(most) ? value : most)),
  stdvar: () => new Variance(),
  stddev: deviating,
});

/** One row a group: its values at each step through a function of them. */
function folded(
  groups: readonly Group[],
  steps: number,
  fold: (values: readonly number[], step: number) => number,
): readonly Row[] {
  return groups.map(({ labels, rows }) => {
    const result = newRow(labels, steps);
    for (let step = 0; step < steps; step += 1) {
      const values: number[] = [];
      for (const { values: all, present } of rows) if (present[step] === 1) values.push(all[step] as number);
      if (values.length === 0) continue;
      result.present[step] = 1;
      result.values[step] = fold(values, step);
    }
    return result;
  });
}

export function aggregate(aggregation: Aggregation, rows: readonly Row[], steps: number): readonly Row[] {
  const start = ACCUMULATORS[aggregation.operator] as () => Accumulator;
  return groupsOf(aggregation, rows).map((group) => {
    const accumulators = Array.from({ length: steps }, start);
    const result = newRow(group.labels, steps);
    // Row by row, as they lie in memory.
    for (const { values, present } of group.rows)
      for (let step = 0; step < steps; step += 1) {
        if (present[step] !== 1) continue;
        result.present[step] = 1;
        (accumulators[step] as Accumulator).add(values[step] as number);
      }
    for (let step = 0; step < steps; step += 1)
      if (result.present[step] === 1) result.values[step] = (accumulators[step] as Accumulator).result();
    return result;
  });
}

export function aggregateQuantile(
  grouping: Grouping,
  quantiles: Float64Array,
  rows: readonly Row[],
  steps: number,
): readonly Row[] {
  return folded(groupsOf(grouping, rows), steps, (values, step) =>
    quantileOf(quantiles[step] as number, sortedValues(values)),
  );
}

/** `count_values`: a series for each value. */
export function countValues(
  { labels, isWithout }: Grouping,
  label: string,
  rows: readonly Row[],
  steps: number,
): readonly Row[] {
  const group = grouper({ labels: isWithout ? labels : [...labels, label], isWithout });
  const counts = new Map<string, Row>();
  for (const { labels: metric, values, present } of rows)
    for (let step = 0; step < steps; step += 1) {
      if (present[step] !== 1) continue;
      const counted = group(withLabel(metric, label, plainFloat(values[step] as number)));
      const key = keyOf(counted);
      let row = counts.get(key);
      if (row === undefined) counts.set(key, (row = newRow(counted, steps)));
      row.present[step] = 1;
      row.values[step] = (row.values[step] as number) + 1;
    }
  return [...counts.values()];
}

interface Candidate {
  readonly value: number;
  readonly row: Row;
}

type Before = (a: Candidate, b: Candidate) => boolean;

/** Go's container/heap: which of equal values stay depends on it. */
function pushUp(heap: Candidate[], before: Before): void {
  let at = heap.length - 1;
  while (at > 0) {
    const parent = Math.floor((at - 1) / 2);
    if (!before(heap[at] as Candidate, heap[parent] as Candidate)) return;
    [heap[at], heap[parent]] = [heap[parent] as Candidate, heap[at] as Candidate];
    at = parent;
  }
}

function sinkDown(heap: Candidate[], before: Before): void {
  let at = 0;
  for (;;) {
    const left = 2 * at + 1;
    if (left >= heap.length) return;
    const right = left + 1;
    const child =
      right < heap.length && before(heap[right] as Candidate, heap[left] as Candidate) ? right : left;
    if (!before(heap[child] as Candidate, heap[at] as Candidate)) return;
    [heap[at], heap[child]] = [heap[child] as Candidate, heap[at] as Candidate];
    at = child;
  }
}

/** The `count` best of a group at a step, best first. The heap has the worst of them on top. */
function bestOf(rows: readonly Row[], step: number, count: number, isTop: boolean): readonly Candidate[] {
  const worse: Before = (a, b) => Number.isNaN(a.value) || (isTop ? a.value < b.value : a.value > b.value);
  const heap: Candidate[] = [];
  for (const row of rows) {
    if (row.present[step] !== 1) continue;
    const value = row.values[step] as number;
    const worst = heap[0]?.value ?? Number.NaN;
    if (heap.length < count) {
      heap.push({ value, row });
      pushUp(heap, worse);
    } else if ((isTop ? worst < value : worst > value) || (Number.isNaN(worst) && !Number.isNaN(value))) {
      heap[0] = { value, row };
      sinkDown(heap, worse);
    }
  }
  const order = (a: Candidate, b: Candidate) => (worse(b, a) ? (worse(a, b) ? 0 : -1) : worse(a, b) ? 1 : 0);
  return heap.sort(order);
}

const LEAST_INT = -(2 ** 63);

function checkCounts(counts: Float64Array): void {
  const least = Math.min(...counts);
  if (counts.some((count) => Number.isNaN(count))) throw new QueryProblem('Parameter value is NaN');
  if (least <= LEAST_INT) throw new QueryProblem(`Scalar value ${generalFloat(least)} underflows int64`);
  const most = Math.max(...counts);
  if (most >= -LEAST_INT) throw new QueryProblem(`Scalar value ${generalFloat(most)} overflows int64`);
}

/** `topk`, `bottomk` and `limitk`: some series of each group, as they are. Best first where there is one step. */
export function selectRows(
  aggregation: Aggregation,
  counts: Float64Array,
  rows: readonly Row[],
  steps: number,
): readonly Row[] {
  if (!counts.some((count) => !(count < 1))) return [];
  checkCounts(counts);
  const { operator } = aggregation;
  const chosen = new Map<Row, Row>();
  for (const group of groupsOf(aggregation, rows))
    for (let step = 0; step < steps; step += 1) {
      const count = Math.min(Math.trunc(counts[step] as number), rows.length);
      if (count < 1) continue;
      const best =
        operator === 'limitk'
          ? group.rows
              .filter(({ present }) => present[step] === 1)
              .slice(0, count)
              .map((row) => ({ row, value: row.values[step] as number }))
          : bestOf(group.rows, step, count, operator === 'topk');
      for (const { row, value } of best) {
        let result = chosen.get(row);
        if (result === undefined) chosen.set(row, (result = newRow(row.labels, steps)));
        result.present[step] = 1;
        result.values[step] = value;
      }
    }
  return [...chosen.values()];
}
