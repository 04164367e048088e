/** A search: what is asked, what a shard finds, and what comes of all shards together. */
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import type { Mapping } from '../documents/mapping.ts';
import type { Segment } from '../documents/segment.ts';
import { columnOf } from '../documents/segment-index.ts';
import {
  type Aggregations,
  aggregationsJson,
  count,
  type AggregationResults,
  readAggregations,
  reduceAggregations,
} from './aggregations.ts';
import { find } from './find.ts';
import { ALL, type Query } from './query.ts';
import { QueryProblem, readQuery } from './read-query.ts';

interface Sorting {
  /** `_score`, `_doc` or a field. */
  readonly field: string;
  readonly isDescending: boolean;
}

export interface SearchRequest {
  readonly query: Query;
  readonly from: number;
  readonly size: number;
  readonly sort: readonly Sorting[];
  readonly aggregations: Aggregations;
}

export interface Hit {
  readonly index: string;
  readonly id: string;
  readonly score: number;
  readonly source: JsonObject;
  /** What it is sorted by; null: it has none. */
  readonly sort: readonly (string | number | null)[];
}

export interface ShardResult {
  readonly total: number;
  readonly hits: readonly Hit[];
  readonly counted: AggregationResults;
}

/** `index.max_result_window` */
const WINDOW_MAX = 10_000;

function sortingOf(value: unknown): readonly Sorting[] {
  const all = value === undefined ? [] : Array.isArray(value) ? value : [value];
  return all.flatMap((one: unknown): Sorting[] => {
    if (typeof one === 'string') {
      const [field = '', order] = one.split(':');
      return [{ field, isDescending: (order ?? (field === '_score' ? 'desc' : 'asc')) === 'desc' }];
    }
    return Object.entries(isObject(one) ? one : {}).map(([field, told]) => {
      const order = isObject(told) ? told['order'] : told;
      return {
        field,
        isDescending: String(order ?? (field === '_score' ? 'desc' : 'asc')).toLowerCase() === 'desc',
      };
    });
  });
}

function figureOf(body: JsonObject, name: string, usual: number): number {
  const value = body[name] ?? usual;
  const figure = Number(value);
  if (!Number.isInteger(figure) || figure < 0)
    throw new QueryProblem(
      `[${name}] parameter cannot be negative, found [${String(value)}]`,
      'illegal_argument_exception',
    );
  return figure;
}

const KNOWN = new Set(
  'query from size sort aggs aggregations track_total_hits _source fields stored_fields timeout track_scores highlight version explain'.split(
    ' ',
  ),
);

/** Throws a QueryProblem. */
export function readSearch(body: JsonObject): SearchRequest {
  const strange = Object.keys(body).find((name) => !KNOWN.has(name));
  if (strange !== undefined)
    throw new QueryProblem(`unknown key [${strange}] for a VALUE_STRING or START_OBJECT in [search]`);
  const from = figureOf(body, 'from', 0);
  const size = figureOf(body, 'size', 10);
  if (from + size > WINDOW_MAX)
    throw new QueryProblem(
      `Result window is too large, from + size must be less than or equal to: [${WINDOW_MAX}] but was [${from + size}]. See the scroll api for a more efficient way to request large data sets. This limit can be set by changing the [index.max_result_window] index level setting.`,
      'illegal_argument_exception',
    );
  return {
    query: body['query'] === undefined ? ALL : readQuery(body['query']),
    from,
    size,
    sort: sortingOf(body['sort']),
    aggregations: readAggregations(body['aggregations'] ?? body['aggs']),
  };
}

/** A single precision number, as Lucene scores: what browsers may reckon differently in the last bits is rounded away. */
const scoreOf = (score: number) => Number(Math.fround(score).toPrecision(6));

function before(a: Hit, b: Hit, sort: readonly Sorting[]): number {
  for (let i = 0; i < sort.length; i += 1) {
    const x = a.sort[i] ?? null;
    const y = b.sort[i] ?? null;
    if (x === y) continue;
    if (x === null || y === null) return x === null ? 1 : -1;
    return x < y !== (sort[i] as Sorting).isDescending ? -1 : 1;
  }
  return sort.length === 0 ? b.score - a.score : 0;
}

/** Places of the first `limit` documents by their sort keys: of many that were found few are wanted. */
function firstOf(hits: readonly Hit[], sort: readonly Sorting[], limit: number): readonly Hit[] {
  return hits.length === 0 || limit === 0 ? [] : hits.toSorted((a, b) => before(a, b, sort)).slice(0, limit);
}

interface Shard {
  readonly index: string;
  readonly mapping: Mapping;
  readonly segments: readonly Segment[];
}

function hitsIn(
  { index, mapping }: Shard,
  segment: Segment,
  found: ReadonlyMap<number, number>,
  sort: readonly Sorting[],
): readonly Hit[] {
  const columns = sort.map(({ field }) => {
    const known = Object.hasOwn(mapping, field) ? mapping[field] : undefined;
    if (known?.type === 'text')
      throw new QueryProblem(
        `Fielddata is disabled on [${field}] in [${index}]. Text fields are not optimised for operations that require per-document field data like aggregations and sorting, so these operations are disabled by default. Please use a keyword field instead.`,
        'illegal_argument_exception',
      );
    return known === undefined ? undefined : columnOf(segment, field, known);
  });
  return Array.from(found, ([place, score]) => {
    const { id, source } = segment.docs[place] as Segment['docs'][number];
    const keys = columns.map((column, i) =>
      sort[i]?.field === '_score' ? scoreOf(score) : (column?.values[place]?.[0] ?? null),
    );
    return { index, id, score: scoreOf(score), source: source ?? {}, sort: keys };
  });
}

export function searchShard(shard: Shard, request: SearchRequest, nowMs: number): ShardResult {
  const { query, from, size, sort, aggregations } = request;
  let total = 0;
  let hits: readonly Hit[] = [];
  const counted: AggregationResults[] = [];
  const hasAggregations = Object.keys(aggregations).length > 0;
  for (const segment of shard.segments) {
    const found = find(segment, { mapping: shard.mapping, nowMs }, query);
    total += found.size;
    if (from + size > 0 && found.size > 0)
      hits = firstOf([...hits, ...hitsIn(shard, segment, found, sort)], sort, from + size);
    if (hasAggregations)
      counted.push(
        count({ segment, mapping: shard.mapping, index: shard.index }, aggregations, [...found.keys()]),
      );
  }
  return { total, hits, counted: reduceAggregations(counted) };
}

const TOTAL_MAX = 10_000;

/** The answer to all, without how long it took and which shards it comes from. */
export function searchJson(
  request: SearchRequest,
  results: readonly ShardResult[],
  isTotalExact: boolean,
): JsonObject {
  const { from, size, sort, aggregations } = request;
  const total = results.reduce((sum, one) => sum + one.total, 0);
  const isMore = !isTotalExact && total > TOTAL_MAX;
  const hits = firstOf(
    results.flatMap((one) => one.hits),
    sort,
    from + size,
  ).slice(from);
  const isScored = sort.length === 0 || sort.some(({ field }) => field === '_score');
  const best = hits.reduce((most, { score }) => Math.max(most, score), 0);
  return {
    hits: {
      total: { value: isMore ? TOTAL_MAX : total, relation: isMore ? 'gte' : 'eq' },
      max_score: isScored && hits.length > 0 ? best : null,
      hits: hits.map((hit) => ({
        _index: hit.index,
        _id: hit.id,
        _score: isScored ? hit.score : null,
        _source: hit.source,
        ...(sort.length === 0 ? {} : { sort: hit.sort }),
      })),
    },
    ...(Object.keys(aggregations).length === 0
      ? {}
      : {
          aggregations: aggregationsJson(aggregations, reduceAggregations(results.map((one) => one.counted))),
        }),
  };
}
