/** Reads the query DSL. What is wrong is said as Elasticsearch does. */
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { parseLucene } from './lucene.ts';
import { ALL, ANY_FIELD, anyOf, type Bounds, type Operator, type Query } from './query.ts';

/** A request that cannot be understood. */
export class QueryProblem extends Error {
  readonly type: string;
  constructor(message: string, type = 'parsing_exception') {
    super(message);
    this.type = type;
  }
}

type Leaf = string | number | boolean;
const isLeaf = (value: unknown): value is Leaf => ['string', 'number', 'boolean'].includes(typeof value);

/** `{ "message": … }`: the one field that a query is about, and what it says of it. */
function fieldOf(kind: string, body: JsonObject): readonly [field: string, told: unknown] {
  const entries = Object.entries(body).filter(([name]) => name !== 'boost' && name !== '_name');
  const [first, second] = entries;
  if (first === undefined)
    throw new QueryProblem(`[${kind}] query malformed, no field name`, 'illegal_argument_exception');
  if (second !== undefined)
    throw new QueryProblem(
      `[${kind}] query doesn't support multiple fields, found [${first[0]}] and [${second[0]}]`,
    );
  return first;
}

/** The text of `{ "message": "text" }` or `{ "message": { "query": "text" } }`, with the options beside it. */
function textOf(
  kind: string,
  told: unknown,
  key: string,
): { readonly text: Leaf; readonly options: JsonObject } {
  if (isLeaf(told)) return { text: told, options: {} };
  const text = isObject(told) ? told[key] : undefined;
  if (!isObject(told) || !isLeaf(text))
    throw new QueryProblem(`[${kind}] query malformed, no [${key}] given`);
  return { text, options: told };
}

const operatorOf = (word: unknown): Operator => (String(word).toLowerCase() === 'and' ? 'and' : 'or');

const queriesOf = (value: unknown): readonly Query[] =>
  value === undefined ? [] : (Array.isArray(value) ? value : [value]).map(readQuery);

function readBool(body: JsonObject): Query {
  const known = ['must', 'filter', 'should', 'must_not', 'minimum_should_match', 'boost', '_name'];
  const strange = Object.keys(body).find((name) => !known.includes(name));
  if (strange !== undefined) throw new QueryProblem(`[bool] query does not support [${strange}]`);
  const must = queriesOf(body['must']);
  const filter = queriesOf(body['filter']);
  const atLeast = body['minimum_should_match'];
  return {
    kind: 'bool',
    must,
    filter,
    should: queriesOf(body['should']),
    mustNot: queriesOf(body['must_not']),
    shouldAtLeast: atLeast === undefined ? (must.length + filter.length === 0 ? 1 : 0) : Number(atLeast) || 0,
  };
}

function readRange(body: JsonObject): Query {
  const [field, told] = fieldOf('range', body);
  if (!isObject(told)) throw new QueryProblem(`[range] query malformed, no start_object after query name`);
  const { format: _format, time_zone: _zone, boost: _boost, ...bounds } = told as Record<string, unknown>;
  const strange = Object.keys(bounds).find((name) => !['gt', 'gte', 'lt', 'lte'].includes(name));
  if (strange !== undefined) throw new QueryProblem(`[range] query does not support [${strange}]`);
  return { kind: 'range', field, bounds: bounds as Bounds };
}

type Reader = (body: JsonObject) => Query;

const READERS = new Map<string, Reader>([
  ['match_all', () => ALL],
  ['match_none', () => ({ kind: 'none' })],
  [
    'match',
    (body) => {
      const [field, told] = fieldOf('match', body);
      const { text, options } = textOf('match', told, 'query');
      return { kind: 'match', field, text: String(text), operator: operatorOf(options['operator']) };
    },
  ],
  [
    'match_phrase',
    (body) => {
      const [field, told] = fieldOf('match_phrase', body);
      return { kind: 'phrase', field, text: String(textOf('match_phrase', told, 'query').text) };
    },
  ],
  [
    'multi_match',
    (body) => {
      const { text, options } = textOf('multi_match', body, 'query');
      const fields = Array.isArray(options['fields']) ? options['fields'].map(String) : [ANY_FIELD];
      const operator = operatorOf(options['operator']);
      const isPhrase = options['type'] === 'phrase';
      return anyOf(
        fields.map((field) =>
          isPhrase
            ? { kind: 'phrase', field, text: String(text) }
            : { kind: 'match', field, text: String(text), operator },
        ),
      );
    },
  ],
  [
    'term',
    (body) => {
      const [field, told] = fieldOf('term', body);
      return { kind: 'terms', field, values: [textOf('term', told, 'value').text] };
    },
  ],
  [
    'terms',
    (body) => {
      const [field, told] = fieldOf('terms', body);
      if (!Array.isArray(told))
        throw new QueryProblem(`[terms] query requires an array of terms for field [${field}]`);
      return { kind: 'terms', field, values: told.filter(isLeaf) };
    },
  ],
  [
    'prefix',
    (body) => {
      const [field, told] = fieldOf('prefix', body);
      return { kind: 'prefix', field, text: String(textOf('prefix', told, 'value').text) };
    },
  ],
  [
    'wildcard',
    (body) => {
      const [field, told] = fieldOf('wildcard', body);
      const value = isObject(told) && told['wildcard'] !== undefined ? told['wildcard'] : told;
      return { kind: 'wildcard', field, pattern: String(textOf('wildcard', value, 'value').text) };
    },
  ],
  ['range', readRange],
  ['exists', (body) => ({ kind: 'exists', field: String(textOf('exists', body, 'field').text) })],
  [
    'ids',
    (body) => ({ kind: 'ids', values: Array.isArray(body['values']) ? body['values'].map(String) : [] }),
  ],
  ['bool', readBool],
  [
    'query_string',
    (body) => {
      const { text, options } = textOf('query_string', body, 'query');
      const parsed = parseLucene(String(text), {
        field: String(options['default_field'] ?? ANY_FIELD),
        operator: operatorOf(options['default_operator']),
      });
      if ('problem' in parsed)
        throw new QueryProblem(`Failed to parse query [${String(text)}]`, 'query_shard_exception');
      return parsed.query;
    },
  ],
]);

/** Throws a QueryProblem. */
export function readQuery(value: unknown): Query {
  if (!isObject(value)) throw new QueryProblem('[_na] query malformed, must start with start_object');
  const entries = Object.entries(value);
  const [first] = entries;
  if (first === undefined)
    throw new QueryProblem('query malformed, empty clause found', 'illegal_argument_exception');
  const [kind, body] = first;
  if (entries.length > 1)
    throw new QueryProblem(`[${kind}] malformed query, expected [END_OBJECT] but found [FIELD_NAME]`);
  const reader = READERS.get(kind);
  if (reader === undefined) throw new QueryProblem(`unknown query [${kind}]`);
  if (!isObject(body)) throw new QueryProblem(`[${kind}] query malformed, no start_object after query name`);
  return reader(body);
}
