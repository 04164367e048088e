/** Expressions of grok made into those that are here: named patterns put in, Ruby's own signs written otherwise. Models the gem jls-grok. */
import { PATTERNS } from './patterns.ts';

export interface Capture {
  /** Group in the expression. */
  readonly group: string;
  /** `[http][response][status_code]` or `status`. */
  readonly field: string;
  readonly type: 'text' | 'int' | 'float';
}

export interface GrokExpression {
  readonly expression: RegExp;
  readonly captures: readonly Capture[];
}

const DEPTH_MAX = 50;
const LENGTH_MAX = 100_000;
const REMEMBERED_MAX = 512;
const REFERENCE = /%\{(\w+)(?::([^:}]+))?(?::(\w+))?\}/g;

class GrokProblem extends Error {}

/** Ruby's Onigmo has signs that are not known here; all else is the same. */
const TRANSLATIONS: readonly (readonly [RegExp, string])[] = [
  [/\\A/g, '^'],
  [/\\[zZ]/g, '$'],
  [/\\h/g, '[0-9A-Fa-f]'],
  [/\[:alnum:\]/g, '0-9A-Za-z'],
  [/\[:alpha:\]/g, 'A-Za-z'],
  [/\[:digit:\]/g, '0-9'],
  [/\[:lower:\]/g, 'a-z'],
  [/\[:upper:\]/g, 'A-Z'],
  [/\[:space:\]/g, String.raw`\s`],
  [/\[:xdigit:\]/g, '0-9A-Fa-f'],
  [/\[:punct:\]/g, String.raw`!-\/:-@\[-\x60{-~`],
  // What may not give anything back takes longer without that, and nearly always finds the same.
  [/\(\?>/g, '(?:'],
];

/** `a++` gives nothing back either. What stands in a class or behind a backslash means itself. */
const withoutPossession = (source: string): string =>
  source.replace(/\\[^]|\[(?:\\[^]|[^\]\\])*\]|([*+?}])\+/g, (whole, sign?: string) => sign ?? whole);

const translated = (source: string): string =>
  withoutPossession(TRANSLATIONS.reduce((now, [from, to]) => now.replace(from, to), source));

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
    const flags = /^\(\?([imx]+)\)/.exec(whole)?.[1] ?? '';
    const bare = flags === '' ? whole : whole.slice(flags.length + 3);
    const source = translated(bare);
    // Lines begin and end anywhere in Ruby; its `m` lets a dot stand for their ends.
    return {
      expression: new RegExp(source, `m${flags.includes('i') ? 'i' : ''}${flags.includes('m') ? 's' : ''}`),
      captures,
    };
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
  const groups = expression.exec(text)?.groups;
  if (groups === undefined) return captures.length === 0 && expression.test(text) ? [] : null;
  const found: (readonly [string, string | number])[] = [];
  for (const { group, field, type } of captures) {
    const said = groups[group];
    if (said === undefined || said === '') continue;
    const number = Number.parseFloat(said);
    found.push([field, type === 'text' ? said : type === 'int' ? Math.trunc(number) : number]);
  }
  return found;
}

/** An expression as Ruby writes it, without patterns of grok; undefined when it is none. */
export function rubyExpression(source: string, flags = ''): RegExp | undefined {
  try {
    return new RegExp(translated(source), `m${flags}`);
  } catch {
    return undefined;
  }
}
