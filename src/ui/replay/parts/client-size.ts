/** Chooses the font of a command's output, and the width of its panel. */
import { LINE_HEIGHT_IN_EM } from '../../diagram/measure-text.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { fitColumns, isHeader, lettersOf, type OutputLine } from './output.ts';
import { outputLettersOf, outputWidthOf, ROW_LINES_MAX } from './terminal.ts';

/** The folded components below kube-apiserver need this much. */
const SERVER_WIDTH_MIN = 360;
const LETTERS_MIN = 36;
const LARGE_LINES_MAX = 10;
/** Up to this many lines, a table wraps instead of losing columns. */
const TIERED_LINES_MAX = 7;
const [ROW_HEIGHT_MAX, TABLE_HEIGHT_MAX] = [62, 300];

interface Form {
  readonly size: number;
  readonly letters: number;
  /** The lines that a row takes. */
  readonly depth: number;
}

/** Undefined if the table would lose anything, or be too tall. */
function tieredForm(lines: readonly OutputLine[], size: number, width: number): Form | undefined {
  const fitted = fitColumns(lines, outputLettersOf(width, size), lines, ROW_LINES_MAX);
  const rows = fitted.map(({ text }) => text.split('\n'));
  const [texts, depth] = [rows.flat(), Math.max(...rows.map(({ length }) => length))];
  const pitch = size * LINE_HEIGHT_IN_EM;
  const fits =
    texts.every((text) => !text.includes('…')) &&
    (depth * pitch <= ROW_HEIGHT_MAX || lines.length === 2) &&
    texts.length * pitch + rows.length * 7 <= TABLE_HEIGHT_MAX;
  const letters = Math.min(outputLettersOf(width, size), Math.max(...texts.map(({ length }) => length)) + 1);
  return fits ? { size, letters, depth } : undefined;
}

/** From the best to the worst. A table keeps one line for each row, unless that makes a few rows small. */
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
    ...(lines.length <= TIERED_LINES_MAX
      ? sizes.flatMap((size) => tieredForm(lines, size, width) ?? [])
      : []),
    ...(lines.length > TIERED_LINES_MAX + 1 ? [plain(label, lettersOf(lines))] : []),
    { size: label, letters: outputLettersOf(width, label), depth: 2 },
  ];
}

/** The largest font in which the output fits. `free` is shared with kube-apiserver. */
export function clientSizeOf(
  lines: readonly OutputLine[],
  sketch: Sketch,
  free: number,
  serverMin = SERVER_WIDTH_MIN,
): Omit<Form, 'letters'> & { readonly width: number } {
  const { scale, area, isNarrow } = sketch;
  const isRoomy = area.width >= 1000;
  const max = isNarrow ? area.width : isRoomy ? free - serverMin : free * 0.52;
  const widthOf = ({ size, letters }: Form) =>
    outputWidthOf(Math.max(LETTERS_MIN, letters), size) + 2 * scale.padding;
  const brief: Form = { size: scale.label, letters: lettersOf(lines), depth: 1 };
  const forms = isRoomy ? formsOf(lines, sketch, max - 2 * scale.padding - 1) : [brief];
  const form = forms.find((one) => widthOf(one) <= max) ?? {
    ...brief,
    size: isRoomy ? scale.label : Math.max(13, scale.label - 2),
  };
  return { size: form.size, depth: form.depth, width: isNarrow ? max : Math.min(max, widthOf(form)) };
}
