/** Draws a slot: one card, or a stack of lines. */
import { groupBy } from '../../../base/collections/group-by.ts';
import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
} from '../../diagram/box.ts';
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
import { linesBox } from './pieces.ts';
import type { Entry, Slot } from './slots.ts';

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
  short: { letters: 14, isFull: false, isMerged: false },
  terse: { letters: 11, isFull: false, isMerged: true },
} as const satisfies Record<string, Detail>;

export interface CardRoom {
  readonly scale: Scale;
  readonly height: number;
  readonly t: Translate;
}

/** Records that one line describes. */
type Siblings = readonly [Entry, ...Entry[]];

const GAP = 4;
const NARROW_LINES_MAX = 5;
const SELF_EVIDENT = /^(?:status|nodeName|image|endpoints|)$/;
/** These are commonly known by their initials. */
const ABBREVIATED =
  /^(?:PersistentVolume(?:Claim)?|HorizontalPodAutoscaler|PodDisruptionBudget|CustomResourceDefinition)$/;

const isTroubled = ({ fields: [first] }: Entry): boolean =>
  first?.tone === 'bad' || first?.tone === 'warning';
const hasState = ({ fields: [first] }: Entry): boolean => /^(?:status|endpoints|)$/.test(first?.name ?? '-');

const merged = (entries: readonly Entry[]): readonly Siblings[] =>
  [
    ...groupBy(entries, (entry) => {
      const [field] = entry.fields;
      const isTelling = hasState(entry) || (field?.look === 'stamp' && field.was !== undefined);
      return [entry.object.kind, isTelling && field?.value].join();
    }).values(),
  ] as unknown as Siblings[];

/** Failures never fold away. */
function limited(all: readonly Siblings[], max: number): readonly [shown: readonly Siblings[], more: number] {
  if (all.length <= max) return [all, 0];
  const kept = all.toSorted((a, b) => Number(isTroubled(b[0])) - Number(isTroubled(a[0]))).slice(0, max - 1);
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
  const short =
    kind.length > letters && ABBREVIATED.test(kind) ? kind.replaceAll(/[a-z]/g, '') : elide(kind, letters);
  return siblings.length > 1 ? `${short} ×${siblings.length}` : short;
}

/** Siblings are named by what their names have in common. */
function nameBox(siblings: Siblings, letters: number, size: number): Box {
  const [[{ object, state }], colour] = [siblings, colourOf(siblings)];
  const names = siblings.map((one) => one.object.metadata.name ?? '');
  const [name = ''] = names;
  let length = Math.min(name.length, letters - 1);
  while (length > 0 && names.some((one) => !one.startsWith(name.slice(0, length)))) length -= 1;
  const common = length > 1 ? `${name.slice(0, length)}…` : `${elide(nameOf(object), letters - 3)}, …`;
  const own = name.length <= letters && object.kind !== 'Pod' ? name : elide(nameOf(object), letters);
  return recordName({ name: siblings.length > 1 ? common : own, colour, state }, size);
}

function valueOf(field: Field, { colour }: Entry, scale: Scale, { letters, isFull }: Detail): Box {
  const { was, ...rest } = field;
  const shown = was !== undefined && (was.length < 4 || (isFull && letters > 20)) ? field : rest;
  return valueBox(shown, colour, { ...scale, lettersMax: letters });
}

function cardBox(siblings: Siblings, detail: Detail, { scale, height }: CardRoom): Box {
  const [[entry], { letters, isFull }] = [siblings, detail];
  const { subject, label, padding } = scale;
  const count = Math.floor((height - (subject + label) * LINE_HEIGHT_IN_EM - padding) / (subject * 1.4 + 2));
  const shared = entry.fields.filter(({ name, value }) =>
    siblings.every(({ fields }) => fields.some((one) => one.name === name && one.value === value)),
  );
  const small = { ...scale, subject: isFull ? subject : (subject + label) / 2 };
  const fields = shared.slice(0, isFull ? clamp(count, 1, 3) : 1);
  const titleOf = ({ name }: Field) => word(elide(name, letters), label, 'var(--t2)');
  const width = Math.max(0, ...fields.map((field) => titleOf(field).width));
  const fieldBox = (field: Field) => {
    const value = valueOf(field, entry, small, detail);
    if (field.name === '' || (!isFull && SELF_EVIDENT.test(field.name))) return row({}, value);
    return isFull || field.value.length < 5
      ? row({ gap: 10, height: subject * 1.4 }, row({ width }, titleOf(field)), value)
      : column({ align: 'start' }, count > 1 && titleOf(field), value);
  };
  return column(
    { ...shapeOf(siblings), gap: 2, padding: [padding / 2, padding], justify: 'centre' },
    column(
      {},
      row({}, word(kindOf(siblings, letters + 6), label, 'var(--t2)'), row({ width: 8 })),
      nameBox(siblings, letters, subject),
    ),
    ...fields.map(fieldBox),
  );
}

function lineBox(siblings: Siblings, detail: Detail, scale: Scale, height: number): Box {
  const [[entry], { letters, isFull }] = [siblings, detail];
  const [first, ...rest] = entry.fields;
  const isOne = siblings.length === 1;
  const isChange = isOne && first?.look === 'stamp' && (isFull || first.value.length < 4);
  const fields = [
    ...(isOne && isFull ? rest.filter(({ name }) => name === 'nodeName') : []),
    ...(hasState(entry) || isChange ? entry.fields.slice(0, 1) : []),
  ];
  return row(
    { ...shapeOf(siblings), gap: 6, padding: [0, 10], height },
    word(kindOf(siblings, isFull ? letters + 6 : 15), scale.label, 'var(--t2)'),
    isOne && !(detail.isMerged && isChange) && nameBox(siblings, letters, scale.subject),
    SPACER,
    ...fields.map((field) => valueOf(field, entry, scale, { ...detail, letters: Math.max(letters, 12) })),
    row({ width: 2 }),
  );
}

const moreBox = (n: number, size: number, t: Translate): Child =>
  n > 0 && row({ justify: 'centre' }, bold(t('replay.outcome.more', { n }), size, 'var(--t2)'));

export function slotBox({ entries }: Slot, detail: Detail, room: CardRoom): Box {
  const { scale, height, t } = room;
  const max = Math.max(2, Math.floor((height + GAP) / (scale.label * LINE_HEIGHT_IN_EM + 4 + GAP)));
  const isMerged = detail.isMerged || entries.length > Math.min(max, entries.every(hasState) ? 4 : max);
  const all = isMerged ? merged(entries) : entries.map((entry): Siblings => [entry]);
  const [only] = all;
  if (only && all.length === 1) return cardBox(only, detail, room);
  const [shown, more] = limited(all, max);
  const count = shown.length + Number(more > 0);
  const pitch = Math.min(scale.subject * 2.1, (height + GAP) / count - GAP);
  const size = Math.max(
    13,
    Math.min(detail.isFull ? scale.subject : scale.label, Math.floor((pitch - 6) / 1.25)),
  );
  const small = { ...scale, subject: size, label: Math.min(size, scale.label) };
  return column(
    { gap: GAP },
    ...shown.map((siblings) => lineBox(siblings, detail, small, pitch)),
    moreBox(more, small.label, t),
  );
}

export const fittedSlotBox = (slot: Slot, width: number, room: CardRoom): Box =>
  firstFitting(Object.values(DETAILS), { width, height: room.height }, (detail) =>
    slotBox(slot, detail, room),
  );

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
  const letters = Math.floor((width - (look === 'text' ? 0 : 16)) / fitted / MONO_ADVANCE_IN_EM);
  const scale = { subject: fitted, label: fitted, gap: 2, padding: 4, lettersMax: letters };
  const box = valueOf(field, entry, scale, { ...DETAILS.terse, letters });
  const title = clipped(name, 13, width, 'var(--t2)');
  if (title.width + box.width + 4 <= width) return row({ gap: 4 }, title, box);
  return column({ align: 'start' }, isAlone && value.length < 5 && title, box);
}

/** In a narrow column. */
export function narrowSlotBox({ entries }: Slot, width: number, size: number, t: Translate): Box {
  const [shown, more] = limited(merged(entries), NARROW_LINES_MAX);
  const isAlone = shown.length === 1;
  const inner = width - (isAlone ? 12 : 14);
  const card = (siblings: Siblings) => {
    const [entry] = siblings;
    const [field] = entry.fields;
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
      clipped(kind, kind.length > 11 ? 13 : size, inner, 'var(--t2)'),
      isAlone && nameBox(siblings, Math.floor(inner / size / MONO_ADVANCE_IN_EM), size),
      isShown && narrowValue(field, entry, inner, size, isAlone),
    );
  };
  // Arrows end at a stack's frame, so that they point at none of its cards in particular.
  const frame = isAlone ? {} : { padding: 3, paint: surface(tint(QUIET, 0.1), { stroke: LINE }) };
  return column({ gap: 2, width, justify: 'centre', ...frame }, ...shown.map(card), moreBox(more, size, t));
}
