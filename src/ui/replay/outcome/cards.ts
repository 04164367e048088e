/** Draws a slot as a stack of cards. Each card says as much as fits into its room. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { counted } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { clamp, type Size } from '../../diagram/geometry.ts';
import { elide, LINE_HEIGHT_IN_EM, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  clipped,
  icon,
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
import { recordPaint } from '../../shapes/things/record.ts';
import { nameOf } from '../../story/poses/names.ts';
import { linesBox } from '../parts/lines-box.ts';
import { sheetsBox } from '../parts/places.ts';
import { titleOf } from '../parts/title.ts';
import { times } from './path.ts';
import { isPod } from './result.ts';
import {
  fieldsOf,
  hasState,
  isCounted,
  kindOf,
  lettersIn,
  limited,
  merged,
  moreCount,
  nameBox,
  shapeOf,
  type Siblings,
} from './siblings.ts';
import { stepsBox } from './steps-box.ts';
import type { CuedField, Entry, Slot } from './entry.ts';

/** What a card asks room for. */
export interface Detail {
  readonly size: number;
  readonly letters: number;
  readonly fields: number;
}

export const DETAILS = {
  full: { size: 20, letters: 28, fields: 3 },
  usual: { size: 16, letters: 28, fields: 2 },
  short: { size: 14, letters: 22, fields: 1 },
  terse: { size: 13, letters: 12, fields: 1 },
} as const satisfies Record<string, Detail>;

export interface CardRoom {
  readonly scale: Scale;
  readonly height: number;
  readonly t: Translate;
}

interface Card {
  readonly siblings: Siblings;
  readonly kind: Box;
  readonly fields: readonly Field[];
  readonly scale: Scale;
  readonly height: number;
  /** How many lines of text that height holds. */
  readonly lines: number;
  readonly isSide: boolean;
}

export const FIELDS_MAX = 4;
const [GAP, PADDING, CORNER] = [4, 10, 11];
const SMALLEST = 13;
const STEPS_HEIGHT_MIN = 18;
const STAGES_WIDTH_MIN = 100;
/** The least height of a card: in general, and among folded records. */
const [LINE_MIN, FOLDED_LINE_MIN] = [20, 26];
/** How many records get a card each: if they are deleted or beside the chain, in general, and if all are Pods. */
const [MINOR_MAX, CARDS_MAX, PODS_MAX] = [2, 4, 6];
const [LETTERS_MIN, OWNER_LETTERS_MAX] = [10, 14];
const SELF_EVIDENT = /^(?:status|nodeName|podIP|image|selector|type|)$/;

const fits = (box: Box, { width, height }: Size): boolean =>
  box.width <= width + 0.01 && box.height <= height + 0.01;
const widthOfLetters = (letters: number, size: number): number => letters * size * MONO_ADVANCE_IN_EM;

/** It looks like a stored record, so that it does not read as more of the card beside it. */
const moreBox = (hidden: readonly Entry[], size: number, t: Translate): Child =>
  hidden.length > 0 &&
  row(
    {
      evidence: counted(hidden),
      justify: 'centre',
      grow: 1,
      paint: recordPaint({ colour: TONES.plain, state: 'stored', role: 'subject' }),
    },
    bold(t('replay.outcome.more', { n: hidden.length }), size, 'var(--t2)'),
  );

/** Two records have room for their whole names. */
const LISTED_FROM = 3;

/** In a list, the owner's name tells ReplicaSets and EndpointSlices apart better than their suffixes. */
function shortNameOf(entry: Entry, count: number): string {
  const { name = '', ownerReferences: [owner] = [] } = entry.object.metadata;
  if (isReleaseSecretKey(entry.key)) return name.replace(/^sh\.helm\.release\.v1\./, '…');
  if (owner === undefined || entry.isApp) return entry.title ?? titleOf(entry.object);
  if (count === 1 || isPod(entry)) return nameOf(entry.object);
  if (count < LISTED_FROM) return name;
  return owner.name.length <= OWNER_LETTERS_MAX && name.startsWith(`${owner.name}-`)
    ? `${owner.name}-…`
    : nameOf(entry.object);
}

/** The deleted dependents of several apps are counted by app. Their suffixes would not say whose they were. */
function listedOf(siblings: Siblings): Siblings {
  if (!siblings.every((one) => one.state === 'gone' && one.owner)) return siblings;
  const apps = [...groupBy(siblings, ({ object }) => appOf(object).name)];
  const entries = apps.map(([name, own]) => ({
    ...(own[0] as Entry),
    evidence: counted(own),
    title: times(name, own.length),
    isApp: true,
  }));
  return apps.length > 1 ? (entries as unknown as Siblings) : siblings;
}

/** Whole names come before large ones. Then a list loses whole items, and only at last do names lose their middle. */
function namesBox(all: Siblings, size: number, room: Size, isOptional = false): Child {
  const siblings = listedOf(all);
  const { length } = siblings;
  const listOf = (name: (entry: Entry) => string, at: number, count = length) =>
    wrapped(room.width, 0, [
      ...siblings
        .slice(0, count)
        .map((one, i) => row({}, nameBox(one, name(one), at), i < length - 1 && row({ width: at * 0.6 }))),
      ...(count < length ? [moreCount(siblings.slice(count), at)] : []),
    ]);
  const [whole, short] = [
    ({ title, object }: Entry) => title ?? titleOf(object),
    (one: Entry) => shortNameOf(one, length),
  ];
  const sizes = [size, 18, 16, 14, SMALLEST].filter((one) => one <= size);
  const letters = lettersIn(room.width, SMALLEST);
  const complete = [
    ...sizes.filter((at) => at >= size * 0.8).map((at) => listOf(whole, at)),
    ...sizes.map((at) => listOf(short, at)),
    ...(isOptional ? sizes : []).map((at) => listOf((one) => one.brief ?? short(one), at)),
  ].find((box) => fits(box, room));
  if (complete || isOptional) return complete;
  const counts = Array.from({ length: Math.min(length, 12) }, (_, i) => i + 1).toReversed();
  const elided = (one: Entry) => elide(short(one), Math.max(LETTERS_MIN, letters - Number(length > 1)));
  return [short, elided]
    .flatMap((name) => counts.map((count) => listOf(name, SMALLEST, count)))
    .find((box) => fits(box, room));
}

/** From the fullest to the narrowest. */
function plainForms(field: Field, { siblings: [{ colour, state }], scale, lines }: Card): readonly Box[] {
  if (state === 'gone') return [bold(field.value, scale.label, 'var(--t2)')];
  const { was = '', ...latest } = field;
  // Only a change is worth showing in part. Any other value is whole, or left out.
  const boxOf = (one: Field, letters: number) =>
    valueBox(one, colour, {
      ...scale,
      lettersMax: field.look === 'stamp' ? letters : Number.POSITIVE_INFINITY,
    });
  const [full, value] = [
    boxOf(field, scale.lettersMax * 2),
    boxOf(was.length < 4 ? field : latest, scale.lettersMax),
  ];
  const isEvident = SELF_EVIDENT.test(field.name);
  if (field.name === '' || (isEvident && lines < 3)) return [row({}, full), row({}, value)];
  const title = word(elide(field.name, scale.lettersMax), scale.label, 'var(--t2)');
  return [
    row({ gap: 4 }, title, SPACER, full),
    ...(lines > 4 && /^(?:true|false)$/.test(was) ? [column({ align: 'start' }, title, full)] : []),
    row({ gap: 4 }, title, SPACER, value),
    ...(lines > 3 ? [column({ align: 'start' }, title, value)] : []),
    ...(isEvident ? [row({}, value)] : []),
  ];
}

const fieldForms = ({ cue, ...field }: CuedField, card: Card): readonly Box[] =>
  plainForms(field, card).map((box) => (cue === undefined ? box : { ...box, cue }));

/** The fields that a card needs room for. On one or two lines, those are a state, a change and a Pod's place. */
function neededOf({ siblings: [entry], fields, lines }: Card, detail: Detail): readonly Field[] {
  const isShort = ({ look, value }: Field) => look === 'stamp' || value.length <= DETAILS.full.letters;
  if (lines > 2) return fields.filter(isShort).slice(0, Math.min(detail.fields, lines - 2));
  if (entry.state === 'gone') return detail.fields > 1 ? fields : [];
  return fields
    .slice(0, Math.min(detail.fields, 2))
    .filter(({ name, look }, i) =>
      i === 0 ? hasState(entry) || look === 'stamp' : isPod(entry) && name !== 'image',
    );
}

/** The kind and the count are the subject, with the state below them or beside them. */
function countBox(card: Card): Box {
  const {
    siblings,
    fields: [field],
    scale,
    height,
  } = card;
  const kind = row({}, bold(kindOf(siblings, 14, 24), scale.subject), row({ width: CORNER }));
  const state =
    field &&
    hasState(siblings[0]) &&
    fieldForms(field, { ...card, scale: { ...scale, subject: scale.label } }).at(-1);
  const stacked = column({ align: 'start' }, kind, state);
  return stacked.height <= height - 2 ? stacked : row({}, kind, SPACER, state, row({ width: CORNER }));
}

function leastWidthOf(card: Card, detail: Detail): number {
  if (isCounted(card.siblings, card.isSide)) return countBox(card).width + 2 * PADDING;
  const [{ kind, scale, lines }, siblings] = [card, listedOf(card.siblings)];
  const lengths = siblings.map((one) => shortNameOf(one, siblings.length).length);
  const letters =
    lengths.reduce((sum, length) => sum + length + 1, -1) /
    (siblings.length > 1 ? Math.max(1, lines - 1) : 1);
  const name = widthOfLetters(Math.min(Math.max(letters, ...lengths), detail.letters + 2), scale.subject);
  const values = neededOf(card, detail).map((field) => {
    const forms = fieldForms(field, card);
    return (forms[detail.fields > 1 ? 3 - detail.fields : -1] ?? (forms.at(-1) as Box)).width + 8;
  });
  const [first = 0, second = 0] = values;
  const [entry, other] = siblings;
  const brief = other ? 0 : widthOfLetters((entry.brief ?? shortNameOf(entry, 1)).length, SMALLEST);
  const inline = card.isSide && detail === DETAILS.short ? Math.min(brief, name) : name;
  const width =
    lines === 1
      ? kind.width + 8 + (detail === DETAILS.terse ? 0 : inline) + first + second + CORNER
      : lines === 2 || siblings.length > 1
        ? Math.max(kind.width + first + CORNER, name + second)
        : Math.max(kind.width + CORNER, name, ...values);
  return width + 2 * PADDING;
}

const fittedField = (field: Field | undefined, card: Card, room: Size): Box | undefined =>
  field && fieldForms(field, card).find((box) => fits(box, room));

/** The kind, the name, and up to two values. */
function lineOf(card: Card, detail: Detail, width: number): Box {
  const { siblings, kind, fields, scale, height } = card;
  const needed = neededOf(card, detail);
  let free = width - kind.width - CORNER - 8;
  const take = (box: Child) => {
    free -= box ? box.width + 8 : 0;
    return box;
  };
  const valueOf = (field: Field) => take(fittedField(field, card, { width: free - 8, height }));
  const values = needed.map(valueOf);
  const name = namesBox(
    siblings,
    scale.subject,
    { width: free, height: scale.subject * LINE_HEIGHT_IN_EM },
    card.isSide,
  );
  free -= name ? name.width : 0;
  const others = card.isSide ? [] : fields.slice(needed.length, 1).map(valueOf);
  return row(
    {},
    kind,
    row({ width: 8 }),
    name,
    SPACER,
    ...[...values, ...others].toReversed().map((box) => box && row({}, row({ width: 8 }), box)),
    row({ width: CORNER }),
  );
}

/** The first value is beside the kind, and the second beside the name. */
function blockOf(card: Card, width: number): Box {
  const { siblings, kind, fields, scale, height } = card;
  const flat = { ...card, lines: 2 };
  const beside = { width: width - kind.width - CORNER - 8, height };
  const lead = fields.findIndex((field) => fittedField(field, flat, beside));
  const first = fittedField(fields[lead], flat, beside);
  const head = row({}, kind, SPACER, first, row({ width: CORNER }));
  const room = { width, height: Math.max(height - head.height - 4, SMALLEST * LINE_HEIGHT_IN_EM) };
  const name = namesBox(siblings, Math.max(scale.subject, siblings[0].state === 'gone' ? 16 : 0), room);
  const second = fittedField(fields[lead + 1], flat, { ...room, width: width - (name ? name.width : 0) - 8 });
  return column({}, head, row({}, name, SPACER, second));
}

/** One field on each line. The name is beside the kind if that makes room for another field. */
function sheetOf(card: Card, width: number): Box {
  const { siblings, kind, fields, scale, height, lines } = card;
  const name = namesBox(siblings, scale.subject, { width, height: scale.subject * LINE_HEIGHT_IN_EM });
  const inline = row({ gap: 8 }, kind, name, row({}));
  const head = inline.width <= width && fields.length > lines - 2 ? inline : column({}, kind, name);
  let free = height - head.height - 4;
  const values = fields.slice(0, FIELDS_MAX).map((field, i) => {
    const room = { width, height: free - 2 };
    const cut = { ...field, value: elide(field.value, Math.max(4, lettersIn(width - 40, scale.subject))) };
    const isVital = i === 0 && (field.look === 'stamp' || hasState(siblings[0]) || fields.length === 1);
    const box = fittedField(field, card, room) ?? fittedField(isVital ? cut : undefined, card, room);
    free -= box ? box.height + 2 : 0;
    return box;
  });
  return column({ gap: 2 }, head, ...values);
}

function stackOf({ entries, isSide }: Slot, height: number): ReturnType<typeof limited> {
  const isFolded = entries.some((entry) => entry.isFolded);
  const max = Math.max(2, Math.floor((height + GAP) / ((isFolded ? FOLDED_LINE_MIN : LINE_MIN) + GAP)));
  if (isFolded) {
    const all = merged(entries, Math.min(max, CARDS_MAX));
    const open = all.filter((siblings) => !isCounted(siblings, true)).length;
    // If not all fit, those with a problem get the room.
    return limited(all, all.length > max && open > 0 ? Math.min(max, open + 1) : max);
  }
  const arePods = entries.every((entry) => isPod(entry) && entry.state === 'stored');
  const isMinor = isSide || entries.every(({ state, isUnwritten }) => state === 'gone' || isUnwritten);
  // The Pods of several owners get one card for each owner.
  const podsMax = new Set(entries.map(({ owner }) => owner?.id)).size > 1 ? 1 : PODS_MAX;
  const isApart =
    entries.length <= Math.min(max, arePods ? podsMax : isMinor ? MINOR_MAX : CARDS_MAX) &&
    !entries.some(({ isNameless }) => isNameless);
  return limited(isApart ? entries.map((entry): Siblings => [entry]) : merged(entries, max), max);
}

function cardsOf(slot: Slot, detail: Detail, { scale, height: total, t }: CardRoom): readonly Card[] {
  const [shown, more] = stackOf(slot, total);
  const height = (total + GAP) / (shown.length + Number(more.length > 0)) - GAP;
  const size = clamp(
    Math.floor((height - 4) / LINE_HEIGHT_IN_EM),
    SMALLEST,
    Math.min(detail.size, slot.isSide && !slot.entries.some(({ isFolded }) => isFolded) ? 16 : scale.subject),
  );
  const label = Math.min(size, scale.label, detail === DETAILS.full ? 16 : 15);
  const lines =
    1 +
    Math.max(
      0,
      Math.floor((height - 4 - label * LINE_HEIGHT_IN_EM) / (size * LINE_HEIGHT_IN_EM + (size > 14 ? 5 : 2))),
    );
  return shown.map((siblings) => ({
    siblings,
    kind: word(kindOf(siblings, detail.letters + 2, 32), label, 'var(--t2)'),
    fields: fieldsOf(siblings, t),
    scale: { ...scale, subject: size, label, lettersMax: Math.max(26, detail.letters) },
    height,
    lines: siblings.length === 1 && siblings[0].state === 'gone' ? Math.min(2, lines) : lines,
    isSide: slot.isSide,
  }));
}

export const cardCountOf = (slot: Slot, height: number): number => stackOf(slot, height)[0].length;

export const slotWidthOf = (slot: Slot, detail: Detail, room: CardRoom): number =>
  Math.max(...cardsOf(slot, detail, room).map((card) => leastWidthOf(card, detail)));

/** Undefined if the card is too small for it. */
function historyOf(card: Card, width: number, t: Translate): Box | undefined {
  const { siblings, kind, fields, scale, height } = card;
  const [{ steps, colour, state }] = siblings;
  const beside = { width: width - kind.width - CORNER - 8, height };
  const value = fittedField(
    fields[0],
    { ...card, lines: 2, scale: { ...scale, subject: scale.label } },
    beside,
  );
  const axis = row(
    { gap: 3 },
    word(t('replay.outcome.overTime'), SMALLEST, 'var(--t2)'),
    icon('plain', SMALLEST, QUIET),
  );
  if (!steps || !value) return undefined;
  const head = row(
    { gap: 8 },
    kind,
    axis.width + value.width + 24 <= beside.width && axis,
    SPACER,
    value,
    row({ width: CORNER - 8 }),
  );
  const room = { width, height: height - head.height - 10 };
  return room.height < STEPS_HEIGHT_MIN
    ? undefined
    : column({ gap: 2 }, head, stepsBox(steps, state === 'gone' ? QUIET : colour, room));
}

/** In place of their names, if there is room for all. */
const sheetsOf = (siblings: Siblings, room: Size): Child =>
  [46, 30, 22, 16]
    .map((height) =>
      sheetsBox(
        siblings.map(({ colour }) => colour),
        height,
      ),
    )
    .find((box) => fits(box, { ...room, height: room.height - 4 }));

function contentOf(card: Card, detail: Detail, width: number): Box {
  if (isCounted(card.siblings, card.isSide)) {
    const head = countBox({ ...card, height: 0 });
    const room = { width, height: card.height - head.height - 6 };
    // A generated name says little, except for the Pods that are also on the nodes.
    const [entry] = card.siblings;
    const isTelling = isPod(entry) || !entry.object.metadata.ownerReferences;
    const names =
      isTelling &&
      head.width <= width &&
      (entry.isNameless
        ? sheetsOf(card.siblings, room)
        : namesBox(card.siblings, card.scale.label, room, true));
    return names ? column({ gap: entry.isNameless ? 4 : 0 }, head, names) : countBox(card);
  }
  if (card.lines === 1) return lineOf(card, detail, width);
  return card.lines === 2 || card.siblings.length > 1 ? blockOf(card, width) : sheetOf(card, width);
}

/** Adds the two stages of a Pod's deletion, if the card has room. */
function withStages(content: Box, { siblings, height, scale }: Card, width: number, t: Translate): Box {
  if (!siblings.every(({ wasTerminating }) => wasTerminating)) return content;
  const style = { size: Math.min(14, scale.label), colour: 'var(--t2)' };
  const stages = linesBox(t('replay.outcome.markedThenRemoved'), width, style, { align: 'start' });
  const box = column({ gap: 2 }, content, stages);
  return box.height + 6 <= height && width >= STAGES_WIDTH_MIN ? box : content;
}

export function slotBox(slot: Slot, width: number, room: CardRoom): Box {
  const detail =
    Object.values(DETAILS).find((one) => slotWidthOf(slot, one, room) <= width + 0.01) ?? DETAILS.terse;
  const [cards, inner] = [cardsOf(slot, detail, room), width - 2 * PADDING];
  const lines = cards.map((card) => ({ ...card, lines: 1 }));
  // A long stack reads best as a table.
  const isTable =
    cards.length > 2 &&
    lines.every(
      (card) => card.siblings.length === 1 && leastWidthOf(card, detail) <= width && detail !== DETAILS.terse,
    );
  const boxes = (isTable ? lines : cards).map((card) => {
    const content =
      historyOf(card, inner, room.t) ?? withStages(contentOf(card, detail, inner), card, inner, room.t);
    const height = clamp(
      Math.max(content.height + 18, cards.length > 2 ? 0 : 84),
      content.height,
      Math.max(content.height, card.height),
    );
    // Single cards are stretched to one height, and their headings stay level.
    const padding = [(height - content.height) / 2, PADDING] as const;
    return column({ ...shapeOf(card.siblings), padding, grow: 1 }, content);
  });
  return column(
    { gap: GAP },
    moreBox(stackOf(slot, room.height)[1], cards[0]?.scale.subject ?? SMALLEST, room.t),
    ...boxes,
  );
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
  const fitted = Math.min(size, value.length > 9 ? SMALLEST : size);
  const lettersMax = lettersIn(
    width - (look === 'text' ? 0 : 16) - (look === 'stamp' && tone !== 'plain' ? 18 : 0),
    fitted,
  );
  const { was = '', ...latest } = field;
  const box = valueBox(was.length < 4 ? field : latest, entry.colour, {
    subject: fitted,
    label: fitted,
    gap: 2,
    padding: 4,
    lettersMax,
  });
  const title = clipped(name, SMALLEST, width, 'var(--t2)');
  if (title.width + box.width + 4 <= width) return row({ gap: 4 }, title, box);
  return column({ align: 'start' }, isAlone && value.length < 5 && title, box);
}

/** In a narrow column. */
export function narrowSlotBox(
  { entries, isSide }: Slot,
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
    const kind = kindOf(siblings, 14, 18);
    const title = linesBox(
      kind,
      inner,
      { size: kind.length > lettersIn(inner, size) ? 13 : size, colour: 'var(--t2)' },
      { align: 'start' },
    );
    const isNamed = !isCounted(siblings, isSide);
    const isTall = isAlone || max > 5;
    const beside = { width: inner - title.width - 6 - CORNER, height: title.height };
    return column(
      {
        ...shapeOf(siblings),
        padding: isAlone ? [3, 6] : [1, 4],
        grow: Number(isAlone),
        justify: 'centre',
        align: 'start',
      },
      isTall ? title : row({ gap: 6 }, title, isNamed && namesBox(siblings, size, beside, true)),
      isTall &&
        isNamed &&
        namesBox(siblings, size, {
          width: inner,
          height: size * LINE_HEIGHT_IN_EM * (isAlone && max > 5 ? 2 : 1),
        }),
      isShown && narrowValue(field, entry, inner, size, isAlone),
    );
  };
  // Arrows end at a stack's frame, so that they point at none of its cards in particular.
  const frame = isAlone ? {} : { padding: 3, paint: surface(tint(QUIET, 0.1), { stroke: LINE }) };
  return column({ gap: 2, width, justify: 'centre', ...frame }, moreBox(more, size, t), ...shown.map(card));
}
