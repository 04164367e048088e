/** Views mark what they draw with `data-subject`, so that a lesson step can point at it. */

/** The value of `data-subject`. A wire, `a~b`, is listed in both directions. */
export const subjectAttribute = (...keys: readonly string[]): string =>
  keys.flatMap((key) => (key.includes('~') ? [key, key.split('~').toReversed().join('~')] : [key])).join(' ');

/** The CSS selector of the elements that draw a subject. */
export const subjectSelector = (key: string): string =>
  `[data-subject~="${key.replaceAll(/[^\w/.:~*-]/gu, (character) => `\\${character.codePointAt(0)?.toString(16)} `)}"]`;
