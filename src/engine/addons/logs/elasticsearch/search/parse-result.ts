/** The result type and the error shared by the KQL and Lucene query parsers. */
import type { Text } from '../../../../../protocol/text.ts';
import type { Query } from './query.ts';

/** What somebody typed, understood; or what is wrong with it and where, counted from 0. */
export type ParseResult = { readonly query: Query } | { readonly problem: Text; readonly at: number };

/** Thrown inside a parser, and never out of it. */
export class QuerySyntaxError extends Error {
  readonly problem: Text;
  readonly at: number;
  constructor(code: string, at: number, params: Text['params'] = {}) {
    super(code);
    this.problem = { code: `discover.problem.${code}`, params };
    this.at = at;
  }
}

export function runParser(read: () => Query): ParseResult {
  try {
    return { query: read() };
  } catch (error) {
    if (error instanceof QuerySyntaxError) return { problem: error.problem, at: error.at };
    throw error;
  }
}

/** Queries in queries in queries: more than that no person writes. */
export const DEPTH_MAX = 50;
