/** Kubernetes generates suffixes without vowels and without 0, 1 and 3, so they rarely look like a word. */
const RANDOM = '[bcdfghjklmnpqrstvwxz2456789]';
const TEMPLATE_HASH = '[bcdf4-9]{6,10}';
const GENERATED = new RegExp(
  `^(.+?)-(?:(?:(?:${TEMPLATE_HASH}|\\d{8})-)?(${RANDOM}{5})|(${TEMPLATE_HASH}|\\d{8}))$`,
);
const ORDINAL = /^(.+)(-\d{1,4})$/;
const SUFFIX_LETTERS = { min: 2, max: 5 } as const;

const cut = (text: string, lettersMax: number): string =>
  text.length <= lettersMax ? text : `${text.slice(0, Math.max(1, lettersMax - 1))}…`;

/**
 * Shortens an object's name to at most `lettersMax` letters. The template hash goes first (`shop-…7fll5`), then
 * the random suffix (`coredns-…`), and only then the end of the part that a person chose. An ordinal stays.
 */
export function shortName(name: string, lettersMax: number): string {
  if (name.length <= lettersMax) return name;
  const [, stem, random, hash = ''] = GENERATED.exec(name) ?? [];
  if (stem !== undefined) {
    const room = Math.min(SUFFIX_LETTERS.max, lettersMax - stem.length - 2);
    if (room >= SUFFIX_LETTERS.min) return `${stem}-…${(random ?? hash).slice(-room)}`;
    return room >= 0 ? `${stem}-…` : cut(stem, lettersMax);
  }
  const [, set = name, ordinal = ''] = ORDINAL.exec(name) ?? [];
  return cut(set, lettersMax - ordinal.length) + ordinal;
}
