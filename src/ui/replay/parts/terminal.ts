/** The client's panel, with the command and the output that the user got. */
import { type Box, type BoxOptions, type Child, column, row, text } from '../../diagram/box.ts';
import type { TextStyle } from '../../diagram/frame.ts';
import {
  clipText,
  LINE_HEIGHT_IN_EM,
  measureText,
  MONO_ADVANCE_IN_EM,
  wrapText,
} from '../../diagram/measure-text.ts';
import { panel, standsFor, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { clipped, INK, inkOf, QUIET, type Scale, surface, tint, TONES } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { fitColumns, foldLines, isHeader, type OutputLine } from './output.ts';

const LINE_GAP = 3;
const LINE_PADDING = [2, 6] as const;
const ERROR_LINES_MAX = 6;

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
): Box {
  const style = { size: label, colour: 'var(--t2)', isMono: true, isBold: true };
  const typed = `$ ${command.startsWith(`${name} `) && /^(?:kubectl|helm)$/.test(name) ? command.slice(name.length + 1) : command}`;
  return column(
    {},
    ...wrapText(typed, style, width, 2).map((line) => text(clipText(line.trimEnd(), style, width), style)),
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

function lineBox(line: OutputLine, size: number, { width, rowHeight = 0 }: TerminalRoom): Box {
  const colour = line.isError ? TONES.bad : line.colour;
  const style = {
    size,
    isMono: true,
    isBold: colour !== undefined,
    colour: colour ? inkOf(colour) : isHeader(line) ? 'var(--t2)' : INK,
  };
  const room = width - 2 * LINE_PADDING[1] + 0.01;
  const isWrapped =
    (line.isError === true || line.isWrapped === true) && measureText(line.text, style) > room;
  const parts = isWrapped
    ? wrapText(line.text, style, room, line.isError ? ERROR_LINES_MAX : 3)
    : [line.text];
  return column(
    {
      padding: LINE_PADDING,
      justify: 'centre',
      ...(line.key && { id: lineId(line.key) }),
      ...(colour && { height: rowHeight, paint: surface(tint(colour, 0.16), { radius: 5 }) }),
    },
    ...parts.map((part) => cellsBox(clipText(part.trimEnd(), style, room), line, style)),
  );
}

/** How many lines of output fit into this height. */
export const lineCountOf = (scale: Scale, height: number, size = outputSizeOf(scale)): number =>
  Math.max(2, Math.floor((height + LINE_GAP) / (size * LINE_HEIGHT_IN_EM + 2 * LINE_PADDING[0] + LINE_GAP)));

/** The width of output with this many letters in a line. */
export const outputWidthOf = (letters: number, size: number): number =>
  letters * size * MONO_ADVANCE_IN_EM + 2 * LINE_PADDING[1] + 1;

/** Lines that do not fit are counted. */
export function outputBox(
  { lines, note, t }: Pick<Terminal, 'lines' | 'note' | 't'>,
  scale: Scale,
  room: TerminalRoom,
): Box {
  const { width, height, cue = 0.8, size = outputSizeOf(scale), linesMax = lines.length } = room;
  const letters = Math.floor((width - 2 * LINE_PADDING[1]) / size / MONO_ADVANCE_IN_EM);
  const remark = (content: string, colour: string) =>
    row({ padding: LINE_PADDING }, clipped(content, scale.label, width - 2 * LINE_PADDING[1], colour));
  const boxOf = (count: number) => {
    const shown = fitColumns(lines, letters, foldLines(lines, count));
    const more = lines.length - shown.length;
    return column(
      { id: OUTPUT_ID, gap: room.rowGap ?? LINE_GAP, cue, width },
      ...shown.map((line) => lineBox(line, size, room)),
      more > 0 && remark(t('replay.moreLines', { n: more }), 'var(--t2)'),
      lines.length === 0 && remark(note ?? t('replay.noOutput'), QUIET),
    );
  };
  let count = Math.min(lineCountOf(scale, height, size), Math.max(2, linesMax));
  while (count > 2 && boxOf(count).height > height) count -= 1;
  return boxOf(count);
}

/** The height that a terminal's heading, command and padding take. */
export const terminalChromeOf = (scale: Scale): number =>
  (scale.subject + scale.label * 2) * LINE_HEIGHT_IN_EM + 2 * scale.gap + 1.6 * scale.padding;

export function terminalPanel(
  terminal: Terminal,
  { scale }: Sketch,
  room: TerminalRoom,
  ...more: readonly Child[]
): Box {
  const width = room.width - 2 * scale.padding;
  const used = more.reduce((sum, box) => sum + (box ? box.height + scale.gap : 0), terminalChromeOf(scale));
  return clientPanel(
    terminal.name,
    scale,
    { width: room.width },
    commandBox(terminal, scale, width),
    outputBox(terminal, scale, { ...room, width, height: room.height - used }),
    ...more,
  );
}
