/** Conditions on labels: `severity="page"`, `job=~"web|shop"`. Models pkg/labels of Alertmanager. */
import { lookupTable, ownValue } from '../../../../../base/lookup.ts';
import { matchesRegexp, regexpError } from '../../../../../base/go/regexp.ts';
import type { Labels } from './labels.ts';

export interface Matcher {
  readonly name: string;
  readonly value: string;
  readonly isRegex: boolean;
  readonly isEqual: boolean;
}

const SHAPE = /^\s*([a-zA-Z_:][a-zA-Z0-9_:]*)\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|([^"]*?))\s*$/s;
const ESCAPES: Readonly<Record<string, string>> = lookupTable({ n: '\n', '"': '"', '\\': '\\' });

/** Unlike Prometheus, Alertmanager does not let `.` match a newline. */
const anchored = (pattern: string): string => `^(?:${pattern})$`;

export function matcherProblem({ isRegex, value }: Matcher): string {
  return isRegex ? (regexpError(anchored(value)) ?? '') : '';
}

export function parseMatcher(text: string): Matcher | { readonly error: string } {
  const match = SHAPE.exec(text);
  if (match === null) return { error: `bad matcher format: ${text}` };
  const [, name = '', operator = '', quoted, plain = ''] = match;
  const value = quoted?.replace(/\\(.)/g, (whole, char: string) => ESCAPES[char] ?? whole) ?? plain;
  const matcher = { name, value, isRegex: operator.endsWith('~'), isEqual: !operator.startsWith('!') };
  const error = matcherProblem(matcher);
  return error === '' ? matcher : { error };
}

export function matcherText({ name, value, isRegex, isEqual }: Matcher): string {
  return `${name}${isEqual ? (isRegex ? '=~' : '=') : isRegex ? '!~' : '!='}${JSON.stringify(value)}`;
}

export function matches(matchers: readonly Matcher[], labels: Labels): boolean {
  return matchers.every(({ name, value, isRegex, isEqual }) => {
    const own = ownValue(labels, name) ?? '';
    const fits = isRegex ? matchesRegexp(anchored(value), own) : own === value;
    return fits === isEqual;
  });
}
