/** Queries as data: what the query DSL, Lucene's syntax and KQL come to. */

export type Operator = 'and' | 'or';

export interface Bounds {
  readonly gt?: string | number;
  readonly gte?: string | number;
  readonly lt?: string | number;
  readonly lte?: string | number;
}

export type Query =
  | { readonly kind: 'all' }
  | { readonly kind: 'none' }
  /** Words of a text in any order; the whole value where a field is no text. Names of fields may have `*`. */
  | { readonly kind: 'match'; readonly field: string; readonly text: string; readonly operator: Operator }
  | { readonly kind: 'phrase'; readonly field: string; readonly text: string }
  | {
      readonly kind: 'terms';
      readonly field: string;
      readonly values: readonly (string | number | boolean)[];
    }
  | { readonly kind: 'prefix'; readonly field: string; readonly text: string }
  | { readonly kind: 'wildcard'; readonly field: string; readonly pattern: string }
  | { readonly kind: 'range'; readonly field: string; readonly bounds: Bounds }
  | { readonly kind: 'exists'; readonly field: string }
  | { readonly kind: 'ids'; readonly values: readonly string[] }
  | {
      readonly kind: 'bool';
      readonly must: readonly Query[];
      readonly filter: readonly Query[];
      readonly should: readonly Query[];
      readonly mustNot: readonly Query[];
      readonly shouldAtLeast: number;
    };

export const ALL: Query = { kind: 'all' };
export const ANY_FIELD = '*';

const bool = (parts: Partial<Omit<Extract<Query, { kind: 'bool' }>, 'kind'>>): Query => ({
  kind: 'bool',
  must: [],
  filter: [],
  should: [],
  mustNot: [],
  shouldAtLeast: 0,
  ...parts,
});

export const allOf = (queries: readonly Query[]): Query =>
  queries.length === 1 ? (queries[0] as Query) : bool({ must: queries });
export const anyOf = (queries: readonly Query[]): Query =>
  queries.length === 1 ? (queries[0] as Query) : bool({ should: queries, shouldAtLeast: 1 });
export const not = (query: Query): Query => bool({ mustNot: [query] });
