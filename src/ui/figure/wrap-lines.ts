/** Breaks text into lines. Unlike a label in a picture, it keeps a path or an image name whole if it can. */
import { clipText, type Font, measureText } from '../diagram/measure-text.ts';
import { wrapText } from '../storage/export/wrap.ts';
import { plainText } from './plain-text.ts';

/** No line holds more, so the rest of a huge text need not be measured. */
const LINE_LENGTH_MAX = 400;

function pieces(line: string, font: Font, width: number): readonly string[] {
  const all = [''];
  for (const character of line) {
    const last = all.pop() ?? '';
    all.push(...(measureText(last + character, font) > width ? [last, character] : [last + character]));
  }
  return all;
}

/** What does not fit in `linesMax` lines becomes an ellipsis. */
export function wrapLines(text: string, font: Font, width: number, linesMax: number): readonly string[] {
  const plain = plainText(text.slice(0, LINE_LENGTH_MAX * linesMax)).replaceAll(/ +/g, ' ');
  const lines = wrapText(plain, width, (one) => measureText(one, font)).flatMap((line) =>
    pieces(line, font, width),
  );
  if (lines.length <= linesMax) return lines;
  return [...lines.slice(0, linesMax - 1), clipText(`${lines[linesMax - 1]} …`, font, width)];
}
