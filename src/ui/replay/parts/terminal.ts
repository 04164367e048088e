/** The client's panel, with the command and the output that the user got. */
import { type Box, type BoxOptions, type Child, column, row, text } from '../../diagram/box.ts';
import { clipText, LINE_HEIGHT_IN_EM, MONO_ADVANCE_IN_EM, wrapText } from '../../diagram/measure-text.ts';
import { panel, standsFor, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { INK, inkOf, QUIET, type Scale, surface, tint, TONES, word } from '../../shapes/basics.ts';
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

function lineBox(line: OutputLine, size: number, width: number): Box {
  const colour = line.isError ? TONES.bad : line.colour;
  const style = {
    size,
    isMono: true,
    isBold: colour !== undefined,
    colour: colour ? inkOf(colour) : isHeader(line) ? 'var(--t2)' : INK,
  };
  const room = width - 2 * LINE_PADDING[1];
  const parts = line.isError ? wrapText(line.text, style, room, ERROR_LINES_MAX) : [line.text];
  return column(
    {
      padding: LINE_PADDING,
      ...(line.key && { id: lineId(line.key) }),
      ...(colour && { paint: surface(tint(colour, 0.16), { radius: 5 }) }),
    },
    // Spaces that do not break keep their width in SVG.
    ...parts.map((part) =>
      text(clipText(part.trimEnd(), style, room).replaceAll(/^ | (?= )|(?<= ) /g, '\u00a0'), style),
    ),
  );
}

/** How many lines of output fit into this height. */
export const lineCountOf = (scale: Scale, height: number): number =>
  Math.max(
    2,
    Math.floor(
      (height + LINE_GAP) / (outputSizeOf(scale) * LINE_HEIGHT_IN_EM + 2 * LINE_PADDING[0] + LINE_GAP),
    ),
  );

/** Lines that do not fit are counted. */
export function outputBox(
  { lines, note, t }: Pick<Terminal, 'lines' | 'note' | 't'>,
  scale: Scale,
  { width, height, cue = 0.8 }: TerminalRoom,
): Box {
  const size = outputSizeOf(scale);
  const letters = Math.floor((width - 2 * LINE_PADDING[1]) / size / MONO_ADVANCE_IN_EM);
  const boxOf = (count: number) => {
    const shown = fitColumns(foldLines(lines, count), letters);
    const more = lines.length - shown.length;
    return column(
      { id: OUTPUT_ID, gap: LINE_GAP, cue, width },
      ...shown.map((line) => lineBox(line, size, width)),
      more > 0 &&
        row({ padding: LINE_PADDING }, word(t('replay.moreLines', { n: more }), scale.label, 'var(--t2)')),
      lines.length === 0 &&
        row({ padding: LINE_PADDING }, word(note ?? t('replay.noOutput'), scale.label, QUIET)),
    );
  };
  let count = lineCountOf(scale, height);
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
