/** Exact text widths from the font's metrics. Text must be drawn without kerning and ligatures to match. */
import metrics from './font-metrics.json' with { type: 'json' };

export interface Font {
  readonly size: number;
  readonly isBold?: boolean;
  readonly isMono?: boolean;
}

export const MONO_ADVANCE_IN_EM = 0.6;
export const LINE_HEIGHT_IN_EM = 1.25;
const EMOJI = /\p{Extended_Pictographic}/u;

const byCharacter = (advances: readonly number[]): ReadonlyMap<string, number | undefined> =>
  new Map(Array.from(metrics.characters, (character, i) => [character, advances[i]]));

const REGULAR = byCharacter(metrics.regular);
const BOLD = byCharacter(metrics.bold);

function advanceInEm(character: string, { isBold, isMono }: Font): number {
  const advance = (isBold ? BOLD : REGULAR).get(character === '\u00a0' ? ' ' : character);
  // Other characters come from the user's fonts. A Chinese one is exactly one em wide.
  if (advance === undefined) return EMOJI.test(character) ? 1.4 : 1;
  return isMono ? MONO_ADVANCE_IN_EM : advance / 1000;
}

export function measureText(text: string, font: Font): number {
  let widthInEm = 0;
  for (const character of text) widthInEm += advanceInEm(character, font);
  return widthInEm * font.size;
}

/** One line, which loses its end if it is too wide. */
export function clipText(text: string, font: Font, width: number): string {
  if (measureText(text, font) <= width) return text;
  const characters = Array.from(text).slice(0, Math.max(0, Math.ceil((width * 4) / font.size)));
  while (characters.length > 0 && measureText(`${characters.join('')}…`, font) > width) characters.pop();
  return `${characters.join('')}…`;
}

/** Removes the middle, because names differ at their end. */
export function elide(text: string, lengthMax: number): string {
  const characters = Array.from(text.replaceAll(/\s+/g, ' '));
  if (characters.length <= lengthMax) return characters.join('');
  const tail = Math.ceil((lengthMax - 1) / 2);
  return [...characters.slice(0, lengthMax - 1 - tail), '…', ...characters.slice(-tail)].join('');
}

/** Breaks at spaces, between Chinese characters, and inside very long words. */
export function wrapText(text: string, font: Font, width: number, linesMax: number): readonly string[] {
  const lines = [''];
  for (const word of text
    .replaceAll(/\s+/g, ' ')
    .match(/\p{sc=Han}[，。、：；？！）]? ?|[^ \p{sc=Han}]{1,24} ?/gu) ?? []) {
    const line = lines.pop() ?? '';
    if (line === '' || measureText(`${line}${word}…`, font) <= width) lines.push(line + word);
    else if (lines.length + 1 === linesMax) return [...lines, `${line.trimEnd()}…`];
    else lines.push(line.trimEnd(), word);
  }
  return lines;
}
