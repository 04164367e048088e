/** Adds a filter to a log query that includes or excludes a field value. */
import type { LogSearch } from './use-logs.ts';

const quoted = (value: string) => `"${value.replace(/["\\]/g, '\\$&')}"`;

/** The query with one condition more: lines with a value, or those without it. */
export function withFilter(
  { query, language }: LogSearch,
  name: string,
  value: string,
  isWanted: boolean,
): string {
  const isKql = language === 'kql';
  const path = name.replace(/[\s\\():<>"{}[\]^~]/g, '\\$&');
  const condition = `${isWanted ? '' : isKql ? 'not ' : 'NOT '}${path}:${isKql ? ' ' : ''}${quoted(value)}`;
  if (query.trim() === '') return condition;
  const isSimple = !/\b(?:or|and|not)\b|[()]/i.test(query);
  return `${isSimple ? query : `(${query})`} ${isKql ? 'and' : 'AND'} ${condition}`;
}
