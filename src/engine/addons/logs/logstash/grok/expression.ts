/** Compiles grok expressions by expanding their named patterns. Models the gem jls-grok. */
import { compilePattern, type Pattern, tryPattern } from '../../../../../base/pattern/pattern.ts';
import { PATTERNS } from './patterns.ts';

export interface Capture {
  /** Group in the expression. */
  readonly group: string;
  /** `[http][response][status_code]` or `status`. */
  readonly field: string;
  readonly type: 'text' | 'int' | 'float';
}

export interface GrokExpression {
  readonly expression: Pattern;
  readonly captures: readonly Capture[];
}

const DEPTH_MAX = 50;
const LENGTH_MAX = 100_000;
const REMEMBERED_MAX = 512;
const REFERENCE = /%\{(\w+)(?::([^:}]+))?(?::(\w+))?\}/g;

class GrokProblem extends Error {}

/** In Ruby, `\h` is a hexadecimal digit, and the flag `m` lets a dot match a newline. */
const fromRuby = (source: string): string =>
  source
    .replace(/\\[^]/g, (escape) => (escape === '\\h' ? '[0-9A-Fa-f]' : escape))
    .replace(/^\(\?[imx]+\)/, (flags) => flags.replace('m', 's').replace('x', ''));

interface Making {
  readonly captures: Capture[];
  readonly own: ReadonlyMap<string, string>;
}

function expand(pattern: string, making: Making, depth: number): string {
  if (depth > DEPTH_MAX)
    throw new GrokProblem('deep recursion pattern compilation of ' + pattern.slice(0, 80));
  const text = pattern.replace(REFERENCE, (_, name: string, field?: string, type = '') => {
    const known = making.own.get(name) ?? PATTERNS.get(name);
    if (known === undefined) throw new GrokProblem(`pattern %{${name}} not defined`);
    const inner = expand(known, making, depth + 1);
    if (field === undefined) return `(?:${inner})`;
    const group = `g${making.captures.length}`;
    making.captures.push({ group, field, type: type === 'int' || type === 'float' ? type : 'text' });
    return `(?<${group}>${inner})`;
  });
  if (text.length > LENGTH_MAX) throw new GrokProblem('the expression is too long');
  return text;
}

/** `(?<queue_id>…)`: names of fields need be no names of groups here. */
function withOwnGroups(text: string, captures: Capture[]): string {
  return text.replace(/\(\?<([^=!>][^>]*)>/g, (whole, field: string) => {
    if (captures.some(({ group }) => group === field)) return whole;
    const group = `g${captures.length}`;
    captures.push({ group, field, type: 'text' });
    return `(?<${group}>`;
  });
}

function make(
  pattern: string,
  own: ReadonlyMap<string, string>,
): GrokExpression | { readonly error: string } {
  const captures: Capture[] = [];
  try {
    const whole = withOwnGroups(expand(pattern, { captures, own }, 0), captures);
    const expression = compilePattern(fromRuby(whole), 'm');
    if ('error' in expression) throw new GrokProblem(`Invalid regular expression: ${expression.error}`);
    return { expression, captures };
  } catch (problem) {
    return { error: problem instanceof Error ? problem.message : String(problem) };
  }
}

const compiled = new Map<string, GrokExpression | { readonly error: string }>();

/** The same expression is made once: it has no state of its own. `own`: patterns of the filter itself. */
export function grokExpression(
  pattern: string,
  own: readonly (readonly [name: string, pattern: string])[] = [],
): GrokExpression | { readonly error: string } {
  const key = own.length === 0 ? pattern : JSON.stringify([pattern, own]);
  let found = compiled.get(key);
  if (found === undefined) {
    if (compiled.size >= REMEMBERED_MAX) compiled.clear();
    found = make(pattern, new Map(own));
    compiled.set(key, found);
  }
  return found;
}

/** Fields with what a text has for them, in the order of the expression; null when it does not match. */
export function grokMatch(
  { expression, captures }: GrokExpression,
  text: string,
): readonly (readonly [field: string, value: string | number])[] | null {
  const groups = expression.find(text);
  if (groups === undefined) return null;
  const found: (readonly [string, string | number])[] = [];
  for (const { group, field, type } of captures) {
    const said = groups[expression.groupNames.indexOf(group)];
    if (said === undefined || said === '') continue;
    const number = Number.parseFloat(said);
    found.push([field, type === 'text' ? said : type === 'int' ? Math.trunc(number) : number]);
  }
  return found;
}

/** A Ruby regular expression without grok patterns; undefined if it is invalid. */
export const rubyExpression = (source: string): Pattern | undefined => tryPattern(fromRuby(source), 'm');
