/** A record, several of one kind, or the place of one that does not exist. */
import { counted, type Evidence } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER, text, wrapped } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import { clipText, elide, measureText } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  TONES,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  surface,
  word,
} from '../../shapes/basics.ts';
import { recordId, recordPaint } from '../../shapes/things/record.ts';
import { lettersIn } from '../no-change/boxes.ts';
import { wrapCode } from '../parts/output.ts';
import type { Line } from './lines.ts';

export interface Card {
  readonly key?: string;
  readonly kind: string;
  readonly names: readonly string[];
  /** The object behind each name. What is no API object has the one that names it, and what is only described has none. */
  readonly sources: readonly Evidence[];
  /** Its namespace. */
  readonly scope?: string;
  readonly colour: string;
  /** Of each name. */
  readonly colours?: readonly string[];
  /** How many of the first names the command has written. They are highlighted. */
  readonly written?: number;
  /** `missing` is named by a reference, `absent` is only described, and `outside` is no API object. */
  readonly look: 'subject' | 'context' | 'gone' | 'missing' | 'absent' | 'outside';
  readonly lines: readonly Line[];
  /** Below its name. */
  readonly note?: string;
}

export interface CardRoom {
  readonly scale: Scale;
  /** The most that it may take. */
  readonly width: number;
  /** How many names and lines it shows. */
  readonly rows: number;
  readonly t: Translate;
}

const SOFT = 'var(--t2)';
const STAMP_PADDING = 7;
const WORDY_FROM = 80;

export const countOf = (sources: readonly Evidence[]): Evidence =>
  counted(sources.map((evidence) => ({ evidence })));

/** A list loses whole items, and counts them. */
function textLines(value: string, size: number, width: number, max: number): readonly string[] {
  const font = { size, isMono: true };
  const fits = (lines: readonly string[]) => lines.every((line) => measureText(line, font) <= width + 0.02);
  const own = value.trimEnd().split('\n');
  if (own.length > 1) {
    const kept = own.filter((line) => line.trim() !== '').map((line) => line.replaceAll(/\s/g, '\u00a0'));
    return kept
      .slice(0, max)
      .map((line, i) => clipText(i === max - 1 && kept.length > max ? `${line} …` : line, font, width));
  }
  const items = value.split(', ').slice(0, 30);
  for (let n = items.length; n > 0; n--) {
    const more = value.split(', ').length - n;
    const lines = wrapCode(
      items.slice(0, n).join(', ').slice(0, 600) + (more > 0 ? ` +${more}` : ''),
      font,
      width,
      max,
    );
    if (fits(lines)) return lines;
  }
  return wrapCode(value.slice(0, 600), font, width, max).map((line) => clipText(line, font, width + 0.02));
}

export function valueBox(
  { name, value, mark }: Line,
  colour: string,
  size: number,
  width: number,
  max: number,
): Box {
  const isTag = name === '';
  const inset = (isTag || mark === 'set' ? 2 * STAMP_PADDING : 0) + (isTag ? 8 : 0);
  const [ink, paint] = (
    {
      set: ['var(--nowink)', surface('var(--now)')],
      chosen: [inkOf(colour), surface(GROUND, { stroke: colour, strokeWidth: 1.6 })],
      removed: [SOFT, surface(GROUND, { stroke: INK, strokeWidth: 1.6, isDashed: true })],
      none: [isTag ? SOFT : INK, surface(GROUND, { stroke: LINE })],
    } as const
  )[mark ?? 'none'];
  // A line through a digit or two makes them hard to read.
  const isStruck = mark === 'removed' && value.length > 3;
  const style = { size, colour: ink, isMono: true, isBold: mark !== 'removed', isStruck };
  const lines = column({}, ...textLines(value, size, width - inset, max).map((line) => text(line, style)));
  if (inset === 0) return lines;
  return row(
    { padding: [1, STAMP_PADDING], paint: { ...paint, kind: isTag ? 'tag' : 'rect' } },
    isTag && row({ width: 8 }),
    lines,
  );
}

/** Of a text with several lines, those that the other version lacks. */
function differing(value: string, other: string): string {
  const others = new Set(other.split('\n'));
  const own = value.split('\n').filter((line) => !others.has(line));
  return value.includes('\n') && own.length > 0 ? own.join('\n').trim() : value;
}

function shareBox(share: number, value: string, { label }: Scale): Box {
  const size = { width: label * 4, height: label * 0.8 };
  const used = row({
    ...size,
    width: size.width * share,
    paint: surface(share < 1 ? INK : TONES.bad, { radius: 2 }),
  });
  const bar = row({ ...size, paint: surface(GROUND, { stroke: LINE, radius: 2 }) }, share > 0 && used);
  return row({ gap: 6 }, bar, word(value, label, INK));
}

/** A line's name and its value. */
function cellsOf(line: Line, colour: string, { scale, rows, t }: CardRoom, width: number, depth: number) {
  const { name, was, mark } = line;
  const isTight = line.value.length > lettersIn(width - 22, scale.subject) || rows < 2;
  const size = isTight || (name === '' && mark !== 'set' && mark !== 'removed') ? scale.label : scale.subject;
  const box = (one: Line) => valueBox(one, colour, size, width, depth);
  const values =
    was === undefined
      ? [line.share === undefined ? box(line) : shareBox(line.share, line.value, scale)]
      : [
          box({ name, value: differing(was, line.value), mark: 'removed' }),
          row({}, icon('plain', scale.label, SOFT)),
          box({ ...line, value: differing(line.value, was) }),
        ];
  const note =
    was === undefined && mark ? [row({}, word(t(`replay.stored.${mark}`), scale.label, SOFT))] : [];
  const style = { size: scale.label, colour: SOFT, isMono: true };
  const titles = name === '' ? [] : textLines(name, scale.label, width, Math.min(3, depth));
  return [
    column({}, ...titles.map((one) => text(one, style))),
    wrapped(width, 8, [...values, ...note]),
  ] as const;
}

/** Values line up, as far as they have room. One that has none goes below its name. */
function lineBoxes(all: readonly (readonly [Box, Box])[], width: number): readonly Box[] {
  const isInline = ([title, value]: readonly [Box, Box]) => title.width + value.width + 16 <= width;
  const widest = Math.max(0, ...all.filter(isInline).map(([title]) => title.width));
  return all.map(([title, value]) => {
    if (title.width === 0) return value;
    return isInline([title, value])
      ? row({ gap: 16 }, { ...title, width: Math.min(widest, width - 16 - value.width) }, value)
      : column({ align: 'start' }, title, value);
  });
}

function paintOf({ look, colour }: Card): Surface {
  if (look === 'outside') return surface(GROUND, { stroke: LINE, strokeWidth: 1.6, radius: 12 });
  if (look === 'absent') return surface(GROUND, { stroke: QUIET, strokeWidth: 1.4, isDashed: true });
  return recordPaint(
    look === 'gone' || look === 'missing' ? { colour, state: look } : { colour, role: look },
  );
}

function nameBoxes(
  { look, colour, colours, names, written = 0 }: Card,
  count: number,
  scale: Scale,
  width: number,
): readonly Box[] {
  const shown = names.slice(0, count);
  if (look === 'absent') return shown.map((name) => paragraph(name, scale.subject * 0.9 + 1.3, width, INK));
  const isSmall = count > 2 || shown.some(({ length }) => length > lettersIn(width, scale.subject));
  // A name shrinks before it loses its middle.
  const fitting = [scale.label, scale.label - 1, scale.label - 2].find(
    (one) => one >= SMALL.label && shown.every(({ length }) => length <= lettersIn(width, one)),
  );
  const size = isSmall ? (fitting ?? scale.label) : scale.subject;
  const boxes = shown.map((name, i) =>
    i < written
      ? row(
          {},
          valueBox(
            { name: 'name', value: elide(name, lettersIn(width - 2 * STAMP_PADDING, size)), mark: 'set' },
            colour,
            size,
            width,
            1,
          ),
        )
      : code(
          elide(name, lettersIn(width, size)),
          size,
          look === 'gone' ? SOFT : inkOf(colours?.[i] ?? colour),
        ),
  );
  // A link to their effect starts below the card.
  return [...boxes.slice(written), ...boxes.slice(0, written)];
}

function noteBox({ note, look }: Card, { label }: Scale, width: number): Child {
  if (note === undefined) return false;
  if (look !== 'gone' && look !== 'missing') return paragraph(note, label, width, INK);
  const fill = look === 'gone' ? 'var(--now)' : TONES.bad;
  return row(
    {},
    row({ padding: [1, STAMP_PADDING], paint: surface(fill) }, bold(note, label, 'var(--nowink)')),
  );
}

function headingBox({ kind, names, scope }: Card, { label }: Scale, width: number): Child {
  const title = clipped(names.length > 1 ? `${kind} ×${names.length}` : kind, label, width - 8, SOFT);
  const end = scope !== undefined && row({}, row({ width: 24 }), word(scope, label, SOFT));
  return (
    kind !== '' &&
    row({}, title, SPACER, end && title.width + end.width + 8 <= width && end, row({ width: 8 }))
  );
}

/** The larger scales that cards take if they then still show everything. */
export const enlargedScalesOf = (scale: Scale): readonly Scale[] =>
  [1.3, 1.15].map((factor) => ({
    ...scale,
    subject: Math.round(scale.subject * factor),
    label: Math.round(scale.label * factor * 0.96),
    padding: scale.padding * factor,
  }));

export function cardBox(card: Card, room: CardRoom): Box {
  const { scale, rows, t } = room;
  const { key, kind, colour, look, names, sources } = card;
  const width = room.width - 2 * scale.padding;
  const count = Math.min(names.length, Math.max(1, Math.min(4, rows)));
  // Long lists of resources get several lines each, so there are fewer of them.
  const isWordy = card.lines.some(({ name }) => name.length > WORDY_FROM);
  const lines = card.lines.slice(0, isWordy ? Math.ceil(rows / 3) : rows);
  const depth = Math.max(1, Math.min(6, Math.floor(rows / Math.max(1, lines.length))));
  const more = (n: number) => n > 0 && rows > 0 && word(t('replay.stored.more', { n }), scale.label, SOFT);
  const isStored = key !== undefined && (look === 'subject' || look === 'context');
  return column(
    {
      ...(key !== undefined && { id: recordId(key) }),
      ...(isStored && { target: { kind: 'record', id: key, label: `${names[0]} (${kind})` } }),
      evidence: sources.length > 1 ? countOf(sources) : sources[0],
      paint: paintOf(card),
      padding: [scale.gap, scale.padding],
      gap: rows > 6 ? scale.gap : 2,
      justify: 'centre',
    },
    column(
      {},
      headingBox(card, scale, width),
      ...nameBoxes(card, count, scale, width),
      more(names.length - count),
    ),
    noteBox(card, scale, width),
    ...lineBoxes(
      lines.map((line) => cellsOf(line, colour, room, width, depth)),
      width,
    ),
    more(card.lines.length - lines.length),
  );
}
