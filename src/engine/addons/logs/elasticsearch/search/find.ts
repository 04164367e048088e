/** Which documents of a segment a query finds, and how well each fits. */
import { hasPhrase, patternOf, tokensOf } from '../documents/analysis.ts';
import { dateOf, type Field, type Mapping, valueFor } from '../documents/mapping.ts';
import type { Segment } from '../documents/segment.ts';
import { columnOf, textIndexOf } from '../documents/segment-index.ts';
import { dateMath } from './date-math.ts';
import { ANY_FIELD, type Bounds, type Operator, type Query } from './query.ts';

/** Places of documents, each with its score. */
export type ScoredDocs = ReadonlyMap<number, number>;

export interface QueryContext {
  readonly mapping: Mapping;
  /** Milliseconds since 1970, for `now-15m`. */
  readonly nowMs: number;
}

const NOTHING: ScoredDocs = new Map();

/** Fields that a name means: with stars it may be several. */
function fieldsOf(mapping: Mapping, name: string): readonly (readonly [string, Field])[] {
  const field = Object.hasOwn(mapping, name) ? mapping[name] : undefined;
  if (field !== undefined) return [[name, field]];
  if (!name.includes('*')) return [];
  const pattern = patternOf(name);
  return Object.entries(mapping).filter(([path]) => pattern.test(path));
}

const same = (places: Iterable<number>, score = 1): ScoredDocs =>
  new Map(Array.from(places, (place) => [place, score]));

/** The best score of each document that one of several finds. */
function best(all: readonly ScoredDocs[]): ScoredDocs {
  const [first = NOTHING, second] = all;
  if (second === undefined) return first;
  const found = new Map(first);
  for (const one of all.slice(1))
    for (const [place, score] of one) found.set(place, Math.max(score, found.get(place) ?? 0));
  return found;
}

function inText(
  segment: Segment,
  name: string,
  field: Field,
  words: readonly string[],
  operator: Operator,
): ScoredDocs {
  if (words.length === 0) return NOTHING;
  const combineWith = operator === 'and' ? 'AND' : 'OR';
  const found = textIndexOf(segment, name, field).search(words.join(' '), { combineWith });
  return new Map(found.map(({ id, score }) => [id as number, score]));
}

function matching(
  segment: Segment,
  name: string,
  field: Field,
  text: string,
  operator: Operator,
): ScoredDocs {
  if (field.type === 'text') return inText(segment, name, field, tokensOf(text), operator);
  const value = valueFor(field, text);
  return value === undefined ? NOTHING : same(columnOf(segment, name, field).places.get(value) ?? []);
}

function phrase(segment: Segment, name: string, field: Field, text: string): ScoredDocs {
  if (field.type !== 'text') return matching(segment, name, field, text, 'and');
  const words = tokensOf(text);
  const found = inText(segment, name, field, words, 'and');
  if (words.length < 2) return found;
  const { values } = columnOf(segment, name, field);
  return new Map(
    [...found].filter(([place]) => values[place]?.some((value) => hasPhrase(tokensOf(String(value)), words))),
  );
}

/** Documents with a value for which something holds; each value is looked at once. */
function having(
  segment: Segment,
  name: string,
  field: Field,
  holds: (value: string | number) => boolean,
): ScoredDocs {
  const found = new Map<number, number>();
  for (const [value, places] of columnOf(segment, name, field).places)
    if (holds(value)) for (const place of places) found.set(place, 1);
  return found;
}

function wildcard(segment: Segment, name: string, field: Field, pattern: string): ScoredDocs {
  if (field.type !== 'text') {
    const matches = patternOf(pattern);
    return having(segment, name, field, (value) => matches.test(String(value)));
  }
  const matches = patternOf(pattern.toLowerCase());
  return having(segment, name, field, (value) => tokensOf(String(value)).some((word) => matches.test(word)));
}

type Test = (value: string | number) => boolean;

/** A bound as the field compares it. A date may be reckoned from now. */
function boundOf(field: Field, bound: string | number, nowMs: number): string | number | undefined {
  if (field.type !== 'date') return valueFor(field, bound);
  return dateOf(bound) ?? dateMath(String(bound), nowMs);
}

function testOf(field: Field, bounds: Bounds, nowMs: number): Test | undefined {
  const tests: Test[] = [];
  for (const [name, bound] of Object.entries(bounds) as [keyof Bounds, string | number][]) {
    const limit = boundOf(field, bound, nowMs);
    if (limit === undefined) return undefined;
    tests.push(
      {
        gt: (value: string | number) => value > limit,
        gte: (value: string | number) => value >= limit,
        lt: (value: string | number) => value < limit,
        lte: (value: string | number) => value <= limit,
      }[name],
    );
  }
  return (value) => tests.every((test) => test(value));
}

function range(segment: Segment, name: string, field: Field, bounds: Bounds, nowMs: number): ScoredDocs {
  const test = testOf(field, bounds, nowMs);
  if (test === undefined) return NOTHING;
  const { least, most } = columnOf(segment, name, field);
  // Logs come in the order of their times: of most segments all documents are within, or none.
  if (least <= most && test(least) && test(most)) return exists(segment, name, field);
  return having(segment, name, field, test);
}

function exists(segment: Segment, name: string, field: Field): ScoredDocs {
  const found = new Map<number, number>();
  columnOf(segment, name, field).values.forEach((own, place) => {
    if (own.length > 0) found.set(place, 1);
  });
  return found;
}

function byIds({ docs }: Segment, ids: readonly string[]): ScoredDocs {
  const wanted = new Set(ids);
  return same(docs.flatMap(({ id }, place) => (wanted.has(id) ? [place] : [])));
}

/** A query about fields: what each of them finds, put together. */
function inFields(
  segment: Segment,
  { mapping, nowMs }: QueryContext,
  query: Exclude<Query, { kind: 'all' | 'none' | 'ids' | 'bool' }>,
): ScoredDocs {
  const each = (find: (name: string, field: Field) => ScoredDocs) =>
    best(fieldsOf(mapping, query.field).map(([name, field]) => find(name, field)));
  switch (query.kind) {
    case 'match':
      return each((name, field) => matching(segment, name, field, query.text, query.operator));
    case 'phrase':
      return each((name, field) => phrase(segment, name, field, query.text));
    case 'terms':
      return best(
        query.values.map((value) =>
          each((name, field) =>
            field.type === 'text'
              ? inText(segment, name, field, [String(value)], 'and')
              : matching(segment, name, field, String(value), 'and'),
          ),
        ),
      );
    case 'prefix':
      return each((name, field) =>
        wildcard(segment, name, field, `${query.text.replace(/[\\*?]/g, '\\$&')}*`),
      );
    case 'wildcard':
      return each((name, field) => wildcard(segment, name, field, query.pattern));
    case 'range':
      return each((name, field) => range(segment, name, field, query.bounds, nowMs));
    case 'exists': {
      const own = fieldsOf(mapping, query.field);
      const below = own.length > 0 ? query.field : `${query.field}.${ANY_FIELD}`;
      return best(fieldsOf(mapping, below).map(([name, field]) => exists(segment, name, field)));
    }
  }
}

/** All that every one of them finds, with their scores added up. */
function intersection(all: readonly ScoredDocs[]): ScoredDocs {
  const [first = NOTHING, ...rest] = [...all].sort((a, b) => a.size - b.size);
  const found = new Map<number, number>();
  for (const [place, score] of first) {
    let sum: number | undefined = score;
    for (const one of rest) {
      const more = one.get(place);
      sum = more === undefined ? undefined : sum + more;
      if (sum === undefined) break;
    }
    if (sum !== undefined) found.set(place, sum);
  }
  return found;
}

const unscored = (found: ScoredDocs): ScoredDocs => same(found.keys(), 0);

/** Where a choice begins: with all that is needed, else with what any of them finds, or with every document. */
function candidates(
  segment: Segment,
  needed: readonly ScoredDocs[],
  should: readonly ScoredDocs[],
  atLeast: number,
): ScoredDocs {
  if (needed.length > 0) return intersection(needed);
  if (should.length === 0) return all(segment);
  if (atLeast === 0) return all(segment, 0);
  return same(
    should.flatMap((one) => [...one.keys()]),
    0,
  );
}

/** Adds the scores of those that one of several finds; fewer than `atLeast` of them are not enough. */
function choose(found: Map<number, number>, should: readonly ScoredDocs[], atLeast: number): void {
  const counts = new Map<number, number>();
  for (const one of should)
    for (const [place, score] of one) {
      const before = found.get(place);
      if (before === undefined) continue;
      found.set(place, before + score);
      counts.set(place, (counts.get(place) ?? 0) + 1);
    }
  if (atLeast === 0) return;
  for (const place of found.keys()) if ((counts.get(place) ?? 0) < atLeast) found.delete(place);
}

function combined(
  segment: Segment,
  finding: QueryContext,
  query: Extract<Query, { kind: 'bool' }>,
): ScoredDocs {
  const { must, filter, should: wishes, mustNot, shouldAtLeast } = query;
  const each = (queries: readonly Query[]) => queries.map((one) => findIn(segment, finding, one));
  const needed = [...each(must), ...each(filter).map(unscored)];
  const should = each(wishes);
  const found = new Map(candidates(segment, needed, should, shouldAtLeast));
  if (should.length > 0) choose(found, should, shouldAtLeast);
  for (const one of each(mustNot)) for (const place of one.keys()) found.delete(place);
  return found;
}

const all = ({ docs }: Segment, score = 1): ScoredDocs => same(docs.keys(), score);

function findIn(segment: Segment, finding: QueryContext, query: Query): ScoredDocs {
  switch (query.kind) {
    case 'all':
      return all(segment);
    case 'none':
      return NOTHING;
    case 'ids':
      return byIds(segment, query.values);
    case 'bool':
      return combined(segment, finding, query);
    default:
      return inFields(segment, finding, query);
  }
}

/** What a query finds among the documents that are still there. */
export function find(segment: Segment, finding: QueryContext, query: Query): ScoredDocs {
  const found = findIn(segment, finding, query);
  if (segment.gone.length === 0) return found;
  const rest = new Map(found);
  for (const place of segment.gone) rest.delete(place);
  return rest;
}
