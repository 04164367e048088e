/** The client's panel, with the command and the output that the user got. */
import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
  text,
} from '../../diagram/box.ts';
import type { TextStyle } from '../../diagram/frame.ts';
import { clipText, LINE_HEIGHT_IN_EM, measureText, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import { panel, standsFor, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { foldLines } from './fold.ts';
import { fitColumns, isHeader, type OutputLine, wrapCode } from './output.ts';

const LINE_GAP = 3;
const LINE_PADDING = [2, 6] as const;
const ERROR_LINES_MAX = 6;
const WRAPPED_LINES_MAX = 3;
/** A long cell, such as a message, may wrap onto this many. */
export const ROW_LINES_MAX = 4;
const CUT_SIZE = 13;

export const OUTPUT_ID = 'output';
export const lineId = (key: string): string => `line:${key}`;

export interface Terminal {
  /** The program, such as kubectl. */
  readonly name: string;
  /** The line as it was typed. */
  readonly command: string;
  readonly lines: readonly OutputLine[];
  /** In place of output that the user did not get. */
  readonly note?: string;
  /** The rest of a pipeline, which the output has passed. */
  readonly filter?: string;
  readonly t: Translate;
}

export interface TerminalRoom {
  readonly width: number;
  /** The most that it may take. */
  readonly height: number;
  /** When the output appears. */
  readonly cue?: number;
  /** The font size of the output. */
  readonly size?: number;
  /** Including the line that counts the others. */
  readonly linesMax?: number;
  /** Highlighted lines get this height and gap, to run level with their records. */
  readonly rowHeight?: number;
  readonly rowGap?: number;
}

export const clientPanel = (
  name: string,
  scale: Scale,
  options: BoxOptions,
  ...content: readonly Child[]
): Box =>
  panel(
    { id: 'client', target: standsFor('kubectl'), ...options },
    scale,
    titleRow('client', name, scale),
    ...content,
  );

const outputSizeOf = ({ subject, label }: Scale): number => Math.round((subject + label) / 2);

export function commandBox(
  { name, command }: Pick<Terminal, 'name' | 'command'>,
  { label }: Scale,
  width: number,
  linesMax = 2,
): Box {
  const style = { size: label, colour: 'var(--t2)', isMono: true, isBold: true };
  const typed = `$ ${command.startsWith(`${name} `) && /^(?:kubectl|helm)$/.test(name) ? command.slice(name.length + 1) : command}`;
  return column(
    {},
    ...wrapCode(
      typed.replace(/(<<.*)\n[^]*/, '$1').replaceAll(/\s*[\n\t]\s*/g, ' '),
      style,
      width,
      linesMax,
    ).map((line) => text(clipText(line, style, width + 0.02), style)),
  );
}

/** Spaces that do not break keep their width in SVG. The font's metrics know only the usual ones. */
const spaced = (content: string, style: TextStyle): Child =>
  content !== '' && {
    ...text(content.replaceAll(/^ | $| (?= )|(?<= ) /g, '\u00a0'), style),
    width: measureText(content, style),
  };

/** A stamp takes the room of one space on either side. */
function cellsBox(content: string, { isRow, stamp }: OutputLine, style: TextStyle): Box {
  const end = isRow ? `${content} `.indexOf(' ') : 0;
  const [rest, usual] = [content.slice(end), isRow ? { ...style, colour: INK, isBold: false } : style];
  const at = stamp ? `${rest} `.indexOf(` ${stamp.text} `) : -1;
  const name = spaced(content.slice(0, end), style);
  if (!stamp || at < 0) return row({}, name, spaced(rest, usual));
  const tone = TONES[stamp.tone];
  const [paint, colour] =
    stamp.tone === 'plain'
      ? [surface('var(--now)'), 'var(--nowink)']
      : [surface(tint(tone, 0.25), { stroke: tone, strokeWidth: 1.5 }), INK];
  return row(
    {},
    name,
    spaced(rest.slice(0, at), usual),
    row({ padding: [0, style.size * 0.3], paint }, text(stamp.text, { ...style, colour, isBold: true })),
    spaced(rest.slice(at + stamp.text.length + 1), usual),
  );
}

/** Its note, or else the count of the lines that are left out after it. They get the room that is free. */
function endOf({ cut, note }: OutputLine, size: number, free: number): readonly Child[] {
  const own = note === undefined ? [] : [word(note, size, 'var(--t2)')];
  const marks = cut === undefined ? [] : [cut, '…'].map((mark) => word(mark, CUT_SIZE, 'var(--t2)'));
  const remark = [...own, ...marks].find(({ width }) => width < free - size / 2);
  return remark ? [SPACER, remark] : [];
}

function styleOf(line: OutputLine, colour: string | undefined, size: number): TextStyle {
  const isMarked = colour !== undefined && (!line.isFaint || line.isRow === true);
  const usual = line.isHeading || isHeader({ text: line.text.trim() }) ? 'var(--t2)' : INK;
  return { size, isMono: true, isBold: isMarked, colour: isMarked ? inkOf(colour) : usual };
}

function lineBox(line: OutputLine, size: number, { width, rowHeight = 0 }: TerminalRoom, wrap: number): Box {
  const colour = line.isError ? TONES.bad : line.colour;
  const style = styleOf(line, colour, size);
  const room = width - 2 * LINE_PADDING[1] + 0.02;
  const depth = line.isError ? Math.max(wrap, ERROR_LINES_MAX) : line.isWrapped ? wrap : 1;
  const parts = line.text
    .split('\n')
    .flatMap((part) => {
      const indent = /^ {0,20}/.exec(part)?.[0] ?? '';
      const isLong = measureText(part, style) > room;
      // The value of a field continues with a hanging indent.
      const hanging = isLong && !line.isError && /^[ -]*[\w ]+: /.test(part) ? `${indent}  ` : indent;
      const free = room - 0.02 - measureText(hanging, style);
      return wrapCode(part.slice(indent.length), style, free, depth).map(
        (one, i) => (i > 0 ? hanging : indent) + one,
      );
    })
    .map((part) => cellsBox(clipText(part, style, room), line, style));
  return column(
    {
      padding: LINE_PADDING,
      justify: 'centre',
      ...(line.key && { id: lineId(line.key) }),
      ...(colour && {
        height: rowHeight,
        paint: surface(tint(colour, line.isFaint ? 0.09 : 0.16), { radius: 5 }),
      }),
    },
    ...parts.map((part) =>
      part === parts.at(-1) ? row({}, part, ...endOf(line, size, room - part.width)) : part,
    ),
  );
}

/** How many lines of output fit into this height. */
const lineCountOf = (height: number, size: number): number =>
  Math.max(2, Math.floor((height + LINE_GAP) / (size * LINE_HEIGHT_IN_EM + 2 * LINE_PADDING[0] + LINE_GAP)));

/** The width of output with this many letters in a line. */
export const outputWidthOf = (letters: number, size: number): number =>
  letters * size * MONO_ADVANCE_IN_EM + 2 * LINE_PADDING[1] + 1;

export const outputLettersOf = (width: number, size: number): number =>
  Math.floor((width - 2 * LINE_PADDING[1]) / size / MONO_ADVANCE_IN_EM);

/** Output that would lose lines or their ends gets a smaller font. */
function sizeOf(lines: readonly OutputLine[], scale: Scale, { width, height }: TerminalRoom): number {
  const size = outputSizeOf(scale);
  const isWhole =
    lines.length <= lineCountOf(height, size) &&
    lines.every((line) => line.isError || outputWidthOf(line.text.length, size) <= width);
  return isWhole ? size : scale.label;
}

/** How many lines are left out before each shown one, and after the last. A table counts them all at its end. */
function gapsOf(lines: readonly OutputLine[], shown: readonly OutputLine[]): readonly number[] {
  if (shown.some((line) => line.isRow || isHeader(line)))
    return [...shown.map(() => 0), lines.length - shown.length];
  const places = [...shown.map((line) => lines.indexOf(line)), lines.length];
  return places.map((place, i) => place - (places[i - 1] ?? -1) - 1);
}

/** Lines that do not fit are counted where they are left out. The longest gap gets a line of its own. */
export function outputBox(
  { lines, note, t }: Pick<Terminal, 'lines' | 'note' | 't'>,
  scale: Scale,
  room: TerminalRoom,
): Box {
  const {
    width,
    height,
    cue = 0.8,
    size = sizeOf(lines, scale, room),
    linesMax = lines.length,
    rowHeight,
  } = room;
  const letters = outputLettersOf(width, size);
  const remark = (content: string, colour: string) =>
    row({ padding: LINE_PADDING }, clipped(content, scale.label, width - 2 * LINE_PADDING[1], colour));
  const least = Math.max(
    1,
    Math.floor(((rowHeight ?? 0) - 2 * LINE_PADDING[0] + 0.1) / size / LINE_HEIGHT_IN_EM),
  );
  const boxOf = (count: number, depth: number, wrap: number) => {
    const shown = foldLines(lines, count);
    const gaps = gapsOf(lines, shown);
    const more = Math.max(...gaps);
    const at = gaps.lastIndexOf(more);
    const boxes: readonly Child[] = fitColumns(lines, letters, shown, depth).map((line, i) => {
      const n = i + 1 === at ? 0 : (gaps[i + 1] ?? 0);
      return lineBox(n > 0 ? { ...line, cut: t('replay.read.cut', { n }) } : line, size, room, wrap);
    });
    return column(
      { id: OUTPUT_ID, gap: room.rowGap ?? LINE_GAP, cue, width },
      ...boxes.toSpliced(at, 0, more > 0 && remark(t('replay.moreLines', { n: more }), 'var(--t2)')),
      lines.length === 0 && remark(note ?? t('replay.noOutput'), QUIET),
    );
  };
  const most = Math.min(lineCountOf(height, size), Math.max(2, linesMax));
  const isWhole = rowHeight === undefined && lines.length <= most;
  // Wrapped lines take the room that the others leave.
  const spare = lines.some(({ isWrapped }) => isWrapped) ? Math.min(20, lineCountOf(height, size)) : 0;
  const wraps = Array.from({ length: spare - WRAPPED_LINES_MAX }, (_, i) => spare - i);
  const forms = [
    ...(isWhole ? wraps : []).map((wrap) => [most, ROW_LINES_MAX, wrap] as const),
    ...(isWhole ? [ROW_LINES_MAX, 3, 2] : []).map((depth) => [most, depth, WRAPPED_LINES_MAX] as const),
    ...Array.from({ length: most - 1 }, (_, i) => [most - i, least, WRAPPED_LINES_MAX] as const),
  ];
  return firstFitting(forms, { height }, ([count, depth, wrap]) => boxOf(count, depth, wrap));
}

function filterBox({ filter, t }: Terminal, { label, gap }: Scale, width: number): Child {
  const [font, room] = [{ size: label, isMono: true, isBold: true }, width - 2 * gap];
  return (
    filter !== undefined &&
    column(
      { id: 'pipeline', padding: [3, gap], paint: surface(GROUND, { stroke: INK, strokeWidth: 2 }) },
      row(
        { gap: 5 },
        icon('filter', label, INK),
        clipped(t('replay.read.local'), label, room - 22, 'var(--t2)'),
      ),
      ...wrapCode(`| ${filter}`, font, room, 3).map((line) => code(clipText(line, font, room + 0.02), label)),
    )
  );
}

export function terminalPanel(
  terminal: Terminal,
  { scale, area, isNarrow }: Sketch,
  room: TerminalRoom,
  ...more: readonly Child[]
): Box {
  const width = room.width - 2 * scale.padding;
  const command = commandBox(terminal, scale, width, area.width < 900 ? 2 : 5);
  const filter = !isNarrow && filterBox(terminal, scale, width);
  const used = clientPanel(terminal.name, scale, {}, command, filter, ...more).height + scale.gap;
  return clientPanel(
    terminal.name,
    scale,
    { width: room.width },
    command,
    filter,
    outputBox(terminal, scale, { ...room, width, height: room.height - used }),
    ...more,
  );
}
