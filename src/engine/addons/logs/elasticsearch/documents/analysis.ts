/** The standard analyzer: words by the rules of Unicode, in small letters. */
import { escapePattern } from '../../../../../base/pattern/dialects.ts';
import { type Pattern, tryPattern } from '../../../../../base/pattern/pattern.ts';

const IDEOGRAPH = '\\p{Script=Han}|\\p{Script=Hiragana}';
/** Letters and figures, with the points, colons and apostrophes that stand between them; an ideograph is a word by itself. */
const WORD = new RegExp(
  `${IDEOGRAPH}|(?:(?!${IDEOGRAPH})[\\p{L}\\p{N}\\p{M}_]|(?<=\\p{L})[.'’:](?=\\p{L})|(?<=\\p{N})[.,'’](?=\\p{N}))+`,
  'gu',
);

export function tokensOf(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .match(WORD)
      ?.filter((word) => /[^_]/.test(word)) ?? []
  );
}

/** Whether the words of a phrase stand one behind the other in a text. */
export function hasPhrase(words: readonly string[], phrase: readonly string[]): boolean {
  const last = words.length - phrase.length;
  for (let from = 0; from <= last; from += 1)
    if (phrase.every((word, i) => words[from + i] === word)) return true;
  return false;
}

/** A wildcard pattern: `*` matches any characters and `?` one, unless a backslash escapes them. */
export function patternOf(wildcard: string): Pick<Pattern, 'test'> {
  const source = wildcard.replace(/\\(.)|[*?]|[^*?\\]+|\\$/gs, (part: string, escaped?: string) => {
    if (part === '*') return '.*';
    return part === '?' ? '.' : escapePattern(escaped ?? part);
  });
  return tryPattern(`^${source}$`, 's') ?? { test: () => false };
}
