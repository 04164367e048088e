/** Prose in a narrow box. */
import { type Box, column } from '../../diagram/box.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { clipped, INK } from '../../shapes/basics.ts';

/** A name such as CreateContainerConfigError, or a field's path, breaks between its parts only if no line holds it. */
function wrapWords(content: string, fits: (line: string) => boolean): readonly string[] {
  const words =
    content.replaceAll(/\s+/g, ' ').match(/\p{sc=Han}[，。、：；？！）]? ?|[^ \p{sc=Han}]+ ?/gu) ?? [];
  const lines = [''];
  for (const part of words.flatMap((one) => (fits(one) ? one : one.split(/(?<=[./:-])|(?=[A-Z][a-z])/)))) {
    const line = lines.pop() ?? '';
    lines.push(...(line === '' || fits(line + part) ? [line + part] : [line, part]));
  }
  return lines;
}

export function linesBox(
  content: string,
  width: number,
  { size, colour = INK, isBold = false }: Readonly<{ size: number; colour?: string; isBold?: boolean }>,
  { max = 2, align = 'centre' }: Readonly<{ max?: number; align?: 'start' | 'centre' }> = {},
): Box {
  const fits = (text: string) => measureText(text.trimEnd(), { size, isBold }) <= width;
  // Two clauses break at their comma, and a name and its role at their space, also in Chinese.
  const halves = content.split(content.includes(', ') ? /(?<=,) / : ' ');
  const isPair = halves.length === 2 && halves.every(fits);
  const all = isPair && !fits(content) ? halves : wrapWords(content, fits);
  const lines = all.length > max ? [...all.slice(0, max - 1), all.slice(max - 1).join('')] : all;
  return column({ align }, ...lines.map((line) => clipped(line.trimEnd(), size, width, colour, isBold)));
}
