/** Regular expressions as nginx takes them (PCRE), made into those that are here. */

const REMEMBERED_MAX = 4096;
const compiled = new Map<string, RegExp | null>();

/** What is written otherwise: `(?<name>…)`, no possessive quantifiers and atomic groups, no `\A` and `\z`. Whether letters' case counts is said by the caller. */
const TRANSLATIONS: readonly (readonly [RegExp, string])[] = [
  [/^\(\?i\)/, ''],
  [/\(\?P</g, '(?<'],
  [/\(\?>/g, '(?:'],
  [/([*+?}])\+/g, '$1'],
  [/\\A/g, '^'],
  [/\\[zZ]/g, '$'],
];

function make(pattern: string, flags: string): RegExp | null {
  const text = TRANSLATIONS.reduce((now, [from, to]) => now.replace(from, to), pattern);
  try {
    return new RegExp(text, flags);
  } catch {
    return null;
  }
}

/** Null when it is no regular expression. The same one is made once: it has no state of its own. */
export function patternOf(pattern: string, ignoresCase: boolean): RegExp | null {
  const key = (ignoresCase ? 'i' : '=') + pattern;
  const known = compiled.get(key);
  if (known !== undefined) return known;
  if (compiled.size >= REMEMBERED_MAX) compiled.clear();
  const fresh = make(pattern, ignoresCase ? 'i' : '');
  compiled.set(key, fresh);
  return fresh;
}
