/** The client while it writes: what the user typed, and what it printed. It reaches in under etcd. */
import { type Box, column, row, text } from '../../diagram/box.ts';
import { clipText, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import { INK, inkOf, type Scale, surface, tint, word } from '../basics.ts';
import { card, type StepStyle } from '../component.ts';
import type { ClientTerminal } from '../poses/pose.ts';
import { commandLines } from './control-plane-cards.ts';

/** The ID of the room that the control plane leaves for it. */
export const TERMINAL_SLOT = 'terminal-slot';

/** The client's own column, left of etcd. */
const COLUMN_WIDTH = 114;
const SLOT_WIDTH = { min: 220, max: 380 } as const;
/** kube-apiserver with the labels of its trails, above the two components. */
const BESIDE_WIDTH = 500;
/** Of the command and its output together. */
const ROWS_MAX = 5;
const ROUTINE_END = / from \S+ namespace$/;
const DIRECTORIES = /(?<=\s)\S+(?=\/[^\s/]+\.(?:ya?ml|json)\b)/g;
const LINE_INSET = 6;

/** How far it reaches into a control plane of `style.width`. It is 0 if the client stays small. */
export function slotWidthOf({ pose, closeUp, isRoomy, width }: StepStyle): number {
  const free = Math.min(SLOT_WIDTH.max, width - BESIDE_WIDTH);
  return pose.client.terminal && isRoomy && !closeUp && free >= SLOT_WIDTH.min ? free : 0;
}

const lettersOf = (width: number, size: number): number => Math.floor(width / size / MONO_ADVANCE_IN_EM);

/** Text that needs more rows ends after a whole word. */
function rowsOf(content: string, letters: number, countMax: number): readonly string[] {
  const rows = commandLines(content, letters);
  if (rows.length <= countMax) return rows;
  const shown = commandLines(content, letters - 2).slice(0, countMax);
  return shown.with(-1, `${shown.at(-1)} …`);
}

/** As many lines as its rows hold, each on at most two. */
function outputBox({ lines, moreText }: ClientTerminal, scale: Scale, width: number, rowsMax: number): Box {
  const room = width - 2 * LINE_INSET;
  const sizes = lines.length < 3 ? [scale.subject, (scale.subject + scale.label) / 2] : [];
  const size =
    sizes.find((one) => lines.every((line) => line.text.length <= lettersOf(room, one))) ?? scale.label;
  const [font, letters] = [{ size, isMono: true, isBold: true }, lettersOf(room, size)];
  const broken = (content: string) =>
    rowsOf(
      content.length > letters && lines.length > 2 ? content.replace(ROUTINE_END, ' …') : content,
      letters,
      2,
    );
  const ranked = lines.toSorted((a, b) => Number(b.isDecisive) - Number(a.isDecisive)).slice(0, rowsMax);
  const last = ranked.findLastIndex(
    (_, i) =>
      ranked.slice(0, i + 1).flatMap((line) => broken(line.text)).length + Number(i + 1 < lines.length) <=
      rowsMax,
  );
  const kept = lines.filter((line) => ranked.slice(0, Math.max(1, last + 1)).includes(line));
  const boxes = kept.map(({ text: content, colour }) =>
    column(
      { padding: [1, LINE_INSET], ...(colour && { paint: surface(tint(colour, 0.14), { radius: 5 }) }) },
      ...broken(content).map((one) =>
        text(clipText(one, font, room + 0.02), { ...font, colour: colour ? inkOf(colour) : INK }),
      ),
    ),
  );
  const more = lines.length - kept.length;
  return column(
    { id: 'output', gap: 2, cue: 0.8, grow: 1, justify: 'centre' },
    ...boxes,
    more > 0 && row({ padding: [0, LINE_INSET] }, word(moreText(more), scale.label, 'var(--t2)')),
  );
}

export function terminalBox(style: StepStyle, slotWidth: number): Box {
  const { pose, scale } = style;
  const terminal = pose.client.terminal as ClientTerminal;
  const width = COLUMN_WIDTH + slotWidth;
  const inner = width - 2 * scale.padding;
  const font = { size: scale.label, isMono: true, colour: 'var(--t2)' };
  const [line, letters] = [`$ ${terminal.command}`, lettersOf(inner, font.size)];
  // A file's name says more than its directories.
  const typed = rowsOf(
    line.length > letters ? line.replaceAll(DIRECTORIES, '…') : line,
    letters,
    terminal.lines.length > 1 ? 2 : 3,
  );
  return card(
    'client',
    { ...style, width },
    { gap: 3 },
    column({}, ...typed.map((one) => text(clipText(one, font, inner + 0.02), font))),
    outputBox(terminal, scale, inner, ROWS_MAX - typed.length),
  );
}
