/** Draws a slot: one card, or a stack of lines. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { clamp } from '../../diagram/geometry.ts';
import { elide, LINE_HEIGHT_IN_EM, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  clipped,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { valueBox } from '../../shapes/records/record.ts';
import { recordName, recordPaint } from '../../shapes/things/record.ts';
import { nameOf } from '../../story/poses/names.ts';
import { sheetsBox } from '../parts/places.ts';
import { times } from './path.ts';
import { linesBox } from './pieces.ts';
import { shortKindOf } from './result.ts';
import { type Entry, endpointsField, type Slot } from './slots.ts';

/** How much a card says. */
export interface Detail {
  readonly letters: number;
  readonly isFull: boolean;
  /** Siblings share a line. */
  readonly isMerged: boolean;
}

export const DETAILS = {
  full: { letters: 28, isFull: true, isMerged: false },
  usual: { letters: 16, isFull: true, isMerged: false },
  short: { letters: 12, isFull: false, isMerged: true },
  terse: { letters: 7, isFull: false, isMerged: true },
} as const satisfies Record<string, Detail>;

export interface CardRoom {
  readonly scale: Scale;
  readonly height: number;
  /** Once it is known, names take all of it. */
  readonly width?: number;
  /** The slots line up in this many rows, so that an owner's line can pass over a slot. */
  readonly rows?: number;
  readonly t: Translate;
}

/** Records that one line describes. */
type Siblings = readonly [Entry, ...Entry[]];

export const FIELDS_MAX = 4;
const GAP = 4;
const SHEETS_MAX = 7;
const LETTERS_MIN = 7;
const SELF_EVIDENT = /^(?:status|nodeName|image|)$/;

const isTroubled = ({ fields: [first] }: Entry): boolean =>
  first?.tone === 'bad' || first?.tone === 'warning';
const hasState = ({ fields: [first] }: Entry): boolean => /^(?:status|)$/.test(first?.name ?? '-');

const isRbac = ({ object }: Entry): boolean => object.apiVersion.startsWith('rbac.');

/** Siblings have the same kind, state and kind of owner. If that leaves too many, the kinds of RBAC count as one. */
function merged(entries: readonly Entry[], max = entries.length): readonly Siblings[] {
  const by = (kindIn: (entry: Entry) => string) =>
    [
      ...groupBy(entries, (entry) => {
        const [field] = entry.fields;
        const isTelling = hasState(entry) || (field?.was !== undefined && entry.owner);
        const state = entry.endpoints === undefined ? isTelling && field?.value : field?.tone;
        return [kindIn(entry), state, entry.owner?.object.kind].join();
      }).values(),
    ] as unknown as Siblings[];
  const all = by(({ object }) => object.kind);
  return all.length <= max ? all : by((entry) => (isRbac(entry) ? 'RBAC' : entry.object.kind));
}

/** The fields that all of them have. */
function fieldsOf(siblings: Siblings, t: Translate): readonly Field[] {
  const [{ fields, endpoints }] = siblings;
  const total = siblings.reduce((n, one) => n + (one.endpoints ?? 0), 0);
  const shared = fields.filter(({ name, value }) =>
    siblings.every((entry) => entry.fields.some((one) => one.name === name && one.value === value)),
  );
  return endpoints === undefined
    ? shared
    : [endpointsField(total, t), ...shared.filter(({ name }) => name !== '')];
}

/** Failures never fold away. Next come those with a state, and then the last, which the chain continues from. */
function limited(all: readonly Siblings[], max: number): readonly [shown: readonly Siblings[], more: number] {
  if (all.length <= max) return [all, 0];
  const rankOf = ([entry]: Siblings) => Number(isTroubled(entry)) * 2 + Number(hasState(entry));
  const kept = all.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(1 - max);
  return [all.filter((one) => kept.includes(one)), all.filter((one) => !kept.includes(one)).flat().length];
}

const colourOf = ([{ colour }, ...rest]: Siblings): string =>
  rest.every((entry) => entry.colour === colour) ? colour : TONES.plain;

function shapeOf(siblings: Siblings): BoxOptions {
  const [[{ id, key, object, state, fields }], colour] = [siblings, colourOf(siblings)];
  const label = `${object.metadata.name} (${object.kind})`;
  return {
    id,
    paint: recordPaint({ colour, state, isFailing: fields[0]?.tone === 'bad' }),
    ...(state === 'stored' && { target: { kind: 'record', id: key, label } }),
  };
}

function kindOf(siblings: Siblings, letters: number): string {
  const { kind } = siblings[0].object;
  const short = kind.length > letters ? elide(shortKindOf(kind), Math.max(letters, 18)) : kind;
  return times(siblings.every(({ object }) => object.kind === kind) ? short : 'RBAC', siblings.length);
}

const lettersIn = (width: number, size: number): number => Math.floor(width / size / MONO_ADVANCE_IN_EM);

function nameBox({ object, colour, state }: Entry, letters: number, size: number): Box {
  const { name = '', generateName } = object.metadata;
  const isWhole = name.length <= letters && !(object.kind === 'Pod' && generateName);
  return recordName({ name: isWhole ? name : elide(nameOf(object), letters), colour, state }, size);
}

/** One line. Siblings whose names do not fit on it are sheets of paper in their apps' colours. */
function namesBox(siblings: Siblings, letters: number, size: number): Box {
  if (siblings.length === 1) return nameBox(siblings[0], letters, size);
  const width = letters * size * MONO_ADVANCE_IN_EM;
  const names = row(
    { gap: size * 0.6 },
    ...siblings.slice(0, SHEETS_MAX).map((one) => nameBox(one, 30, size)),
  );
  if (names.width <= width && siblings.length <= SHEETS_MAX && !siblings[0].owner) return names;
  const count = Math.min(SHEETS_MAX, Math.floor(width / size));
  const shown = siblings.slice(0, siblings.length > count ? count - 1 : count);
  const isGone = siblings[0].state !== 'stored';
  const colours = shown.map(({ colour }) => (isGone ? QUIET : colour));
  return row(
    { gap: 3, height: size * LINE_HEIGHT_IN_EM },
    sheetsBox(colours, size, isGone),
    shown.length < siblings.length && word('…', 13, 'var(--t2)'),
  );
}

function valueOf(field: Field, { colour }: Entry, scale: Scale, { letters, isFull }: Detail): Box {
  const { was, ...rest } = field;
  const shown = was !== undefined && (was.length < 4 || (isFull && letters > 20)) ? field : rest;
  const lettersMax = /^(?:status|)$/.test(field.name) ? Math.max(letters, 18) : letters;
  return valueBox(shown, colour, { ...scale, lettersMax });
}

const moreBox = (n: number, size: number, t: Translate): Child =>
  n > 0 && row({ justify: 'centre' }, bold(t('replay.outcome.more', { n }), size, 'var(--t2)'));

/** Siblings that the user has named are listed. */
function namesOnCard(
  siblings: Siblings,
  { letters }: Detail,
  { scale, width, t }: CardRoom,
  height: number,
): Box {
  const lettersAt = (size: number) => (width ? lettersIn(width - 2 * scale.padding, size) : letters);
  const max = Math.floor(height / 14 / LINE_HEIGHT_IN_EM);
  if (siblings.length === 1 || siblings[0].object.metadata.ownerReferences || max < 2) {
    const isLong = nameOf(siblings[0].object).length > lettersAt(scale.subject) && siblings.length === 1;
    const size = isLong && width ? scale.label : scale.subject;
    return namesBox(siblings, lettersAt(size), size);
  }
  const shown = siblings.slice(0, siblings.length > max ? max - 1 : max);
  const fitted = Math.floor(height / Math.min(max, siblings.length) / LINE_HEIGHT_IN_EM);
  const size = Math.min(scale.label, fitted);
  return column(
    { align: 'start' },
    ...shown.map((entry) => nameBox(entry, lettersAt(size), size)),
    moreBox(siblings.length - shown.length, 13, t),
  );
}

function cardBox(siblings: Siblings, detail: Detail, room: CardRoom): Box {
  const [[entry], { isFull }, { scale, height, t }] = [siblings, detail, room];
  const { subject, label, padding } = scale;
  const letters = Math.max(12, detail.letters);
  const count = Math.floor((height - (subject + label) * LINE_HEIGHT_IN_EM - padding) / (subject * 1.4 + 2));
  const small = { ...scale, subject: isFull ? subject : (subject + label) / 2 };
  const fields = fieldsOf(siblings, t)
    .filter(({ look }, i) => siblings.length === 1 || look === 'stamp' || (i === 0 && hasState(entry)))
    .slice(0, isFull && siblings.length === 1 ? clamp(count, 1, FIELDS_MAX) : 1);
  const titleOf = ({ name }: Field) => word(elide(name, letters + 4), label, 'var(--t2)');
  const width = Math.max(0, ...fields.map((field) => titleOf(field).width));
  const fieldBox = (field: Field) => {
    const value = valueOf(field, entry, small, { ...detail, letters });
    if (field.name === '' || (!isFull && SELF_EVIDENT.test(field.name))) return row({}, value);
    return isFull || field.value.length < 5
      ? row({ gap: 10, height: subject * 1.4 }, row({ width }, titleOf(field)), value)
      : column({ align: 'start' }, count > 1 && titleOf(field), value);
  };
  const values = fields.map(fieldBox);
  const free = values.reduce(
    (rest, box) => rest - box.height - 2,
    height - label * LINE_HEIGHT_IN_EM - padding,
  );
  return column(
    { ...shapeOf(siblings), gap: 2, padding: [padding / 2, padding], justify: 'centre' },
    column(
      {},
      row({}, word(kindOf(siblings, letters + 6), label, 'var(--t2)'), row({ width: 8 })),
      namesOnCard(siblings, detail, room, free),
    ),
    ...values,
  );
}

/** A line has room for a state, a short change or a ReplicaSet's size, and in full for a Pod's node or any first field. */
function lineFieldsOf(siblings: Siblings, { isFull, letters }: Detail, t: Translate): readonly Field[] {
  const [[entry], [first, ...rest]] = [siblings, fieldsOf(siblings, t)];
  if (first === undefined) return [];
  const isChange = first.look === 'stamp' && (isFull || first.value.length < 4);
  // Beside a ReplicaSet that shrinks, a new one reads as having grown.
  if (first.name === 'replicas' && entry.owner?.fields[0]?.look === 'stamp')
    return [{ was: '0', ...first, look: 'stamp' }];
  return [
    ...(siblings.length === 1 && isFull ? rest.filter(({ name }) => name === 'nodeName') : []),
    ...(hasState(entry) || isChange || (letters > 20 && first.value.length <= 20) ? [first] : []),
  ];
}

/** If it is narrow and tall enough, the names go below the kind. */
function lineBox(siblings: Siblings, detail: Detail, { scale, width, t }: CardRoom, height: number): Box {
  const [[entry], { letters, isFull }] = [siblings, detail];
  const isTall = !isFull && height >= (scale.subject + scale.label) * LINE_HEIGHT_IN_EM + 5;
  const kind = word(kindOf(siblings, isFull ? letters + 4 : 15), scale.label, 'var(--t2)');
  const values = lineFieldsOf(siblings, detail, t).flatMap((field) => [
    isFull && !SELF_EVIDENT.test(field.name) && word(elide(field.name, letters), scale.label, 'var(--t2)'),
    valueOf(field, entry, scale, { ...detail, letters: Math.max(letters, 12) }),
  ]);
  const head = (names: Child) => row({ gap: 6, grow: 1 }, kind, names, SPACER, ...values);
  const free = (width ?? 0) - (isTall ? 20 : head(false).width + 28);
  // The tersest line gives up its name, unless there turns out to be room.
  const own = width ? lettersIn(free, scale.subject) : isTall || letters > LETTERS_MIN ? letters : 0;
  const fitted = namesBox(siblings, Math.max(own, 4), scale.subject);
  const isLegible =
    own >= LETTERS_MIN || (own > 3 && (siblings.length > 1 || nameOf(entry.object).length <= own));
  const names = isLegible && fitted;
  const options = { ...shapeOf(siblings), padding: [0, 10], height } as const;
  return isTall
    ? column({ ...options, justify: 'centre' }, row({}, head(false), row({ width: 9 })), names)
    : row(options, head(names), row({ width: 2 }));
}

export const rowCountOf = ({ entries }: Slot): number => merged(entries).length;

export function slotBox({ entries, isSide }: Slot, detail: Detail, given: CardRoom): Box {
  const scale = isSide
    ? { ...given.scale, subject: Math.min(15, given.scale.subject), label: Math.min(14, given.scale.label) }
    : given.scale;
  const { height, t, rows = 0 } = given;
  const max = Math.max(2, Math.floor((height + GAP) / (scale.label * LINE_HEIGHT_IN_EM + 3 + GAP)));
  const isMerged =
    detail.isMerged || rows > 0 || entries.length > Math.min(max, entries.every(hasState) ? 4 : max);
  const all = isMerged ? merged(entries, max) : entries.map((entry): Siblings => [entry]);
  const [only] = all;
  if (only && all.length === 1 && rows === 0) return cardBox(only, detail, { ...given, scale });
  const [shown, more] = limited(all, max);
  const count = Math.max(rows, shown.length + Number(more > 0));
  const pitch = Math.min(
    scale.subject * (detail.isFull && rows === 0 ? 2.1 : 3.2),
    (height + GAP) / count - GAP,
  );
  const size = clamp(
    Math.floor((pitch - 5) / 1.25),
    13,
    detail.isFull || isSide ? scale.subject : scale.label,
  );
  const room = { ...given, scale: { ...scale, subject: size, label: Math.min(size, scale.label) } };
  return column(
    { gap: GAP },
    moreBox(more, room.scale.label, t),
    ...shown.map((siblings) => lineBox(siblings, detail, room, pitch)),
  );
}

export function fittedSlotBox(slot: Slot, width: number, room: CardRoom): Box {
  const fits = (box: Box) => box.width <= width + 0.01 && box.height <= room.height + 0.01;
  const detail = Object.values(DETAILS).find((one) => fits(slotBox(slot, one, room))) ?? DETAILS.terse;
  return slotBox(slot, detail, { ...room, width });
}

function narrowValue(field: Field, entry: Entry, width: number, size: number, isAlone: boolean): Box {
  const { name, value, look, tone = 'plain' } = field;
  if (look === 'text' && hasState(entry))
    return linesBox(
      value,
      width,
      { size, colour: inkOf(TONES[tone]), isBold: true },
      { align: 'start', max: 3 },
    );
  const fitted = Math.min(size, value.length > 9 ? 13 : size);
  const letters = Math.floor(
    (width - (look === 'text' ? 0 : 16) - (look === 'stamp' && tone !== 'plain' ? 18 : 0)) /
      fitted /
      MONO_ADVANCE_IN_EM,
  );
  const scale = { subject: fitted, label: fitted, gap: 2, padding: 4, lettersMax: letters };
  const box = valueOf(field, entry, scale, { ...DETAILS.terse, letters });
  const title = clipped(name, 13, width, 'var(--t2)');
  if (title.width + box.width + 4 <= width) return row({ gap: 4 }, title, box);
  return column({ align: 'start' }, isAlone && value.length < 5 && title, box);
}

/** In a narrow column. */
export function narrowSlotBox(
  { entries }: Slot,
  width: number,
  size: number,
  max: number,
  t: Translate,
): Box {
  const [shown, more] = limited(merged(entries, max), max);
  const isAlone = shown.length === 1;
  const inner = width - (isAlone ? 12 : 14);
  const card = (siblings: Siblings) => {
    const [entry] = siblings;
    const [field] = fieldsOf(siblings, t);
    const isShown =
      field && (hasState(entry) || field.was !== undefined || (isAlone && siblings.length === 1));
    const kind = kindOf(siblings, 14);
    return column(
      {
        ...shapeOf(siblings),
        padding: isAlone ? [3, 6] : [1, 4],
        grow: Number(isAlone),
        justify: 'centre',
        align: 'start',
      },
      linesBox(
        kind,
        inner,
        { size: kind.length > lettersIn(inner, size) ? 13 : size, colour: 'var(--t2)' },
        { align: 'start' },
      ),
      (isAlone || max > 5) && namesBox(siblings, lettersIn(inner, size), size),
      isShown && narrowValue(field, entry, inner, size, isAlone),
    );
  };
  // Arrows end at a stack's frame, so that they point at none of its cards in particular.
  const frame = isAlone ? {} : { padding: 3, paint: surface(tint(QUIET, 0.1), { stroke: LINE }) };
  return column({ gap: 2, width, justify: 'centre', ...frame }, moreBox(more, size, t), ...shown.map(card));
}
