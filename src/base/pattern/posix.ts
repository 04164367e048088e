/** Translates POSIX regular expressions, with GNU's extensions, to the syntax of `compilePattern`. */
import { escapePattern } from './dialects.ts';

export interface PosixSyntax {
  readonly isExtended: boolean;
  /** `sed` reads `\n` and `\t` in a bracket expression, `awk` reads every escape there, and `grep` none. */
  readonly tool: 'grep' | 'sed' | 'awk';
}

/** An unclosed bracket takes the rest, which keeps the scan linear. The compiler then rejects it. */
const TOKEN = /\[\^?\]?(?:\[:[a-z]+:\]|[^\]])*\]?|\\x[\da-fA-F]{2}|\\[^]|[^]/g;
const TOKEN_WITH_ESCAPES = /\[\^?\]?(?:\[:[a-z]+:\]|\\[^]|[^\]\\])*\]?|\\x[\da-fA-F]{2}|\\[^]|[^]/g;
const OPERATORS = '(){}|+?';
const ANCHORS: ReadonlyMap<string, string> = new Map([
  ['\\<', '\\b(?=\\w)'],
  ['\\>', '\\b(?<=\\w)'],
  ['\\`', '\\A'],
  ["\\'", '\\z'],
  ['\\b', '\\b'],
  ['\\B', '\\B'],
]);

function bracket(token: string, { tool }: PosixSyntax): string {
  if (tool === 'awk') return token;
  return token.replace(tool === 'sed' ? /\\(?:[ntr\\]|x[\da-fA-F]{2})?/g : /\\/g, (escape) =>
    escape === '\\' ? '\\\\' : escape,
  );
}

function atom(token: string, syntax: PosixSyntax): string {
  if (token.startsWith('[')) return bracket(token, syntax);
  if (token === '.' || token === '\\') return token;
  if (!token.startsWith('\\')) return escapePattern(token);
  if (/^\\[1-9wWsS]/.test(token) || (syntax.tool !== 'grep' && /^\\(?:[ntrfv]|x..)/.test(token)))
    return token;
  return escapePattern(token.slice(1));
}

/** Rewrites a basic expression's tokens as an extended one's: the two escape operators the other way round. */
function extendedTokens(tokens: readonly string[]): readonly string[] {
  const swapped = tokens.map((token) => {
    if (token.length === 1) return OPERATORS.includes(token) ? `\\${token}` : token;
    return token.startsWith('\\') && OPERATORS.includes(token.slice(1)) ? token.slice(1) : token;
  });
  const opens = (i: number) => ['(', '|'].includes(swapped[i] ?? '(');
  return swapped.map((token, i) => {
    const isLiteral =
      (token === '^' && !opens(i - 1)) ||
      (token === '$' && ![')', '|'].includes(swapped[i + 1] ?? ')')) ||
      ('*+?'.includes(token) && (opens(i - 1) || (swapped[i - 1] === '^' && opens(i - 2))));
    return isLiteral ? `\\${token}` : token;
  });
}

/** The repetition that starts at a token, and how many tokens it takes. */
function repetitionAt(tokens: readonly string[], at: number): readonly [string, number] | undefined {
  const token = tokens[at] as string;
  if ('*+?'.includes(token)) return [token, 1];
  const interval = token === '{' ? /^\{(?:\d+,?\d*|,\d+)\}/.exec(tokens.slice(at, at + 16).join('')) : null;
  return interval === null ? undefined : [interval[0].replace('{,', '{0,'), interval[0].length];
}

function tokensOf(source: string, { isExtended, tool }: PosixSyntax): readonly string[] {
  const typed = source.match(tool === 'awk' ? TOKEN_WITH_ESCAPES : TOKEN) ?? [];
  return isExtended ? typed : extendedTokens(typed);
}

export function fromPosix(source: string, syntax: PosixSyntax): string {
  const tokens = tokensOf(source, syntax);
  const groupStarts: number[] = [];
  let out = '';
  /** Where the last item that can be repeated starts in `out`, or -1. */
  let itemStart = -1;
  let isRepeated = false;
  for (let at = 0; at < tokens.length; at += 1) {
    const token = tokens[at] as string;
    const repetition = repetitionAt(tokens, at);
    if (repetition !== undefined) {
      // `a*?` repeats a repetition here; it is not PCRE's lazy quantifier.
      if (itemStart >= 0 && isRepeated) out = `${out.slice(0, itemStart)}(?:${out.slice(itemStart)})`;
      if (itemStart >= 0) out += repetition[0];
      at += repetition[1] - 1;
    } else if ('(|^$'.includes(token) || ANCHORS.has(token)) {
      if (token === '(') groupStarts.push(out.length);
      itemStart = -1;
      out += ANCHORS.get(token) ?? token;
    } else if (token === ')' && (groupStarts.length > 0 || !syntax.isExtended)) {
      itemStart = groupStarts.pop() ?? -1;
      out += token;
    } else {
      itemStart = out.length;
      out += atom(token, syntax);
    }
    isRepeated = repetition !== undefined;
  }
  return out;
}

/** A pattern of fnmatch(3) in which `*` also matches a slash, as in `find -name` and `grep --include`. */
export function fromFnmatch(glob: string): string {
  const translated = glob.replace(/\[[!^]?\]?(?:\[:[a-z]+:\]|[^\]]){0,256}\]|\\[^]|[^]/g, (token) => {
    if (token === '*') return '[^\\0]*';
    if (token === '?') return '[^\\0]';
    return token.length > 2 ? token.replace(/^\[!/, '[^') : escapePattern(token.slice(-1));
  });
  return `^${translated}$`;
}
