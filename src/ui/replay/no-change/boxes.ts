/** What the pictures show inside their panels: a document, an error message and a record. */
import type { Cited } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER, text } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import {
  clipText,
  elide,
  LINE_HEIGHT_IN_EM,
  MONO_ADVANCE_IN_EM,
  measureText,
} from '../../diagram/measure-text.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import {
  clipped,
  failureMark,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { cueOf } from '../../shapes/sketch.ts';
import { type RecordLook, recordName, recordShape } from '../../shapes/things/record.ts';
import { type DocumentLine, excerptOf } from './document.ts';
import { withIndentUpTo } from './outline.ts';

export const MARKED_ID = 'marked';
/** When the second of two trails arrives. */
export const ANSWERED_AT = cueOf({ index: 1, count: 2 });

export const textSizeOf = ({ subject, label }: Scale): number => Math.round((subject + label) / 2);

export const lettersIn = (width: number, size: number): number =>
  Math.max(4, Math.floor(width / size / MONO_ADVANCE_IN_EM));

/** One line of code, which loses its end if it is too wide. */
export function codeLine(content: string, size: number, width: number, colour = INK, isBold = false): Box {
  const style = { size, colour, isBold, isMono: true };
  return text(clipText(content, style, width), style);
}

/** A file, or another part of the client, under its name. */
export const sheetBox = (
  symbol: IconName,
  title: string,
  scale: Scale,
  width: number,
  ...content: readonly Child[]
): Box =>
  column(
    { gap: 2, padding: scale.gap, width, paint: surface(tint(QUIET, 0.07), { stroke: LINE, radius: 8 }) },
    row(
      { gap: 5 },
      icon(symbol, scale.label, 'var(--t2)'),
      clipped(title, scale.label, width - 2 * scale.gap - scale.label - 5, 'var(--t2)', true),
    ),
    ...content,
  );

/** A sheet whose content gets the room that is left. */
export function filledSheet(
  symbol: IconName,
  title: string,
  scale: Scale,
  { width, height }: Size,
  content: (width: number, height: number) => Box,
): Box {
  const inner = content(
    width - 2 * scale.gap - 4,
    height - sheetBox(symbol, title, scale, width).height - 2 * scale.gap - 2,
  );
  return sheetBox(symbol, title, scale, width, column({ padding: [scale.gap, 2] }, inner));
}

function documentLine(line: DocumentLine, isFirstMark: boolean, size: number, width: number): Box {
  const { indent, isItem, isMarked, isChanged, note = '' } = line;
  const margin = Math.min(width / 2, (indent - (isItem ? 2 : 0)) * size * MONO_ADVANCE_IN_EM);
  const room = width - margin - 8 - (isFirstMark ? size : 0);
  const content = codeLine(`${isItem ? '- ' : ''}${line.text}`, size, room, INK, isMarked);
  const remark = word(note, Math.max(13, size - 3), 'var(--t2)');
  const colour = isMarked ? TONES.bad : 'var(--w-http)';
  const outline = isFirstMark && { stroke: colour, strokeWidth: 1.5, isDashed: line.value === undefined };
  const paint = surface(tint(colour, 0.16), { radius: 4, ...outline });
  return row(
    {
      ...(isFirstMark && { id: MARKED_ID }),
      ...((isMarked || isChanged) && { cue: ANSWERED_AT, paint }),
      padding: [0, 4],
    },
    row({ width: margin }),
    { ...content, cue: MOVED_AT },
    SPACER,
    note !== '' && content.width + remark.width + 16 < room && row({ padding: [0, 4] }, remark),
    isFirstMark && failureMark(size - 2),
  );
}

/** As many lines as fit into `height`, but at least three. */
export function documentBox(
  title: string,
  lines: readonly DocumentLine[],
  scale: Scale,
  width: number,
  height: number,
): Box {
  const size = textSizeOf(scale);
  const room = height - sheetBox('file', title, scale, width).height;
  const excerpt = excerptOf(lines, Math.max(3, Math.floor(room / (size * LINE_HEIGHT_IN_EM + 2))));
  const shown = withIndentUpTo(excerpt, lettersIn(width / 3, size));
  const first = shown.find(({ isMarked }) => isMarked);
  return sheetBox(
    'file',
    title,
    scale,
    width,
    ...shown.map((line) => documentLine(line, line === first, size, width - 2 * scale.gap)),
  );
}

/** A request's attributes, each with its name. */
export const attributesBox = (
  title: string,
  lines: readonly DocumentLine[],
  scale: Scale,
  width: number,
): Box =>
  sheetBox(
    'packet',
    title,
    scale,
    width,
    ...lines.map(({ path, value, isMarked }) =>
      column(
        {
          grow: 1,
          justify: 'centre',
          padding: [1, scale.gap * 2],
          paint: isMarked ? surface(tint(TONES.bad, 0.16), { stroke: TONES.bad }) : surface(GROUND),
          ...(isMarked && { id: MARKED_ID }),
        },
        fieldBox(path, String(value), scale, width - 6 * scale.gap),
      ),
    ),
  );

/** An error as the terminal printed it. */
export interface Message {
  /** The words before the reason. */
  readonly lead: string;
  readonly reason: string;
  readonly colour?: string;
}

/** Breaks at spaces, and inside a word that is longer than a line after punctuation. */
function wrapCode(content: string, size: number, width: number): readonly string[] {
  const letters = lettersIn(width, size);
  const pieces = (content.match(/\S+\s*/g) ?? [])
    .flatMap((one) => (one.trimEnd().length > letters ? one.split(/(?<=[./,:@])/) : one))
    .flatMap((one) =>
      Array.from({ length: Math.ceil(one.trimEnd().length / letters) }, (_, i) =>
        one.slice(i * letters, (i + 1) * letters < one.trimEnd().length ? (i + 1) * letters : undefined),
      ),
    );
  const lines: string[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    const fits = last !== undefined && measureText((last + piece).trimEnd(), { size, isMono: true }) <= width;
    lines.push(fits ? lines.pop() + piece : piece);
  }
  return lines.map((line) => line.trimEnd());
}

/** A long text loses its middle, because the reason is often at its end. */
function wrappedCode(content: string, size: number, width: number, linesMax: number): readonly string[] {
  let letters = lettersIn(width, size) * linesMax;
  const whole =
    content.length > letters ? undefined : content.split('\n').flatMap((line) => wrapCode(line, size, width));
  if (whole && whole.length <= linesMax) return whole;
  const wrap = () => wrapCode(elide(content, letters), size, width);
  while (letters > 12 && wrap().length > linesMax) letters -= 4;
  return wrap();
}

export function messageBox(
  { lead, reason, colour = TONES.bad }: Message,
  scale: Scale,
  width: number,
  height: number,
): Box {
  const [small, size, inner] = [Math.max(13, scale.label - 2), textSizeOf(scale), width - 4 * scale.gap];
  const leads = wrappedCode(lead, small, inner, height > scale.subject * 8 || reason === '' ? 3 : 1);
  const room = height - 2 * scale.gap - leads.length * small * LINE_HEIGHT_IN_EM;
  const reasons = wrappedCode(reason, size, inner, Math.max(3, Math.floor(room / size / LINE_HEIGHT_IN_EM)));
  return column(
    {
      id: 'message',
      cue: ANSWERED_AT,
      padding: [scale.gap, scale.gap * 2],
      justify: 'centre',
      paint: surface(tint(colour, 0.09), { radius: 8 }),
    },
    ...leads.map((line) => codeLine(line, small, inner, 'var(--t2)')),
    ...reasons.map((line) => codeLine(line, size, inner, inkOf(colour), true)),
  );
}

export interface NamedRecord extends RecordLook, Cited {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
}

/** A record's kind and name on one line, or on two if they are long. */
export function recordHeading(record: NamedRecord, scale: Scale, width: number): Box {
  const size = textSizeOf(scale);
  const kind = clipped(record.kind, scale.label, width - 10, 'var(--t2)');
  const name = recordName({ ...record, name: elide(record.name, lettersIn(width, size)) }, size);
  return kind.width + name.width + 16 <= width ? row({ gap: 6 }, kind, name) : column({}, kind, name);
}

export const recordBox = (
  record: NamedRecord,
  scale: Scale,
  width: number,
  ...content: readonly Child[]
): Box =>
  column(
    { ...recordShape(record.key, record), width, gap: 2, padding: [scale.gap, scale.gap * 1.5] },
    recordHeading(record, scale, width - scale.gap * 3),
    ...content,
  );

/** A field's name and value on one line, or on several if they are long. */
export function fieldBox(name: string, value: string, scale: Scale, width: number): Box {
  const size = textSizeOf(scale);
  const label = word(elide(name, lettersIn(width, scale.label)), scale.label, 'var(--t2)');
  const own = value.length > lettersIn(width, size) ? scale.label : size;
  const lines = wrappedCode(value, own, width, scale.subject < 20 ? 1 : 3);
  const shown = column({}, ...lines.map((line) => codeLine(line, own, width, INK, true)));
  return label.width + shown.width + 8 <= width ? row({}, label, SPACER, shown) : column({}, label, shown);
}
