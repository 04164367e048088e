/** Chooses the font of a command's output, and the width of its panel. */
import type { Sketch } from '../../shapes/sketch.ts';
import { isHeader, lettersOf, type OutputLine } from './output.ts';
import { outputLettersOf, outputWidthOf } from './terminal.ts';

/** The folded components below kube-apiserver need this much. */
const SERVER_WIDTH_MIN = 360;
/** They give up this much, with shorter names, before a table of several rows loses a column. */
const SPARE_WIDTH = 60;
/** From this width on, short output gets a larger font. */
const SIZED_FROM = 950;
const LETTERS_MIN = 36;
const LARGE_LINES_MAX = 10;

interface Form {
  readonly size: number;
  readonly letters: number;
  /** The lines that a row takes. */
  readonly depth: number;
}

/** From the best to the worst. A table loses its routine columns before its cells wrap. */
function formsOf(lines: readonly OutputLine[], { scale: { subject, label } }: Sketch, width: number) {
  const noted = lines.map(({ text, note }) => (note ? text.length + note.length + 2 : 0));
  const whole = Math.max(lettersOf(lines, Number.POSITIVE_INFINITY), ...noted);
  const plain = (size: number, letters = whole): Form => ({ size, letters, depth: 1 });
  const sizes = [subject, (subject + label) / 2, label];
  if (!lines.some((line) => line.isRow || isHeader(line)))
    return sizes.slice(Number(lines.length > LARGE_LINES_MAX)).map((size) => plain(size));
  const level = lines.length > 2 ? [...sizes, Math.max(13, label - 1)] : sizes;
  return [
    ...level.map((size) => plain(size)),
    ...level.map((size) => plain(size, lettersOf(lines))),
    { size: label, letters: outputLettersOf(width, label), depth: 2 },
  ];
}

/** The largest font in which the output fits. `free` is shared with kube-apiserver. */
export function clientSizeOf(
  lines: readonly OutputLine[],
  sketch: Sketch,
  free: number,
  serverMin = SERVER_WIDTH_MIN,
): Omit<Form, 'letters'> & { readonly width: number; readonly isTight: boolean } {
  const { scale, area, isNarrow } = sketch;
  const isRoomy = area.width >= 1000;
  const widthOf = ({ size, letters }: Form) =>
    outputWidthOf(Math.max(LETTERS_MIN, letters), size) + 2 * scale.padding;
  const brief: Form = { size: scale.label, letters: lettersOf(lines), depth: 1 };
  const isWide = lines.filter(({ isRow }) => isRow).length > 1 && widthOf(brief) > free - serverMin;
  const max = isNarrow ? area.width : isRoomy ? free - serverMin + Number(isWide) * SPARE_WIDTH : free * 0.52;
  const all = area.width >= SIZED_FROM ? formsOf(lines, sketch, max - 2 * scale.padding - 1) : [brief];
  const forms = all.filter(({ depth }) => isRoomy || depth === 1);
  const form = forms.find((one) => widthOf(one) <= max) ?? {
    ...brief,
    size: isRoomy ? scale.label : Math.max(13, scale.label - 2),
  };
  const width = isNarrow ? max : Math.min(max, widthOf(form));
  return { size: form.size, depth: form.depth, width, isTight: free - width < SERVER_WIDTH_MIN - 0.01 };
}
