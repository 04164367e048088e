/** Records as small named cards, on one shelf for each namespace or kind. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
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
import { absentRecord, FILTERED, lettersIn, MISSING, shapeOf, SIZE_MIN } from './records.ts';
import { nameIn, type Source } from './sources.ts';

const GAP = 4;
const PADDING = [4, 8] as const;
const CARDS_MAX = 12;
const [ASKED_MAX, UNASKED_MAX] = [6, 2];

export interface Shelf {
  readonly id: string;
  /** Of a shelf that stands for a kind. */
  readonly kind?: string;
  /** Its namespace, or what it has in place of one. */
  readonly scope?: { readonly label: string; readonly name: string };
  /** An `absent` namespace is asked, but does not exist. */
  readonly state: 'asked' | 'absent' | 'skipped';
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

const missingOf = ({ resource, kind, missing }: Source): readonly KeyedObject[] =>
  missing.map((name) => absentRecord(resource, kind, name));

function scopeOf(name: string, { isNamespaced }: Source, t: Translate): NonNullable<Shelf['scope']> {
  if (name !== '') return { label: t('replay.read.namespace'), name };
  return { label: t(isNamespaced ? 'replay.read.allNamespaces' : 'replay.read.clusterScoped'), name };
}

export const groupId = ({ resource }: Source): string => `source:${resource}`;

export const kindShelf = (source: Source, t: Translate, hasScope: boolean): Shelf => ({
  id: groupId(source),
  kind: source.kind,
  ...(hasScope && { scope: scopeOf(source.namespace, source, t) }),
  state: 'asked',
  chosen: source.returned,
  others: [],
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
      scope: scopeOf(name, source, t),
      state: namespace !== '' && name !== namespace ? 'skipped' : isAbsent ? 'absent' : 'asked',
      chosen: records.filter((one) => chosen.has(one)),
      others: records.filter((one) => !chosen.has(one)),
      missing: name === namespace ? missingOf(source) : [],
    };
  });
}

/** An Event goes by its reason. */
function cardBox(one: KeyedObject, look: RecordLook, size: number, width: number): Box {
  const name = one.object.kind === 'Event' ? String(one.object['reason']) : nameIn(one);
  const mark = look.state === 'missing' && icon('bad', size, TONES.bad);
  const room = width - 20 - (mark ? size + GAP : 0);
  const font =
    [size, Math.min(size, 16)].find((own) => name.length <= lettersIn(room, own)) ?? Math.min(size, SIZE_MIN);
  return row(
    { ...shapeOf(one, look), gap: GAP, padding: [size / 8, 6] },
    mark,
    recordName({ name: elide(name, lettersIn(room, font)), colour: look.colour }, font),
    row({ width: 3 }),
  );
}

/** As many cards as fit on these lines, and a count of the others. */
export function cardsBox(shelf: Shelf, room: ShelfRoom, size: number, linesMax: number): Box {
  const { cluster, t, width, isCopy, scale } = room;
  const all = [
    ...shelf.missing.map((one) => [one, MISSING] as const),
    ...shelf.chosen.map((one) => [one, { colour: cluster.colourOf(one.object), isCopy }] as const),
    ...shelf.others.map((one) => [one, { ...FILTERED, isCopy }] as const),
  ];
  if (all.length === 0)
    return word(
      t(shelf.state === 'absent' ? 'replay.read.noSuchNamespace' : 'replay.read.none'),
      size,
      'var(--t2)',
    );
  const isOpen = linesMax > 1 || width > 260;
  const cards = all
    .slice(0, CARDS_MAX)
    .map(([one, look]) =>
      cardBox(
        one,
        look,
        look.colour === QUIET ? Math.min(size, scale.label) : size,
        isOpen ? width - 34 : 999,
      ),
    );
  for (let count = cards.length; count > 0; count -= 1) {
    const rest =
      all.length > count ? [row({}, word(`+${all.length - count}`, scale.label, 'var(--t2)'))] : [];
    const box = wrapped(width, GAP, [...cards.slice(0, count), ...rest]);
    if (box.children.length <= linesMax && box.width <= width) return box;
  }
  const colours = all.slice(0, 3).map(([, { colour }]) => colour);
  return row(
    { gap: GAP },
    sheetsBox(colours, size * 1.2, isCopy),
    word(`×${all.length}`, scale.label, 'var(--t2)'),
  );
}

function titleBox(
  { kind, scope, state }: Shelf,
  { scale: { label } }: ShelfRoom,
  size: number,
  width: number,
): Box {
  const colour = { asked: INK, absent: inkOf(TONES.bad), skipped: 'var(--t2)' }[state];
  const own = kind !== undefined && clipped(kind, size, width, INK, true);
  const room = width - (own ? own.width + 8 : 0);
  const parts = (font: number, hasLabel: boolean): readonly Child[] => [
    scope && hasLabel && word(scope.label, font, 'var(--t2)'),
    scope && scope.name !== '' && code(elide(scope.name, 24), font, colour),
  ];
  const place = [
    parts(label, true),
    parts(Math.min(label, SIZE_MIN), true),
    parts(Math.min(label, SIZE_MIN), false),
  ]
    .map((one) => row({ gap: 5 }, ...one))
    .find((one) => one.width <= room);
  return row({ gap: 8 }, own, place);
}

/** With no `lines` of their own, the cards stand beside the title. */
function shelfBox(shelf: Shelf, room: ShelfRoom, size: number, lines: number): Box {
  const { id, state, chosen, others, missing } = shelf;
  const { scale, t } = room;
  const isSkipped = state === 'skipped';
  const inner = room.width - 2 * PADDING[1];
  const isBeside = lines === 0 || chosen.length + others.length + missing.length === 0;
  const remark = isSkipped && !isBeside && bold(t('replay.read.unsearched'), 14, 'var(--t2)');
  const mark = row({ gap: GAP }, isSkipped && icon('barrier', scale.label, QUIET), remark);
  const title = titleBox(shelf, room, size, inner - mark.width - (isBeside ? size * 5.5 : 8));
  const width = isBeside ? inner - title.width - mark.width - 24 : inner;
  const cards = cardsBox(shelf, { ...room, width }, size, Math.max(1, lines));
  const stroke = { asked: 'var(--t2)', absent: TONES.bad, skipped: LINE }[state];
  const paint = surface(isSkipped ? 'none' : GROUND, {
    stroke,
    strokeWidth: 1.5,
    radius: 9,
    isDashed: state === 'absent',
  });
  const options = { id, gap: GAP, padding: PADDING, paint, grow: isSkipped ? 0 : 1 };
  return isBeside
    ? row({ ...options, gap: 8 }, title, cards, SPACER, mark)
    : column({ ...options, justify: 'centre' }, row({}, title, SPACER, mark), cards);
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

/** The fullest form that fits. Skipped shelves give up their room first, and then empty ones. */
export function shelvesOf(shelves: readonly Shelf[], room: ShelfRoom): Shelves {
  const { subject, label } = room.scale;
  const rankOf = (shelf: Shelf) => (shelf.state === 'skipped' ? 2 : 0) + (isFilled(shelf) ? 0 : 1);
  const ranked = shelves.toSorted((a, b) => rankOf(a) - rankOf(b));
  const asked = shelves.filter(({ state }) => state !== 'skipped');
  const most = Math.min(shelves.length, ASKED_MAX, asked.length + UNASKED_MAX);
  const needed = Math.max(
    1,
    Math.min(most, asked.length > 3 ? asked.filter(isFilled).length : asked.length + 1),
  );
  const build = (size: number, lines: number, count: number): Shelves => {
    const shown = shelves.filter((shelf) => ranked.indexOf(shelf) < count);
    const boxOf = (shelf: Shelf) =>
      shelf.state === 'skipped'
        ? shelfBox(shelf, room, label, asked.length > 0 ? 0 : lines)
        : shelfBox(shelf, room, size, lines);
    const rest =
      count < shelves.length && clipped(restOf(ranked.slice(count), room.t), 14, room.width, 'var(--t2)');
    return { shown, box: column({ gap: GAP }, ...shown.map(boxOf), rest) };
  };
  const isFew = asked.every(({ chosen }) => chosen.length <= 2);
  const counts = Array.from({ length: most }, (_, i) => most - i);
  const forms = [
    ...(isFew ? [2, 1].map((lines) => [subject, lines, most] as const) : []),
    ...[4, 3, 2, 1].flatMap((lines) =>
      counts.filter((n) => n >= needed).map((n) => [label, lines, n] as const),
    ),
    ...counts.map((n) => [label, 0, n] as const),
  ];
  for (const form of forms) {
    const built = build(...form);
    if (built.box.height <= room.height) return built;
  }
  return build(label, 0, 1);
}
