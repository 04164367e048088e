/** etcd holds the records of the subject. The other apps are a list at rest, and otherwise a shelf of sheets. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { counted } from '../../../protocol/evidence.ts';
import { type Box, type BoxOptions, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { type AppView, flatten, type RecordView } from '../poses/pose.ts';
import type { Pose } from '../poses/step-pose.ts';
import { BRIEF_FOLDS, FLAT_FOLDS, LINKED_FOLDS, needsBoard, recordBoard } from '../records/record-board.ts';
import { PILE_FOLDS, recordPiles } from '../records/record-piles.ts';
import { sheetSurface } from '../things/record.ts';
import {
  centred,
  code,
  failureMark,
  icon,
  INK,
  LARGE,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
  MEDIUM,
  inkOf,
} from '../basics.ts';
import { cardHeader } from '../card.ts';
import {
  cardOf,
  type CloseUpStyle,
  isCloseUp,
  panelOptions,
  type StepStyle,
  titleTarget,
} from '../component.ts';
import { appTile } from '../pods/pod.ts';
import { raftLogsBox } from './raft-logs.ts';
import { recordTree, type TreeFold } from '../records/record-tree.ts';
import { enlarged, recordBox, renamed, roomy } from '../records/record.ts';

export const BOUNDARY = 'boundary';
const SHELF_MAX = 7;
const SHEETS_MAX = 8;

export const appSheet = (colour: string, isFailing: boolean, width = 13): Box =>
  centred(
    { width, height: (width * 17) / 13, paint: sheetSurface(isFailing ? TONES.bad : colour) },
    isFailing && icon('cross', width - 2, TONES.bad),
  );

/** Failing apps come first. */
const appSheets = (apps: readonly AppView[], count: number, size?: number): readonly Box[] =>
  apps
    .toSorted((a, b) => Math.sign(b.failingCount) - Math.sign(a.failingCount))
    .slice(0, Math.max(0, count))
    .map(({ colour, failingCount }) => appSheet(colour, failingCount > 0, size));

export const shelf = (apps: readonly AppView[], label: string): Box =>
  row(
    { id: 'shelf', gap: 4, evidence: counted(apps) },
    word(label, SMALL.label),
    ...appSheets(apps, SHELF_MAX),
  );

export function appList(apps: readonly AppView[], { label, lettersMax }: Scale): Box {
  const nameOf = ({ name }: AppView) => code(elide(name, lettersMax), label);
  const width = Math.max(0, ...apps.map((app) => nameOf(app).width));
  const line = (app: AppView) =>
    row(
      { id: `app:${app.id}`, gap: 6, evidence: app.evidence },
      appTile(app.name, app.colour, { height: 18 }),
      row({ width }, nameOf(app)),
      row(
        { gap: 3 },
        ...Array.from({ length: Math.min(SHEETS_MAX, app.podCount) }, (_, i) =>
          appSheet(app.colour, i < app.failingCount),
        ),
      ),
      app.podCount > SHEETS_MAX && word(`×${app.podCount}`, label),
    );
  const namespaces = [...groupBy(apps, ({ namespace }) => namespace)];
  return column(
    { gap: 2 },
    ...namespaces.flatMap(([namespace, own]) => [
      word(elide(namespace, lettersMax), SMALL.label),
      ...own.map(line),
    ]),
  );
}

/** Each app's name above the records of its Pods. */
export function appShelf(apps: readonly AppView[], width: number): Box {
  const stand = ({ id, name, colour, podCount, failingCount, evidence }: AppView) =>
    column(
      { id: `app:${id}`, evidence, gap: 3, align: 'centre' },
      code(elide(name, 14), MEDIUM.label, inkOf(colour)),
      row(
        { gap: 3 },
        ...Array.from({ length: Math.min(4, podCount) }, (_, i) => appSheet(colour, i < failingCount, 24)),
        podCount > 4 && word(`×${podCount}`, MEDIUM.label),
      ),
    );
  return column({ grow: 1, justify: 'centre' }, wrapped(width, 16, apps.map(stand)));
}

/** The same list in less height: the apps of a namespace run on, and counts replace the sheets. */
export function appChips(apps: readonly AppView[], width: number): Box {
  const chip = ({ id, name, colour, podCount, failingCount, evidence }: AppView) =>
    row(
      {
        id: `app:${id}`,
        evidence,
        gap: 3,
        padding: [1, 4],
        paint: surface(tint(colour, 0.22), { radius: 4 }),
      },
      code(elide(name, 18), SMALL.label),
      podCount > 1 && word(`×${podCount}`, SMALL.label, INK),
      failingCount > 0 && failureMark(13),
    );
  return column(
    { gap: 4 },
    ...[...groupBy(apps, ({ namespace }) => namespace)].map(([namespace, own]) =>
      wrapped(width, 3, [row({}, word(elide(namespace, 20), SMALL.label)), ...own.map(chip)]),
    ),
  );
}

function within(boundary: RecordView | undefined, tree: Box, scale: Scale, cue: number): Box {
  if (boundary === undefined) return tree;
  return column(
    {
      id: BOUNDARY,
      gap: scale.gap,
      padding: [scale.gap + 1, scale.padding],
      paint: surface(tint(boundary.colour, 0.04), {
        stroke: boundary.colour,
        strokeWidth: 2,
        isDashed: true,
        radius: 12,
      }),
    },
    tree,
    row({}, recordBox({ ...boundary, notes: [] }, 'line', scale, cue)),
  );
}

/** It stands where it will stand once it has grown. */
const isGrowing = (
  { plan, pose: { records } }: StepStyle,
  { opens, drops, cards }: Partial<TreeFold>,
): boolean =>
  plan?.isTreeDeep === true &&
  cards !== undefined &&
  !drops &&
  !(opens && flatten(records).length === 1) &&
  records.length > 0;

const treeOptions = (style: StepStyle, fold: Partial<TreeFold>): BoxOptions => ({
  grow: 1,
  padding: [3, fold.isIndented || fold.drops === 'all' ? 12 : 0],
  align: isGrowing(style, fold) ? 'start' : 'centre',
});

function treeCard(style: StepStyle, fold: Partial<TreeFold>, tree: Box): Box {
  const { pose, scale, cues } = style;
  const { records, apps, appsLabel, passage, logs, boundary } = pose;
  const isListed = records.length === 0 && !passage && !logs && fold.drops === undefined;
  const isOpen = records.length > 0 || isListed || logs !== undefined;
  const [emphasis, subject] = isOpen
    ? (['subject', scale.subject] as const)
    : (['muted', scale.label] as const);
  const view = { ...cardOf('etcd', pose), emphasis };
  return column(
    { ...panelOptions('etcd', view, style), gap: 0, grow: isOpen ? 4 : 0 },
    row(
      { gap: 8 },
      titleTarget('etcd', view, cardHeader(view, { ...scale, subject }, Number.POSITIVE_INFINITY)),
      SPACER,
      !isListed && !passage && apps.length > 0 && shelf(apps, appsLabel),
    ),
    isOpen &&
      centred(
        treeOptions(style, fold),
        logs
          ? raftLogsBox(logs, scale, cues.records)
          : isListed
            ? appList(apps, scale)
            : within(boundary, tree, scale, cues.records),
      ),
  );
}

/** The record is largest in the step that stores it. */
function storedRecord(
  {
    pose: {
      records: [record],
    },
    closeUp: { draft },
    scale,
    fold,
    cues,
  }: CloseUpStyle,
  width: number,
): Box | undefined {
  const large = [
    { ...enlarged(scale), subject: scale.subject * 1.7, label: scale.label * 1.6 },
    enlarged(scale),
    LARGE,
  ];
  const sizes = [...(draft && fold < 2 ? large : []), scale, MEDIUM, SMALL, { ...SMALL, lettersMax: 14 }];
  return record && firstFitting(sizes, { width }, (size) => recordBox(record, 'fields', size, cues.records));
}

function recordCard(style: CloseUpStyle): Box {
  const {
    pose,
    closeUp: { draft },
    scale: usual,
    width,
    fold,
    isRoomy,
    isStacked,
  } = style;
  const isOpen = draft?.to === 'etcd';
  const scale = isOpen && isRoomy ? enlarged(usual) : usual;
  const view = cardOf('etcd', pose);
  const own = panelOptions('etcd', view, { ...style, scale });
  const inner = width - 2 * scale.padding;
  const paper = storedRecord(style, inner - scale.subject * 4);
  const free = inner - (paper?.width ?? 0) - scale.gap;
  const header = row({}, titleTarget('etcd', view, cardHeader(view, scale, free)));
  const sheets = (size: number, room: number) =>
    row({ id: 'shelf', gap: 5 }, ...appSheets(pose.apps, Math.floor(room / (size + 5)), size));
  const label = row(
    {},
    pose.apps.length > 0 && {
      ...word(pose.appsLabel, Math.max(SMALL.label, usual.label - 2)),
      evidence: counted(pose.apps),
    },
  );
  if (!paper && (pose.passage || isStacked || fold > 0))
    return row(own, header, SPACER, isRoomy && label, sheets(scale.subject * 0.8, free / 3));
  return row(
    { ...own, align: 'stretch', grow: isOpen ? 8 : 1, height: usual.subject * (6.3 - fold) },
    column(
      { grow: 1, gap: 2, padding: [3, 0] },
      header,
      SPACER,
      label.width <= free && label,
      sheets(scale.subject * 1.3, free),
    ),
    paper && centred({}, paper),
  );
}

const WHOLE: readonly TreeFold[] = [
  { namedMax: 5, cards: 'all', opens: true },
  { namedMax: 5, cards: 'single' },
  { namedMax: 4, cards: 'single' },
];
const PARTIAL: readonly TreeFold[] = [
  { namedMax: 3, cards: 'single' },
  { namedMax: 4, cards: 'single', drops: 'owners' },
  { namedMax: 1, cards: 'single' },
  { namedMax: 3, cards: 'none', drops: 'owners' },
  { namedMax: 1, cards: 'none', drops: 'owners' },
  { namedMax: 0, cards: 'single' },
  { namedMax: 0, cards: 'none', drops: 'owners' },
];
const INDENTED: readonly TreeFold[] = [4, 1].map((namedMax) => ({
  namedMax,
  cards: 'none',
  isIndented: true,
}));
const SUBJECTS: readonly TreeFold[] = [
  { namedMax: 1, cards: 'none', drops: 'owners', isIndented: true },
  { namedMax: 4, cards: 'none', drops: 'all' },
  { namedMax: 2, cards: 'none', drops: 'all' },
  { namedMax: 2, cards: 'all', drops: 'all', isIndented: true },
];
/** etcd keeps one form through all the steps of a rollout. */
function suits({ namedMax, cards }: TreeFold, { controllers, records }: Pose): boolean {
  // A subject never folds to a sheet to keep its context large.
  if (namedMax === 0 && flatten(records).some(({ kind, role }) => kind === 'Pod' && role === 'subject'))
    return false;
  return controllers.inside?.kind !== 'limits' || (namedMax <= 2 && cards !== 'single');
}

/** Each form is tried with whole names first, as large as they fit. */
const ZOOMS = [1.3, 1.15, 1];
/** While the Evidence panel is open, there is room between records for the ring of a clicked one. */
const RINGED_GAP = 9;

const longRootOf = ([root, other]: readonly RecordView[]): RecordView | undefined =>
  !other && root?.wholeName && root.name.includes('…') ? { ...root, fullName: root.wholeName } : undefined;

function* treeCards(style: StepStyle): Generator<Box> {
  const { pose, scale, cues } = style;
  const folds = scale === LARGE ? [...WHOLE, ...PARTIAL] : [...WHOLE, ...INDENTED, ...PARTIAL, ...SUBJECTS];
  const isSteady = pose.controllers.inside?.kind === 'limits';
  const [whole, short] = [renamed(pose.records, true), renamed(pose.records, false)];
  const long = isSteady ? undefined : longRootOf(short);
  const spaced = (fold: TreeFold): TreeFold => (style.panel ? { ...fold, gap: RINGED_GAP } : fold);
  for (const fold of folds.filter((one) => suits(one, pose)).map(spaced)) {
    // A record that opens is enlarged anyway.
    const isOpen = fold.opens && flatten(whole).length === 1;
    const mayZoom = style.panel ? scale !== SMALL : scale === LARGE;
    const zooms = mayZoom && !isOpen && !isGrowing(style, fold) ? ZOOMS : [1];
    for (const zoom of isSteady ? [] : zooms)
      yield treeCard(style, fold, recordTree(whole, fold, roomy(scale, zoom), cues.records));
    // One long name stays whole if its dependents can spare the room.
    if (long) yield treeCard(style, fold, recordTree([long], fold, roomy(scale), cues.records));
    // A rollout's Pods show what has changed, so they shrink before they fold.
    for (const size of isSteady && scale === LARGE ? [scale, MEDIUM] : [scale])
      yield treeCard(style, fold, recordTree(short, fold, size, cues.records));
  }
}

/** In a low picture, the title is beside the records if they leave the width. */
function* lowCards(style: StepStyle): Generator<Box> {
  const { pose, scale, cues } = style;
  const view = { ...cardOf('etcd', pose), emphasis: 'subject' } as const;
  const title = titleTarget('etcd', view, cardHeader(view, scale, Number.POSITIVE_INFINITY));
  const own = { ...panelOptions('etcd', view, style), grow: 4, gap: 2 };
  const larger = { ...roomy(scale, 1.15), lettersMax: scale.lettersMax };
  const sizes = [
    { size: { ...larger, gap: 6 }, gap: RINGED_GAP },
    { size: larger, gap: scale.gap },
    { size: scale, gap: scale.gap },
  ];
  for (const fold of [...INDENTED.slice(0, 1), ...SUBJECTS.slice(1), ...SUBJECTS.slice(0, 1)])
    for (const { size, gap } of sizes) {
      // A trail forks to its records on their right.
      const tree = row(
        { grow: 1, justify: 'centre' },
        recordTree(pose.records, { ...fold, gap }, size, cues.records),
        row({ width: 14 }),
      );
      yield row({ ...own, align: 'stretch', gap: RINGED_GAP }, column({}, title), tree);
      yield column(own, row({}, title), tree);
    }
}

/** etcd's card with free room at its bottom. */
export function withFooter(card: Box, height: number): Box {
  if (height === 0) return card;
  const { isRow, children, gap = 0, align = isRow ? 'centre' : 'stretch' } = card;
  const content = (isRow ? row : column)({ grow: 1, gap, align }, ...children);
  return column({ ...card, gap: 0, align: 'stretch' }, content, row({ height }));
}

/** A few dependents, and the contents of namespaces, stand in one column, so that a trail can fork to all. */
const isOneColumn = (records: readonly RecordView[]): boolean =>
  records.every(({ role, children }) => role !== 'subject' && children.length > 0) &&
  (records[0]?.kind === 'Namespace' ||
    flatten(records).filter(({ children }) => children.length === 0).length <= 4);

function* boardCards(style: StepStyle): Generator<Box> {
  const { pose, scale, cues, reasonWidth = 0 } = style;
  const { records, isPiled } = pose;
  const width = reasonWidth + (pose.boundary ? 0 : 2 * scale.padding);
  for (const [namesMax, zoom] of isPiled ? PILE_FOLDS : [])
    yield treeCard(style, {}, recordPiles(records, namesMax, roomy(scale, zoom), cues.records, width));
  const columnsMax = isOneColumn(records) ? 1 : records.length + 1;
  const hasLinks = records.some(({ children }) => children.length > 0);
  const brief = hasLinks && scale !== LARGE ? BRIEF_FOLDS : [];
  const linked = [...LINKED_FOLDS, ...brief].filter(({ columns }) => columns <= columnsMax);
  const folds = [...(isPiled ? [] : linked), ...(scale === LARGE ? [] : FLAT_FOLDS)];
  for (const fold of folds.filter(({ isWhole }) => !(isWhole && scale === SMALL)))
    yield treeCard(style, {}, recordBoard(records, fold, scale, cues.records));
}

/** etcd's card, with more and more folding. A close-up has only one record, so there is nothing to fold. */
export function etcdBoxes(style: StepStyle): Iterable<Box> {
  const { records, boundary, controllers } = style.pose;
  if (isCloseUp(style)) return [recordCard(style)];
  const isBoard = needsBoard(records, boundary !== undefined) && controllers.inside?.kind !== 'limits';
  if (isBoard) return boardCards(style);
  return style.isLow ? lowCards(style) : treeCards(style);
}
