/** Shell patterns: `*`, `?` and `[…]`. A backslash makes the next character literal. */
import { lookupTable } from '../../../base/lookup.ts';
import { countBytes } from '../interpreter/errors.ts';
import type { Machine } from '../interpreter/state.ts';

const ANY_TEXT = 0;
type Token = typeof ANY_TEXT | ((character: string) => boolean);
export type Pattern = readonly Token[];

const CLASSES = lookupTable<RegExp>({
  alnum: /[A-Za-z\d]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  cntrl: /\p{Cc}/u,
  digit: /\d/,
  graph: /[!-~]/,
  lower: /[a-z]/,
  print: /[ -~]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /\s/,
  upper: /[A-Z]/,
  xdigit: /[\dA-Fa-f]/,
});

const TOKEN = /\[[!^]?\]?(?:\[:[a-z]+:\]|\\[^]|[^\]\\]){0,500}\]|\\[^]|[^]/g;
const MEMBER = /\[:([a-z]+):\]|\\?([^])(?:-\\?([^]))?/g;

export const escapeGlob = (text: string): string => text.replace(/[\\*?[\]!^-]/g, '\\$&');
export const unescapeGlob = (pattern: string): string => pattern.replace(/\\([^])/g, '$1');

const isBracket = (token: string) => token.startsWith('[') && !/^\[[!^]?\]?$/.test(token);

export const hasWildcards = (pattern: string): boolean =>
  /[*?[]/.test(pattern) &&
  (pattern.match(TOKEN) ?? []).some((token) => token === '*' || token === '?' || isBracket(token));

function bracketToken(source: string): Token {
  const isNegated = /^\[[!^]/.test(source);
  const members = [...source.slice(isNegated ? 2 : 1, -1).matchAll(MEMBER)];
  return (character) =>
    members.some(([, name, first = '', last = first]) =>
      name === undefined ? character >= first && character <= last : CLASSES[name]?.test(character),
    ) !== isNegated;
}

export function compileGlob(source: string): Pattern {
  return (source.match(TOKEN) ?? []).flatMap((token): Token[] => {
    if (token === '*') return [ANY_TEXT];
    if (token === '?') return [() => true];
    if (isBracket(token)) return [bracketToken(token)];
    const literal = token.startsWith('[') ? token : token.slice(-1);
    return Array.from(literal, (expected) => (character: string) => character === expected);
  });
}

/** Adds a position in the pattern, and those that follow it across `*`. Positions arrive in ascending order. */
function addState(states: number[], pattern: Pattern, from: number): void {
  if (from <= (states.at(-1) ?? -1)) return;
  states.push(from);
  for (let state = from; pattern[state] === ANY_TEXT; state += 1) states.push(state + 1);
}

/** The lengths of all matches that start at `from`, shortest first. With `direction` -1 they end there. */
export function matchLengths(
  machine: Machine,
  source: Pattern,
  text: string,
  from: number,
  direction = 1,
): number[] {
  const pattern = direction > 0 ? source : source.toReversed();
  const available = direction > 0 ? text.length - from : from;
  const lengths: number[] = [];
  let states: number[] = [];
  let work = 0;
  addState(states, pattern, 0);
  for (let length = 0; states.length > 0; length += 1) {
    if (states.at(-1) === pattern.length) lengths.push(length);
    if (length === available) break;
    const character = text[direction > 0 ? from + length : from - length - 1] as string;
    const next: number[] = [];
    for (const state of states) {
      const token = pattern[state];
      if (token === ANY_TEXT) addState(next, pattern, state);
      else if (token?.(character)) addState(next, pattern, state + 1);
    }
    work += states.length;
    if (work > 4096) {
      countBytes(machine, work);
      work = 0;
    }
    states = next;
  }
  countBytes(machine, work);
  return lengths;
}

export const matchesGlob = (machine: Machine, pattern: Pattern, text: string): boolean =>
  matchLengths(machine, pattern, text, 0).at(-1) === text.length;
