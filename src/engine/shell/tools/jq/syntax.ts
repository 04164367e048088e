/** The syntax tree of a jq filter. */
import type { Value } from './values.ts';

/** What follows `as`: a variable such as `$x`, or the patterns for the parts of an array or object. */
export type Pattern = string | readonly (readonly [key: Filter, Pattern])[];

export interface Definition {
  /** With the number of parameters: `map/1`. */
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Filter;
}

export type Filter =
  | { readonly is: 'identity' }
  | { readonly is: 'literal'; readonly value: Value }
  | { readonly is: 'variable' | 'break'; readonly name: string }
  /** The parts are joined as text. */
  | { readonly is: 'string' | 'comma'; readonly parts: readonly Filter[] }
  /** Without a key, it iterates. `isOptional` hides the errors of this step alone. */
  | {
      readonly is: 'index';
      readonly target: Filter;
      readonly key: Filter | undefined;
      readonly isOptional: boolean;
    }
  | { readonly is: 'array'; readonly body: Filter }
  /** Keys and values in turn. */
  | { readonly is: 'object'; readonly parts: readonly Filter[] }
  | { readonly is: 'pipe' | 'alternative'; readonly left: Filter; readonly right: Filter }
  /** An assignment's operator is '' for `=`, '|' for `|=`, and so on. */
  | {
      readonly is: 'operation' | 'assignment';
      readonly operator: string;
      readonly left: Filter;
      readonly right: Filter;
    }
  | { readonly is: 'if'; readonly test: Filter; readonly yes: Filter; readonly no: Filter }
  | { readonly is: 'try'; readonly body: Filter; readonly handler: Filter }
  | { readonly is: 'bind'; readonly source: Filter; readonly pattern: Pattern; readonly body: Filter }
  /** `reduce`, or `foreach` if it has `extract`. */
  | {
      readonly is: 'fold';
      readonly source: Filter;
      readonly pattern: Pattern;
      readonly start: Filter;
      readonly update: Filter;
      readonly extract: Filter | undefined;
    }
  | { readonly is: 'define'; readonly definition: Definition; readonly body: Filter }
  | { readonly is: 'label'; readonly name: string; readonly body: Filter }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly Filter[] };

export const IDENTITY: Filter = { is: 'identity' };
export const EMPTY: Filter = { is: 'comma', parts: [] };

export const literal = (value: Value): Filter => ({ is: 'literal', value });

export const indexed = (target: Filter, key: Filter | undefined, isOptional = false): Filter => ({
  is: 'index',
  target,
  key,
  isOptional,
});

export const called = (name: string, args: readonly Filter[] = []): Filter => ({
  is: 'call',
  name: `${name}/${args.length}`,
  args,
});

export function binary(operator: string, left: Filter, right: Filter): Filter {
  const asBoolean: Filter = { is: 'if', test: right, yes: literal(true), no: literal(false) };
  if (operator === 'and') return { is: 'if', test: left, yes: asBoolean, no: literal(false) };
  if (operator === 'or') return { is: 'if', test: left, yes: literal(true), no: asBoolean };
  if (operator === '//') return { is: 'alternative', left, right };
  const isAssignment = /^[-+*/%|]*=$/.test(operator);
  return isAssignment
    ? { is: 'assignment', operator: operator.slice(0, -1), left, right }
    : { is: 'operation', operator, left, right };
}
