/** Text widths without a browser, so that a layout is the same on the page and in tests. */

export const MONO_ADVANCE_IN_EM = 0.6;

const WIDE = /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/u;
const NARROW = /[ fijlrt.,:;'’!|()/-]/;
const BROAD = /[A-Zmw%+=]/;

function advanceInEm(character: string): number {
  if (WIDE.test(character)) return 1;
  if (NARROW.test(character)) return 0.36;
  return BROAD.test(character) ? 0.78 : 0.61;
}

/** Slightly more than the width in Inter Semibold. */
export const textWidth = (text: string, fontSize: number): number =>
  Array.from(text).reduce((sum, character) => sum + advanceInEm(character), 0) * fontSize;

export const monoWidth = (text: string, fontSize: number): number =>
  text.length * MONO_ADVANCE_IN_EM * fontSize;

/** Cuts the end off a text that is too wide. */
export function fitText(text: string, width: number, fontSize: number): string {
  if (textWidth(text, fontSize) <= width) return text;
  const characters = Array.from(text);
  while (characters.length > 1 && textWidth(`${characters.join('')}…`, fontSize) > width) characters.pop();
  return `${characters.join('')}…`;
}
