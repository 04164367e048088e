/** Several subjects side by side. Their context and their values fold away before any of them loses its name. */
import { type Box, column, row } from '../../diagram/box.ts';
import { flatten, type RecordView } from '../poses/pose.ts';
import { type Scale, SMALL } from '../basics.ts';
import { withBriefNames } from './brief-names.ts';
import { enlarged, recordBox, renamed, roomy, sheetsBox, tileBox } from './record.ts';

/** The ID of an empty box, which is present if the records' places do not show their links. */
export const UNLINKED = 'records-unlinked';

const LABELLED_LINK_WIDTH = 50;

export interface BoardFold {
  /** A tile has this many rows below its name. A line has one value, and a name none. */
  readonly form: number | 'line' | 'name';
  /** `near` keeps the context next to a subject, and `flat` also drops the links. */
  readonly context: 'all' | 'near' | 'none' | 'flat';
  readonly columns: number;
  /** More dependents of one kind and owner become sheets beside one of them. */
  readonly podsMax: number;
  readonly rootsMax?: number;
  readonly isEnlarged?: boolean;
  /** No name or value is shortened. */
  readonly isWhole?: boolean;
  readonly zoom?: number;
  /** Longer names get a short form. */
  readonly lettersMax?: number;
}

const foldsOf = (
  contexts: readonly BoardFold['context'][],
  forms: readonly BoardFold['form'][],
  wholes: readonly boolean[] = [false],
): readonly BoardFold[] =>
  contexts.flatMap((context) =>
    [4, 1].flatMap((podsMax) =>
      wholes.flatMap((isWhole) =>
        forms.flatMap((form) => [1, 2, 3].map((columns) => ({ context, form, columns, podsMax, isWhole }))),
      ),
    ),
  );

export const LINKED_FOLDS: readonly BoardFold[] = [
  ...[1, 2].map(
    (columns) => ({ context: 'all', form: 3, columns, podsMax: 4, isEnlarged: true, isWhole: true }) as const,
  ),
  ...foldsOf(['all', 'near', 'none'], [3, 1, 'line'], [true, false]),
  ...foldsOf(['near', 'none'], ['name']),
];

/** Names are shortened before links are dropped. */
export const BRIEF_FOLDS: readonly BoardFold[] = [16, 12].flatMap((lettersMax) =>
  foldsOf(['near', 'none'], [3, 1, 'name'])
    .filter(({ podsMax }) => podsMax === 1)
    .map((fold) => ({ ...fold, lettersMax })),
);

export const FLAT_FOLDS: readonly BoardFold[] = [
  ...foldsOf(['flat'], ['line'], [true]).map((fold) => ({ ...fold, zoom: 1.25 })),
  ...foldsOf(['flat'], ['line', 'name'], [true, false]),
  ...[18, 14, 12, 10, 8, 6, 5, 4, 3, 2, 1].flatMap((rootsMax) =>
    foldsOf(['flat'], ['name']).map((fold) => ({ ...fold, rootsMax })),
  ),
].filter(({ podsMax }) => podsMax === 1);

/** What runs matters most, and then how it is reached. */
const KINDS_BY_WEIGHT = [
  /^(?:Service|Ingress|HTTPRoute|PersistentVolumeClaim)$/,
  /^(?:Deployment|StatefulSet|DaemonSet|CronJob|Job|Pod)$/,
];

export const weightOf = ({ kind, role, isFailing }: RecordView): number =>
  Number(role === 'subject') * 8 + Number(isFailing) * 4 + KINDS_BY_WEIGHT.findIndex((one) => one.test(kind));

/** The records that keep their names, and the others. Both stay in their order. */
function split(records: readonly RecordView[], count: number) {
  const kept = new Set(records.toSorted((a, b) => weightOf(b) - weightOf(a)).slice(0, count));
  return [records.filter((one) => kept.has(one)), records.filter((one) => !kept.has(one))] as const;
}

const isLit = ({ role, state }: RecordView): boolean => role !== 'context' || state === 'missing';

function pruned(
  records: readonly RecordView[],
  context: BoardFold['context'],
  parent?: RecordView,
): readonly RecordView[] {
  return records.flatMap((record) => {
    const children = pruned(record.children, context, record);
    const isNear = (parent !== undefined && isLit(parent)) || record.children.some(isLit);
    if (context === 'flat') return isLit(record) ? [{ ...record, children: [] }, ...children] : children;
    if (context === 'all' || isLit(record) || (context === 'near' && isNear))
      return [{ ...record, children }];
    // Its parent must not seem to own its dependents.
    return parent !== undefined && isLit(parent) && children.length > 0
      ? [{ ...record, children }]
      : children;
  });
}

function treesBox(
  roots: readonly RecordView[],
  { form, podsMax }: BoardFold,
  scale: Scale,
  cue: number,
): Box {
  const widths: number[] = [];
  const sheetWidths: number[] = [];
  const isLabelled =
    scale.subject > SMALL.subject &&
    flatten(roots).some(({ children }) =>
      children.some(({ link, role }) => link !== 'owns' && role === 'subject'),
    );
  const linkWidth = Math.max(scale.subject * 2, isLabelled ? LABELLED_LINK_WIDTH : 0);
  const boxOf = (record: RecordView, isListed: boolean): Box => {
    if (typeof form !== 'number') return tileBox(record, form, scale, cue);
    if (isListed) return recordBox(record, 'line', scale, cue);
    return tileBox(record, record.role === 'context' ? 1 : form, scale, cue);
  };
  // Every box of a depth is measured before any is placed.
  const measured = (all: readonly RecordView[], depth: number, isInList: boolean): (() => Box) => {
    const isPods = depth > 0 && all.every(({ kind }) => kind === 'Pod');
    const isAlike =
      depth > 0 &&
      all.every(
        ({ kind, link, children }) => kind === all[0]?.kind && link === 'owns' && children.length === 0,
      );
    const [named, rest] = split(all, (isPods || isAlike) && all.length > podsMax ? 1 : all.length);
    const rows = named.map((record) => {
      const box = boxOf(depth === 0 ? { ...record, name: record.fullName } : record, isPods || isInList);
      const sheets = rest.length > 0 && sheetsBox(rest, scale, cue, 2);
      widths[depth] = Math.max(widths[depth] ?? 0, box.width);
      sheetWidths[depth] = Math.max(sheetWidths[depth] ?? 0, sheets ? sheets.width + scale.gap : 0);
      const children = record.children.length > 0 && measured(record.children, depth + 1, isPods || isInList);
      return () =>
        row(
          {},
          { ...box, width: widths[depth] ?? 0 },
          row({ width: sheetWidths[depth] ?? 0 }, sheets && row({ width: scale.gap }), sheets),
          children && row({}, row({ width: linkWidth }), children()),
        );
    });
    return () => column({ gap: scale.gap }, ...rows.map((build) => build()));
  };
  return measured(roots, 0, false)();
}

const rowCountOf = (record: RecordView): number =>
  flatten([record]).filter(({ children }) => children.length === 0).length;

/** Columns of about the same height, with the trees before the single records. */
function columnsOf(roots: readonly RecordView[], count: number): readonly (readonly RecordView[])[] {
  const total = roots.reduce((sum, root) => sum + rowCountOf(root), 0);
  const columns = Array.from({ length: count }, (): RecordView[] => []);
  let above = 0;
  for (const root of roots.toSorted((a, b) => Math.sign(b.children.length) - Math.sign(a.children.length))) {
    columns[Math.floor((above * count) / total)]?.push(root);
    above += rowCountOf(root);
  }
  return columns.filter(({ length }) => length > 0);
}

export function recordBoard(records: readonly RecordView[], fold: BoardFold, usual: Scale, cue: number): Box {
  const given = fold.isWhole ? roomy(usual, fold.zoom) : usual;
  const scale = fold.isEnlarged
    ? { ...enlarged(given), subject: given.subject * 1.25, label: given.subject }
    : given;
  const named = pruned(renamed(records, fold.isWhole === true), fold.context);
  const all = fold.lettersMax ? withBriefNames(named, fold.lettersMax) : named;
  const [roots, rest] = split(all, fold.rootsMax ?? all.length);
  return column(
    { gap: scale.gap },
    fold.context === 'flat' && row({ id: UNLINKED }),
    rest.length > 0 && sheetsBox(rest, scale, cue),
    row(
      { gap: scale.subject * 1.5, align: 'end' },
      ...columnsOf(roots, fold.columns).map((own) => treesBox(own, fold, scale, cue)),
    ),
  );
}

/** Whether a step has several subjects that are not just the dependents of one owner. */
export function needsBoard(records: readonly RecordView[], isInBoundary: boolean): boolean {
  const subjects = flatten(records).filter(({ role }) => role === 'subject');
  if (records.length > 1) return isInBoundary || subjects.length > 1;
  return records[0]?.role === 'subject' && subjects.some(({ link }) => link !== 'owns');
}
