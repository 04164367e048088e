/** Validates JSON data, and gives its first issue as a translatable text. */
import type { TextParams } from '../template.ts';
import { formatPath, type Schema, validate } from './issue.ts';
import { findJsonError, jsonPositionOf } from './json-position.ts';

export interface IssueText {
  readonly code: string;
  readonly params: TextParams;
}

export interface JsonOrigin {
  /** What messages call the whole value. */
  readonly name: string;
  /** The text of its file. Without it, a message has no line. */
  readonly source?: string;
}

const SHOWN_MAX = 40;

/** The text gets the parameters `place`, `line` (0 if unknown) and `value`. */
export function validateJson<T>(
  schema: Schema<T>,
  data: unknown,
  { name, source }: JsonOrigin,
): { readonly output: T } | { readonly problem: IssueText } {
  const result = validate(schema, data, 'first');
  if ('output' in result) return result;
  const [{ path, value, code, params }] = result.issues;
  const place = formatPath(path) || name;
  const line = source === undefined ? 0 : jsonPositionOf(source, path).line;
  if (value === undefined) return { problem: { code: 'schema.missing', params: { place, line } } };
  const shown = typeof value === 'object' && value !== null ? '…' : String(value).slice(0, SHOWN_MAX);
  return { problem: { code, params: { place, line, value: shown, ...params } } };
}

export function parseJson(source: string): { readonly output: unknown } | { readonly problem: IssueText } {
  try {
    return { output: JSON.parse(source) };
  } catch {
    return { problem: { code: 'schema.json', params: { line: 1, column: 1, ...findJsonError(source) } } };
  }
}
