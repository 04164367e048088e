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

const WIDE = /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/u;
const THIN = /[ilj.,:;'|!()[\] ]/;

/** About how wide a text is in Inter or the like, in px: for drawings that are made where no font can be measured. Rather too wide than too narrow. */
export function estimateTextWidth(text: string, sizeInPx: number): number {
  let ems = 0;
  for (const sign of text)
    ems += WIDE.test(sign) ? 1 : THIN.test(sign) ? 0.32 : /[A-ZmwMW@]/.test(sign) ? 0.74 : 0.58;
  return ems * sizeInPx;
}
