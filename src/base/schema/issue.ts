/** What a schema finds wrong with a value, as data that can be put into any language. */
import * as v from 'valibot';
import type { TextParams } from '../template.ts';

export type Schema<T> = v.GenericSchema<unknown, T>;
export type Path = readonly (string | number)[];

/** A valibot message must be a string, so ours hold a code and its parameters as JSON. */
export type Message = () => string;

export const message =
  (code: string, params: TextParams = {}): Message =>
  () =>
    JSON.stringify({ code, params });

/** English only: `PLACE is VALUE; expected WHAT`. */
export const expected = (what: string): Message => message('expected', { what });

/** English only: `PLACE TEXT`. */
export const complaint = (text: string): Message => message('complaint', { text });

/** English only: a whole sentence. */
export const sentence = (text: string): Message => message('sentence', { text });

export interface Issue {
  readonly path: Path;
  /** Undefined if it is missing. */
  readonly value: unknown;
  readonly code: string;
  readonly params: TextParams;
}

export type Result<T> = { readonly output: T } | { readonly issues: readonly [Issue, ...Issue[]] };

function issueOf({ path, input, message: json }: v.BaseIssue<unknown>): Issue {
  const { code, params } = JSON.parse(json) as Pick<Issue, 'code' | 'params'>;
  return { path: (path ?? []).map(({ key }) => key as string | number), value: input, code, params };
}

export function validate<T>(schema: Schema<T>, value: unknown, issues: 'first' | 'all'): Result<T> {
  const config = { abortEarly: issues === 'first', abortPipeEarly: true, message: message('schema.invalid') };
  const result = v.safeParse(schema, value, config);
  if (result.success) return { output: result.output };
  const [first, ...others] = result.issues;
  return { issues: [issueOf(first), ...others.map(issueOf)] };
}

/** Such as `steps[2].files[web.yaml]`; empty for the whole file. */
export const formatPath = (path: Path): string =>
  path
    .map((key, i) => (typeof key === 'number' || key.includes('.') ? `[${key}]` : i === 0 ? key : `.${key}`))
    .join('');
