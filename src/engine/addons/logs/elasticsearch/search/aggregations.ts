/** Aggregations: counted in each shard, put together by whoever was asked. */
import { lookupTable, ownValue } from '../../../../../base/lookup.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { isoTime } from '../documents/iso-time.ts';
import type { Mapping } from '../documents/mapping.ts';
import type { Segment } from '../documents/segment.ts';
import { columnOf } from '../documents/segment-index.ts';
import { QueryProblem } from './read-query.ts';

const METRICS = ['min', 'max', 'avg', 'sum', 'value_count', 'cardinality'] as const;
type Metric = (typeof METRICS)[number];

export type Aggregations = Readonly<Record<string, Aggregation>>;

export type Aggregation =
  | {
      readonly kind: 'date_histogram';
      readonly field: string;
      readonly intervalInMs: number;
      readonly leastCount: number;
      readonly below: Aggregations;
    }
  | { readonly kind: 'terms'; readonly field: string; readonly size: number; readonly below: Aggregations }
  | { readonly kind: Metric; readonly field: string };

type Value = string | number;

/** What one shard, or several together, have counted. */
export type AggregationResult =
  | { readonly buckets: ReadonlyMap<Value, { readonly count: number; readonly below: AggregationResults }> }
  | {
      readonly count: number;
      readonly sum: number;
      readonly least: number;
      readonly most: number;
      readonly values: ReadonlySet<Value>;
    };

export type AggregationResults = Readonly<Record<string, AggregationResult>>;

const UNITS: Readonly<Record<string, number>> = lookupTable({
  ms: 1,
  s: 1000,
  m: 60_000,
  minute: 60_000,
  h: 3_600_000,
  hour: 3_600_000,
  d: 86_400_000,
  day: 86_400_000,
});

function intervalOf(body: JsonObject): number {
  const text = body['fixed_interval'] ?? body['calendar_interval'] ?? body['interval'];
  if (text === undefined)
    throw new QueryProblem(
      'Required one of fields [interval, calendar_interval, fixed_interval], but none were specified.',
      'illegal_argument_exception',
    );
  const [, count = '1', unit = ''] = /^(\d*)([a-z]+)$/.exec(String(text)) ?? [];
  const size = UNITS[unit];
  if (size === undefined || Number(count || 1) === 0)
    throw new QueryProblem(
      `failed to parse setting [date_histogram.fixedInterval] with value [${String(text)}] as a time value: unit is missing or unrecognized`,
      'illegal_argument_exception',
    );
  return Number(count || 1) * size;
}

function readOne(name: string, told: unknown): Aggregation {
  if (!isObject(told)) throw new QueryProblem(`Expected [START_OBJECT] under [${name}]`);
  const { aggs, aggregations = aggs, meta: _meta, ...own } = told as Record<string, unknown>;
  const below = readAggregations(aggregations);
  const [kind = '', second] = Object.keys(own);
  const body = own[kind];
  if (second !== undefined)
    throw new QueryProblem(`Found two aggregation type definitions in [${name}]: [${kind}] and [${second}]`);
  if (!isObject(body)) throw new QueryProblem(`Missing definition for aggregation [${name}]`);
  const field = String(body['field'] ?? '');
  if (field === '')
    throw new QueryProblem(`Required [field] for aggregation [${name}]`, 'illegal_argument_exception');
  if (kind === 'terms') return { kind, field, size: Number(body['size'] ?? 10), below };
  if (kind === 'date_histogram')
    return {
      kind,
      field,
      intervalInMs: intervalOf(body),
      leastCount: Number(body['min_doc_count'] ?? 0),
      below,
    };
  const metric = METRICS.find((one) => one === kind);
  if (metric === undefined) throw new QueryProblem(`Unknown aggregation type [${kind}]`);
  return { kind: metric, field };
}

export function readAggregations(value: unknown): Aggregations {
  if (value === undefined) return {};
  if (!isObject(value)) throw new QueryProblem('Expected [START_OBJECT] under [aggs]');
  return Object.fromEntries(Object.entries(value).map(([name, told]) => [name, readOne(name, told)]));
}

interface Counting {
  readonly segment: Segment;
  readonly mapping: Mapping;
  readonly index: string;
}

function columnFor({ segment, mapping, index }: Counting, name: string) {
  const field = Object.hasOwn(mapping, name) ? mapping[name] : undefined;
  if (field === undefined) return undefined;
  if (field.type === 'text')
    throw new QueryProblem(
      `Fielddata is disabled on [${name}] in [${index}]. Text fields are not optimised for operations that require per-document field data like aggregations and sorting, so these operations are disabled by default. Please use a keyword field instead.`,
      'illegal_argument_exception',
    );
  return columnOf(segment, name, field);
}

function measure(counting: Counting, field: string, places: Iterable<number>): AggregationResult {
  const column = columnFor(counting, field);
  const values = new Set<Value>();
  let count = 0;
  let sum = 0;
  let least = Number.POSITIVE_INFINITY;
  let most = Number.NEGATIVE_INFINITY;
  for (const place of places)
    for (const value of column?.values[place] ?? []) {
      count += 1;
      values.add(value);
      const figure = Number(value);
      sum += figure;
      least = Math.min(least, figure);
      most = Math.max(most, figure);
    }
  return { count, sum, least, most, values };
}

function fill(
  counting: Counting,
  aggregation: Exclude<Aggregation, { kind: Metric }>,
  places: Iterable<number>,
): AggregationResult {
  const column = columnFor(counting, aggregation.field);
  const found = new Map<Value, number[]>();
  for (const place of places)
    for (const value of column?.values[place] ?? []) {
      const key =
        aggregation.kind === 'terms'
          ? value
          : Math.floor(Number(value) / aggregation.intervalInMs) * aggregation.intervalInMs;
      const known = found.get(key);
      if (known === undefined) found.set(key, [place]);
      else if (known.at(-1) !== place) known.push(place);
    }
  return {
    buckets: new Map(
      Array.from(found, ([key, own]) => [
        key,
        { count: own.length, below: count(counting, aggregation.below, own) },
      ]),
    ),
  };
}

/** Counts documents of a segment. */
export function count(
  counting: Counting,
  aggregations: Aggregations,
  places: Iterable<number>,
): AggregationResults {
  return Object.fromEntries(
    Object.entries(aggregations).map(([name, one]) => [
      name,
      'below' in one ? fill(counting, one, places) : measure(counting, one.field, places),
    ]),
  );
}

function both(a: AggregationResult | undefined, b: AggregationResult): AggregationResult {
  if (a === undefined) return b;
  if ('buckets' in a && 'buckets' in b) {
    const buckets = new Map(a.buckets);
    for (const [key, { count: more, below }] of b.buckets) {
      const known = buckets.get(key);
      buckets.set(
        key,
        known === undefined
          ? { count: more, below }
          : { count: known.count + more, below: reduceAggregations([known.below, below]) },
      );
    }
    return { buckets };
  }
  if ('buckets' in a || 'buckets' in b) return a;
  return {
    count: a.count + b.count,
    sum: a.sum + b.sum,
    least: Math.min(a.least, b.least),
    most: Math.max(a.most, b.most),
    values: new Set([...a.values, ...b.values]),
  };
}

export function reduceAggregations(all: readonly AggregationResults[]): AggregationResults {
  const sum: Record<string, AggregationResult> = {};
  for (const one of all)
    for (const [name, counted] of Object.entries(one)) sum[name] = both(ownValue(sum, name), counted);
  return sum;
}

function metricJson(kind: Metric, counted: Exclude<AggregationResult, { buckets: unknown }>): JsonObject {
  if (kind === 'value_count') return { value: counted.count };
  if (kind === 'cardinality') return { value: counted.values.size };
  if (kind === 'sum') return { value: counted.sum };
  if (counted.count === 0) return { value: null };
  return { value: { min: counted.least, max: counted.most, avg: counted.sum / counted.count }[kind] };
}

/** Buckets of time without gaps, unless only filled ones are wanted. */
function timesOf(keys: readonly number[], intervalInMs: number, leastCount: number): readonly number[] {
  const sorted = keys.toSorted((a, b) => a - b);
  const [first] = sorted;
  if (first === undefined || leastCount > 0) return sorted;
  const length = Math.round(((sorted.at(-1) as number) - first) / intervalInMs) + 1;
  // As Elasticsearch does, rather than fill the memory with gaps.
  if (length > BUCKETS_MAX)
    throw new QueryProblem(
      `Trying to create too many buckets. Must be less than or equal to: [${BUCKETS_MAX}] but was [${BUCKETS_MAX + 1}].`,
      'too_many_buckets_exception',
    );
  return Array.from({ length }, (_, i) => first + i * intervalInMs);
}

/** `search.max_buckets` */
const BUCKETS_MAX = 65_536;

/** As a search answers. */
export function aggregationsJson(aggregations: Aggregations, counted: AggregationResults): JsonObject {
  return Object.fromEntries(
    Object.entries(aggregations).map(([name, one]) => {
      const own = ownValue(counted, name);
      if (!('below' in one)) {
        const empty = { count: 0, sum: 0, least: 0, most: 0, values: new Set<Value>() };
        return [name, metricJson(one.kind, own === undefined || 'buckets' in own ? empty : own)];
      }
      const buckets = own !== undefined && 'buckets' in own ? own.buckets : new Map<Value, never>();
      const bucketOf = (key: Value) => {
        const known = buckets.get(key);
        return { doc_count: known?.count ?? 0, ...aggregationsJson(one.below, known?.below ?? {}) };
      };
      if (one.kind === 'date_histogram') {
        const times = timesOf([...buckets.keys()].map(Number), one.intervalInMs, one.leastCount);
        return [
          name,
          { buckets: times.map((key) => ({ key_as_string: isoTime(key), key, ...bucketOf(key) })) },
        ];
      }
      const sorted = [...buckets].sort(([a, x], [b, y]) => y.count - x.count || (a < b ? -1 : 1));
      const others = sorted.slice(one.size).reduce((sum, [, bucket]) => sum + bucket.count, 0);
      return [
        name,
        {
          doc_count_error_upper_bound: 0,
          sum_other_doc_count: others,
          buckets: sorted.slice(0, one.size).map(([key]) => ({ key, ...bucketOf(key) })),
        },
      ];
    }),
  );
}
