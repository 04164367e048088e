/** The entries of a file or a folder, as a table or as chips. */
import { type Box, type Child, column, firstFitting, row, SPACER, text, wrapped } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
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
import { wrapCode } from '../parts/output.ts';
import { codeLine, filledSheet, lettersIn, textSizeOf } from './boxes.ts';
import { DONE_AT, type View } from './view.ts';

export type Look = 'plain' | 'active' | 'added' | 'replaced' | 'removed' | 'missing' | 'limit';

export interface Cell {
  readonly text: string;
  /** Its value before the command, if that differs. */
  readonly was?: string | undefined;
  readonly colour?: string | undefined;
}

export interface Row {
  readonly cells: readonly Cell[];
  readonly look: Look;
  readonly note?: string | undefined;
  /** The note warns of something. */
  readonly isDoubtful?: boolean;
  /** On a line of its own, above the cells. */
  readonly heading?: Cell | undefined;
}

export interface Chip {
  readonly text: string;
  readonly look?: Look;
  readonly symbol?: IconName;
}

const COLOURS: Readonly<Record<Look, string>> = {
  plain: 'var(--t2)',
  active: INK,
  added: TONES.good,
  replaced: TONES.warning,
  removed: QUIET,
  missing: TONES.bad,
  limit: TONES.warning,
};

export const paintOf = (look: Look): Surface =>
  surface(/plain|active|removed/.test(look) ? GROUND : tint(COLOURS[look], 0.09), {
    stroke: look === 'plain' ? LINE : COLOURS[look],
    strokeWidth: look === 'plain' ? 1 : 2,
    isDashed: /removed|missing|limit/.test(look),
    radius: 8,
  });

export function markOf(look: Look, size: number): Box {
  if (look === 'missing') return failureMark(size);
  const symbol = (
    {
      active: 'plain',
      added: 'good',
      replaced: 'warning',
      limit: 'warning',
      removed: 'cross',
      plain: null,
    } as const
  )[look];
  return symbol ? icon(symbol, size, COLOURS[look]) : row({ width: size });
}

export const struck = (content: string, size: number, width: number): Box =>
  text(elide(content, lettersIn(width, size)), { size, colour: QUIET, isMono: true, isStruck: true });

export const stamped = (content: Box): Box =>
  row({ padding: [1, 5], cue: DONE_AT, paint: surface('var(--now)') }, content);

function cellBox({ text: content, was, colour }: Cell, look: Look, size: number, width: number): Box {
  if (look === 'removed') return row({ width }, struck(content, size, width));
  const ink = was === undefined ? (colour ?? inkOf(COLOURS[look])) : 'var(--nowink)';
  const lines = column(
    {},
    ...wrapCode(content, { size, isMono: true }, width, 3).map((line) =>
      codeLine(line, size, width + 0.1, ink, look !== 'plain' && colour !== QUIET),
    ),
  );
  return was === undefined
    ? column({ width }, lines)
    : column({ width, align: 'start', gap: 2 }, struck(was, size, width), stamped(lines));
}

/** The largest font in which every cell is whole. If there is none, the widest columns wrap. */
function columnsOf(names: readonly string[], rows: readonly Row[], scale: Scale, room: number) {
  const letters = names.map((name, i) =>
    Math.max(
      name.length + Number(/[^ -~]/.test(name)) * name.length,
      ...rows.map(({ cells }) => Math.max(cells[i]?.text.length ?? 0, cells[i]?.was?.length ?? 0)),
    ),
  );
  const fitsAt = (size: number) => letters.reduce((a, b) => a + b, 0) * size * MONO_ADVANCE_IN_EM <= room;
  const size =
    [scale.subject, textSizeOf(scale), Math.max(scale.label, textSizeOf(scale) - 1)].find(fitsAt) ??
    scale.label;
  while (!fitsAt(size) && Math.max(...letters) > 4) {
    const widest = Math.max(...letters);
    letters[letters.indexOf(widest)] = widest - 1;
  }
  return { size, widths: letters.map((count) => count * size * MONO_ADVANCE_IN_EM + 0.05) };
}

const moreBox = (n: number, t: Translate, { label }: Scale): Child =>
  n > 0 && word(t('replay.unchanged.more', { n }), label, 'var(--t2)');

/** If the height is too small, plain rows are counted instead. `names` may be empty strings. */
export function tableBox(
  names: readonly string[],
  rows: readonly Row[],
  t: Translate,
  scale: Scale,
  width: number,
  height: number,
): Box {
  // Four columns are too many for a phone.
  if (names.length > 3 && width < 440) {
    const stacked = rows.map((one): Row => ({ ...one, heading: one.cells[0], cells: one.cells.slice(1) }));
    return tableBox(names.slice(1), stacked, t, scale, width, height);
  }
  const [gap, mark, padding] = [scale.label, scale.label, scale.label / 2];
  const inner = width - 2 * padding - mark - scale.gap;
  // A stamp is wider than its text.
  const extras = names.map((_, i): number =>
    rows.some(({ cells }) => cells[i]?.was !== undefined) ? 10 : 0,
  );
  const { size, widths } = columnsOf(
    names,
    rows,
    scale,
    inner - extras.reduce((a, b) => a + b + gap, 1 - gap),
  );
  const line = (cells: readonly Box[]) =>
    row({ gap }, ...cells.map((cell, i) => row({ width: (widths[i] ?? 0) + (extras[i] ?? 0) }, cell)));
  const rowBox = ({ cells, look, note, isDoubtful, heading }: Row) => {
    const own = column(
      {},
      heading && cellBox(heading, look, size, inner - 1),
      line(cells.map((cell, i) => cellBox(cell, look, size, widths[i] ?? 0))),
    );
    const colour = inkOf(isDoubtful ? TONES.warning : COLOURS[look]);
    const remark = note !== undefined && clipped(note, scale.label, inner, colour, look !== 'plain');
    const isBeside = remark && own.width + remark.width + gap <= inner;
    return row(
      {
        gap: scale.gap,
        padding: [scale.gap * (scale.subject < 20 ? 1 : 1.6), padding],
        paint: paintOf(look),
        ...(/added|replaced|missing|limit/.test(look) && { cue: DONE_AT }),
      },
      markOf(look, mark),
      isBeside ? row({ grow: 1 }, own, SPACER, remark) : column({ gap: 2 }, own, remark),
    );
  };
  const header = line(names.map((name, i) => clipped(name, scale.label, (widths[i] ?? 0) + 6, 'var(--t2)')));
  const ranked = rows.toSorted((a, b) => Number(a.look === 'plain') - Number(b.look === 'plain'));
  const counts = Array.from({ length: Math.max(1, rows.length) }, (_, i) => rows.length - i);
  return firstFitting(counts, { height }, (count) =>
    column(
      { gap: scale.gap },
      names.some(Boolean) && row({}, row({ width: padding + mark + scale.gap }), header),
      ...rows.filter((one) => ranked.indexOf(one) < count).map(rowBox),
      moreBox(rows.length - count, t, scale),
    ),
  );
}

function chipBox({ text: content, look = 'plain', symbol }: Chip, scale: Scale, width: number): Box {
  const size = look === 'plain' ? textSizeOf(scale) : scale.subject;
  const room = width - 4 * scale.gap - size - 6;
  return row(
    { gap: 6, padding: [scale.gap * 0.7, scale.gap * 1.5], paint: paintOf(look) },
    look === 'plain' ? symbol && icon(symbol, size, 'var(--t2)') : markOf(look, size),
    codeLine(elide(content, lettersIn(room, size)), size, room, inkOf(COLOURS[look]), look !== 'plain'),
  );
}

/** Those that do not fit are counted. */
export function chipsBox(
  chips: readonly Chip[],
  t: Translate,
  scale: Scale,
  width: number,
  height: number,
): Box {
  const boxes = chips.slice(0, 40).map((chip) => chipBox(chip, scale, width));
  return firstFitting(
    Array.from({ length: Math.max(1, boxes.length) }, (_, i) => boxes.length - i),
    { height },
    (count) => {
      const more = moreBox(chips.length - count, t, scale);
      return wrapped(width, scale.gap, [...boxes.slice(0, count), ...(more ? [row({}, more)] : [])]);
    },
  );
}

export const chipSheet =
  (symbol: IconName, title: string, chips: readonly Chip[], t: Translate): View['draw'] =>
  (scale, width, height) =>
    filledSheet(symbol, title, scale, { width, height }, (inner, room) =>
      chipsBox(chips, t, scale, inner, room),
    );

export const tableSheet =
  (symbol: IconName, title: string, rows: readonly Row[], t: Translate, names = ['', '']): View['draw'] =>
  (scale, width, height) =>
    filledSheet(symbol, title, scale, { width, height }, (inner, room) =>
      tableBox(rows.some(({ cells }) => cells.length > 1) ? names : [''], rows, t, scale, inner, room),
    );

export const rowOf = (look: Look, note: string | undefined, ...texts: readonly string[]): Row => ({
  cells: texts.map((content) => ({ text: content })),
  look,
  note,
});
