/** Pieces between which a line may end: after a space, and around Chinese characters, whose punctuation stays with them. */
const PIECES = /[\p{Script=Han}][\p{P}]*|\s+|[^\s\p{Script=Han}]+/gu;

/** Breaks a text into lines that are no wider than `width`; a single word that is wider stays whole. `widthOf` and `width` have the same unit. */
export function wrapText(text: string, width: number, widthOf: (text: string) => number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const [piece] of text.matchAll(PIECES)) {
    if (line !== '' && widthOf((line + piece).trimEnd()) > width) {
      lines.push(line.trimEnd());
      line = '';
    }
    if (line !== '' || piece.trim() !== '') line += piece;
  }
  if (line.trim() !== '') lines.push(line.trimEnd());
  return lines;
}
