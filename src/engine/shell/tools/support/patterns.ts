/** Regular expressions whose work counts against the shell's step budget. */
import { compilePattern, type Match, type Pattern } from '../../../../base/pattern/pattern.ts';
import { fromFnmatch, fromPosix, type PosixSyntax } from '../../../../base/pattern/posix.ts';
import { type Invocation, ToolError } from './invocation.ts';

/** Compiles a pattern that is already in the syntax of `compilePattern`. `typed` is for the error message. */
export function compileOrFail(call: Invocation, source: string, flags: string, typed = source): Pattern {
  call.spendBytes(4 * source.length);
  const compiled = compilePattern(source, flags);
  if (!('error' in compiled)) return compiled;
  throw new ToolError(
    call.wording(`Invalid regular expression: ${compiled.error}`, `bad regex '${typed}': ${compiled.error}`),
  );
}

/** Without groups or alternatives, the greedy match is the longest one, and it is cheaper to find. */
export const posixFlags = (translated: string): string => (/[|)]/.test(translated) ? 'l' : '');

export function compilePosix(call: Invocation, typed: string, syntax: PosixSyntax, flags = ''): Pattern {
  call.spend(typed.length);
  const source = fromPosix(typed, syntax);
  return compileOrFail(call, source, `${flags}${flags.includes('m') ? '' : 's'}${posixFlags(source)}`, typed);
}

export const search = (call: Invocation, pattern: Pattern, text: string, count?: number): readonly Match[] =>
  pattern.findAll(text, count, (steps) => call.spendBytes(steps >> 1));

export const isMatch = (call: Invocation, pattern: Pattern, text: string): boolean =>
  search(call, pattern, text, 1).length > 0;

/** The matches that a global substitution replaces: an empty match right after another one does not count. */
export const searchToReplace = (call: Invocation, pattern: Pattern, text: string): readonly Match[] =>
  search(call, pattern, text).filter(({ start, end }, i, all) => end > start || all[i - 1]?.end !== start);

export const matchesWildcard = (call: Invocation, glob: string, text: string, flags = ''): boolean =>
  isMatch(call, compileOrFail(call, fromFnmatch(glob), flags, glob), text);
