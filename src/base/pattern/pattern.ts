/**
 * Regular expressions that users write for PCRE, Ruby or POSIX tools. JavaScript's own engine can take
 * exponential time on them, and re2js (go/regexp.ts) lacks their lookarounds and backreferences.
 */
import { Matcher, MatchLimitError } from './matcher.ts';
import { compileProgram, type Program } from './program.ts';
import { parsePattern, PatternSyntaxError } from './syntax.ts';

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The matched text, then each group. A group that took no part in the match is undefined. */
  readonly groups: readonly (string | undefined)[];
  /** The start and end of each group, in pairs; -1 for a group that took no part. */
  readonly offsets: readonly number[];
}

export interface Pattern {
  readonly groupNames: readonly string[];
  /** The first `count` matches, or all. Throws a MatchLimitError past the step limit. `onSteps` gets the cost. */
  readonly findAll: (text: string, count?: number, onSteps?: (steps: number) => void) => readonly Match[];
  /** The groups of the first match. A search that reaches the step limit finds nothing. */
  readonly find: (text: string) => Match['groups'] | undefined;
  readonly test: (text: string) => boolean;
  /** The first match that starts at `from` or later. Throws a MatchLimitError past the step limit. */
  readonly findFrom: (text: string, from: number) => Match | undefined;
}

function patternOf(program: Program, prefersLongest: boolean): Pattern {
  const { groupNames } = program;
  const matchOf = (text: string, slots: readonly number[]): Match => {
    const [start = 0, end = 0] = slots;
    const groups = groupNames.map((_, i) =>
      slots[2 * i] === -1 ? undefined : text.slice(slots[2 * i], slots[2 * i + 1]),
    );
    return { start, end, groups, offsets: slots };
  };
  const findFrom = (text: string, from: number) => {
    const slots = new Matcher(program, text, prefersLongest).search(from);
    return slots && matchOf(text, slots);
  };
  const findAll = (text: string, count = Number.POSITIVE_INFINITY, onSteps?: (steps: number) => void) => {
    const matcher = new Matcher(program, text, prefersLongest);
    const matches: Match[] = [];
    for (let from = 0; matches.length < count;) {
      const slots = matcher.search(from);
      if (slots === undefined) break;
      const match = matchOf(text, slots);
      matches.push(match);
      from = Math.max(match.end, match.start + 1);
    }
    onSteps?.(matcher.steps);
    return matches;
  };
  const find = (text: string) => {
    try {
      return findAll(text, 1)[0]?.groups;
    } catch (error) {
      if (error instanceof MatchLimitError) return undefined;
      throw error;
    }
  };
  return { groupNames, findAll, find, findFrom, test: (text) => find(text) !== undefined };
}

const CACHED_MAX = 1000;
const cache = new Map<string, Pattern | { readonly error: string }>();

/** `flags` are JavaScript's `i`, `m` and `s`, and `l` for POSIX's rule that the longest match wins. */
export function compilePattern(source: string, flags = ''): Pattern | { readonly error: string } {
  const key = `${flags}/${source}`;
  let compiled = cache.get(key);
  if (compiled !== undefined) return compiled;
  try {
    compiled = patternOf(compileProgram(parsePattern(source, flags)), flags.includes('l'));
  } catch (error) {
    if (!(error instanceof PatternSyntaxError)) throw error;
    compiled = { error: error.message };
  }
  if (cache.size >= CACHED_MAX) cache.clear();
  cache.set(key, compiled);
  return compiled;
}

/** For callers that need no error message: undefined if the pattern is invalid. */
export function tryPattern(source: string, flags = ''): Pattern | undefined {
  const compiled = compilePattern(source, flags);
  return 'error' in compiled ? undefined : compiled;
}

/** Replaces each match by a template in which `\0` to `\9` are its groups. Stops growing at `lengthMax`. */
export function replaceMatches(
  text: string,
  matches: readonly Match[],
  template: string,
  lengthMax: number,
): string {
  let [result, copiedUpTo] = ['', 0];
  const pieces = template.split(/\\(\d)/);
  for (const { start, end, groups } of matches) {
    result += text.slice(copiedUpTo, start);
    copiedUpTo = end;
    for (const [i, piece] of pieces.entries()) {
      if (result.length > lengthMax) return result;
      result += i % 2 === 0 ? piece : (groups[Number(piece)] ?? '');
    }
  }
  return result + text.slice(copiedUpTo);
}
