/** Records as small named cards, on one shelf for each namespace or kind. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { countWord } from '../../shapes/count.ts';
import { citeResponses } from '../command/call-evidence.ts';
import { allOf, counted, type Evidence } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, countBoxes, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { type RecordLook, recordName } from '../../shapes/things/record.ts';
import { sheetsBox } from '../parts/places.ts';
import { countOfRecords, FILTERED, lettersIn, MISSING, missingRecord, shapeOf, SIZE_MIN } from './records.ts';
import { citeRecord, kindsOf, nameIn, type Source } from './sources.ts';

const [GAP, CARD_GAP] = [4, 6];
const PADDING = [4, 8] as const;
const CARDS_MAX = 12;
const [BRIEF_FROM, MARK_WIDTH] = [440, 112];
/** Of more than a few shelves, the empty ones are only counted. */
const [FEW, SHELVES_MAX] = [3, 6];

export interface Shelf {
  readonly id: string;
  /** Its Namespace, or else the responses that have filled it. */
  readonly evidence: Evidence;
  /** Of a shelf that stands for a kind. */
  readonly kind?: string;
  /** Its namespace, or what it has in place of one. */
  readonly scope?: { readonly label: string; readonly name: string };
  /** An `absent` namespace is asked, but does not exist. */
  readonly state: 'asked' | 'absent' | 'skipped';
  /** A selector has chosen among its records. */
  readonly isSelected?: boolean;
  /** Replaces the colours of the chosen records. */
  readonly colour?: string | undefined;
  /** What it says if it is empty, unless its title names the kind. */
  readonly nothing?: string;
  /** They have their colour, and the others are grey. */
  readonly chosen: readonly KeyedObject[];
  readonly others: readonly KeyedObject[];
  readonly missing: readonly KeyedObject[];
}

export interface ShelfRoom {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly scale: Scale;
  readonly width: number;
  readonly height: number;
  /** False in etcd. */
  readonly isCopy: boolean;
}

const missingOf = (source: Source): readonly KeyedObject[] =>
  source.missing.map((name) => missingRecord(name, source));

function scopeOf(name: string, { isNamespaced }: Source, t: Translate): NonNullable<Shelf['scope']> {
  if (name !== '') return { label: t('replay.read.namespace'), name };
  return { label: t(isNamespaced ? 'replay.read.allNamespaces' : 'replay.read.clusterScoped'), name };
}

export const groupId = ({ resource }: Source): string => `source:${resource}`;

export const kindShelf = (source: Source, t: Translate, hasScope: boolean): Shelf => ({
  id: groupId(source),
  evidence: citeResponses(source.calls),
  kind: source.kind,
  colour: source.colour,
  ...(source.unused?.[0] && {
    scope: { label: t('replay.read.users', { n: source.returned.length }), name: '' },
  }),
  ...(hasScope && { scope: scopeOf(source.namespace, source, t) }),
  state: 'asked',
  chosen: source.returned,
  others: source.unused ?? [],
  missing: missingOf(source),
});

/** The namespaces that are read come first, and then one that has an object with the missing name. */
export function namespaceShelves(source: Source, cluster: Snapshot, t: Translate): readonly Shelf[] {
  const { namespace, returned, others, elsewhere, missing } = source;
  const chosen = new Set([...returned, ...elsewhere.filter((one) => missing.includes(nameIn(one)))]);
  const isAlike = (one: KeyedObject) => Number(nameIn(one).startsWith(missing[0]?.slice(0, 3) ?? ''));
  const all = [...chosen, ...others.toSorted((a, b) => isAlike(b) - isAlike(a)), ...elsewhere];
  const groups = groupBy([...new Set(all)], ({ object }) => object.metadata.namespace ?? '');
  const names = namespace !== '' || groups.size === 0 ? [namespace, ...groups.keys()] : groups.keys();
  return [...new Set(names)].map((name): Shelf => {
    const records = groups.get(name) ?? [];
    const isAbsent = name !== '' && cluster.get(`namespaces/${name}`) === undefined;
    return {
      id: `namespace:${name}`,
      evidence: name === '' ? citeResponses(source.calls) : cluster.evidenceOf(`namespaces/${name}`),
      scope: scopeOf(name, source, t),
      nothing: t('replay.read.nothing', { resource: kindsOf(source) }),
      state: namespace !== '' && name !== namespace ? 'skipped' : isAbsent ? 'absent' : 'asked',
      chosen: records.filter((one) => chosen.has(one)),
      others: records.filter((one) => !chosen.has(one)),
      isSelected: source.selector !== '',
      missing: name === namespace ? missingOf(source) : [],
    };
  });
}

/** How the cards of a shelf are drawn. Without `lines` of their own, they stand beside its title. */
interface Form {
  readonly size: number;
  readonly lines: number;
  /** They have their kind above their name. */
  readonly isLarge?: boolean;
}

/** An Event goes by its reason. */
function cardBox(
  one: KeyedObject,
  look: RecordLook,
  { size, isLarge }: Form,
  width: number,
  t: Translate,
): Box {
  const name = one.object.kind === 'Event' ? String(one.object['reason']) : nameIn(one);
  const isMissing = look.state === 'missing';
  const tone = isMissing ? 'bad' : one.object['type'] === 'Warning' && 'warning';
  const mark = tone && icon(tone, size, TONES[tone]);
  const room = width - 24 - (mark ? size + GAP : 0);
  const font =
    [size, Math.min(size, 16)].find((own) => name.length <= lettersIn(room, own)) ?? Math.min(size, SIZE_MIN);
  const title = recordName({ name: elide(name, lettersIn(room, font)), colour: look.colour }, font);
  return row(
    {
      ...shapeOf(one, look),
      gap: GAP,
      padding: isLarge ? [4, 8] : [size / 8, 6],
      grow: Number(isLarge === true),
    },
    mark,
    column(
      {},
      (isLarge || isMissing) &&
        clipped(isMissing ? t('replay.read.missing') : one.object.kind, SIZE_MIN, room, 'var(--t2)'),
      title,
    ),
    row({ width: isLarge ? 4 : 1 }),
  );
}

/** As many cards as fit on their lines, and a count of the others. */
export function cardsBox(shelf: Shelf, room: ShelfRoom, form: Form): Box {
  const { cluster, width, isCopy, scale } = room;
  const all = [
    ...shelf.missing.map((one) => [one, MISSING] as const),
    ...shelf.chosen.map(
      (one) => [one, { colour: shelf.colour ?? cluster.colourOf(one.object), isCopy }] as const,
    ),
    ...shelf.others.map((one) => [one, { ...FILTERED, isCopy }] as const),
  ];
  const small = { ...form, size: Math.min(form.size, scale.label) };
  // Beside a title, a name is either whole or left out.
  const widthMax = form.lines > 0 ? width - (all.length > 1 ? 34 : 0) : Number.MAX_SAFE_INTEGER;
  const cards = all
    .slice(0, CARDS_MAX)
    .map(([one, look]) => cardBox(one, look, look.colour === QUIET ? small : form, widthMax, room.t));
  const cited = all.map(([one]) => citeRecord(one));
  for (let count = cards.length; count > 0; count -= 1) {
    const rest =
      all.length > count ? [row({}, countWord('+', cited.slice(count), scale.label, 'var(--t2)'))] : [];
    const box = wrapped(width, CARD_GAP, [...cards.slice(0, count), ...rest]);
    if (box.children.length <= Math.max(1, form.lines) && box.width <= width) return box;
  }
  const colours = all.slice(0, 3).map(([, { colour }]) => colour);
  return row(
    { gap: GAP },
    sheetsBox(colours, form.size * 1.2, isCopy),
    countWord('×', cited, scale.label, 'var(--t2)'),
  );
}

function emptyBox({ state, nothing }: Shelf, { t, width }: ShelfRoom, { size, lines }: Form): Box {
  const note =
    state === 'absent'
      ? t('replay.read.noSuchNamespace')
      : (lines > 0 && nothing) || t('replay.read.noRecords');
  const text = clipped(note, size, width - 16, 'var(--t2)');
  const paint = surface('none', { stroke: QUIET, strokeWidth: 1.4, isDashed: true });
  return row({ padding: [size / 8, 8], justify: 'centre', paint, grow: Math.sign(lines) }, text);
}

function titleBox(
  { kind, scope, state }: Shelf,
  { scale: { label } }: ShelfRoom,
  size: number,
  width: number,
): Box {
  const colour = { asked: INK, absent: inkOf(TONES.bad), skipped: 'var(--t2)' }[state];
  const own = kind !== undefined && clipped(kind, size, width, INK, true);
  const placeOf = (font: number, hasLabel: boolean) =>
    row(
      { gap: 5 },
      scope && hasLabel && scope.label !== '' && word(scope.label, font, 'var(--t2)'),
      scope && scope.name !== '' && code(elide(scope.name, 24), font, colour),
    );
  const small = Math.min(label, SIZE_MIN);
  const forms = [placeOf(label, true), placeOf(small, true), placeOf(small, false)];
  return row({ gap: 8 }, own, scope && forms.find((one) => one.width <= width - (own ? own.width + 8 : 0)));
}

/** Whether a namespace is read. Its words get only the room that is left. */
function markBox(
  { state, kind, isSelected, chosen, others }: Shelf,
  { scale, t }: ShelfRoom,
  width: number,
): Child {
  if (kind !== undefined || state === 'absent') return false;
  const [symbol, colour] =
    state === 'skipped' ? (['barrier', 'var(--t2)'] as const) : (['good', TONES.good] as const);
  const counts = { n: chosen.length, total: chosen.length + others.length };
  const name = state === 'asked' && isSelected && counts.total > 0 ? 'matches' : state;
  const text = bold(t(`replay.read.${name}`, counts), SIZE_MIN, inkOf(colour));
  const evidence = name === 'matches' ? allOf(countOfRecords(chosen), countOfRecords(others)) : undefined;
  return row(
    { gap: GAP, evidence },
    icon(symbol, scale.label, colour),
    text.width + scale.label + GAP <= width && text,
  );
}

const PAINTS = {
  asked: surface(GROUND, { stroke: 'var(--t2)', strokeWidth: 1.5, radius: 9 }),
  absent: surface(GROUND, { stroke: TONES.bad, strokeWidth: 1.5, radius: 9, isDashed: true }),
  skipped: surface('none', { stroke: LINE, strokeWidth: 1.5, radius: 9 }),
};

function shelfBox(shelf: Shelf, room: ShelfRoom, form: Form): Box {
  const { id, state, chosen, others, missing } = shelf;
  const [isSkipped, isBeside] = [state === 'skipped', form.lines === 0];
  const inner = room.width - 2 * PADDING[1] - (shelf.kind === undefined ? room.scale.label + 16 : 0);
  // Beside its cards, a skipped namespace gives up its label for the words of its mark.
  const isBrief = isBeside && isSkipped && inner > BRIEF_FROM;
  const brief = { ...shelf, scope: { label: '', name: shelf.scope?.name ?? '' } };
  const title = titleBox(isBrief ? brief : shelf, room, form.size, inner - (isBeside ? form.size * 6.5 : 0));
  const width = isBeside ? inner - title.width - (isBrief ? MARK_WIDTH : 16) : room.width - 2 * PADDING[1];
  const cards =
    chosen.length + others.length + missing.length > 0
      ? cardsBox(shelf, { ...room, width }, form)
      : emptyBox(shelf, room, form);
  const mark = markBox(shelf, room, inner - title.width - (isBeside ? cards.width : 0));
  const options = { id, gap: GAP, padding: PADDING, paint: PAINTS[state], grow: isSkipped ? 0 : 1 };
  return isBeside
    ? row({ ...options, gap: 8 }, title, cards, SPACER, mark)
    : column(options, row({}, title, SPACER, mark), column({ grow: 1, justify: 'centre' }, cards));
}

export interface Shelves {
  readonly box: Box;
  readonly shown: readonly Shelf[];
}

const isFilled = ({ chosen, missing }: Shelf): boolean => chosen.length + missing.length > 0;

function restOf(left: readonly Shelf[], t: Translate): string {
  const n = left.length;
  if (left[0]?.kind === undefined) return t('replay.read.otherNamespaces', { n });
  return t(left.some(isFilled) ? 'replay.read.otherKinds' : 'replay.read.emptyKinds', { n });
}

/** The largest form that has every chosen record, or else the fullest. Skipped shelves give up their room first, and then empty ones. */
export function shelvesOf(shelves: readonly Shelf[], room: ShelfRoom): Shelves {
  const { subject, label } = room.scale;
  const rankOf = (shelf: Shelf) => (shelf.state === 'skipped' ? 2 : 0) + (isFilled(shelf) ? 0 : 1);
  const ranked = shelves.toSorted((a, b) => rankOf(a) - rankOf(b));
  const asked = shelves.filter(({ state }) => state !== 'skipped');
  const wanted = asked.length > FEW ? asked.filter(isFilled).length || FEW : Math.max(2, asked.length + 1);
  const most = Math.min(shelves.length, SHELVES_MAX, wanted);
  const build = (form: Form, count: number): Shelves => {
    const shown = shelves.filter((shelf) => ranked.indexOf(shelf) < count);
    const boxOf = (shelf: Shelf) =>
      shelfBox(shelf, room, shelf.state === 'skipped' && asked.length > 0 ? { size: label, lines: 0 } : form);
    const left = ranked.slice(count);
    const rest = left.length > 0 && {
      ...clipped(restOf(left, room.t), SIZE_MIN, room.width, 'var(--t2)'),
      evidence: counted(left),
    };
    return { shown, box: column({ gap: GAP }, ...shown.map(boxOf), rest) };
  };
  const keys = new Set(ranked.slice(0, most).flatMap(({ chosen }) => chosen.map(({ key }) => key)));
  const fits = ({ box }: Shelves) => box.height <= room.height;
  const countOf = ({ box }: Shelves) => countBoxes(box, ({ target }) => keys.has(target?.id ?? ''));
  const hasKinds = shelves[0]?.kind !== undefined;
  const large = [
    ...(hasKinds || asked.length + keys.size === 0 ? [] : [{ size: subject, lines: 2, isLarge: true }]),
    ...(asked.length === 0 ? [] : [3, 0].map((lines) => ({ size: subject, lines }))),
  ].map((form) => build(form, most));
  const whole = large.find((one) => fits(one) && countOf(one) === keys.size);
  if (whole) return whole;
  const small = [4, 3, 2, 1, 0]
    .map((lines) => build({ size: label, lines }, most))
    .filter(fits)
    .toSorted((a, b) => countOf(b) - countOf(a));
  if (small[0] && countOf(small[0]) > 0) return small[0];
  const fewer = Array.from({ length: most - 1 }, (_, i) => most - 1 - i).flatMap((count) =>
    [0, 1].map((lines) => build({ size: label, lines }, count)),
  );
  const rest = [...small, ...fewer.filter(fits)];
  return rest.find((one) => countOf(one) > 0) ?? rest[0] ?? build({ size: label, lines: 0 }, 1);
}
