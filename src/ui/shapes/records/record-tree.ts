/** Records with their dependents, from left to right. Each depth is a column, so trails can pass between them. */
import { type Box, column, row } from '../../diagram/box.ts';
import { flatten, type RecordView } from '../poses/pose.ts';
import type { Scale } from '../basics.ts';
import { type RecordForm, recordBox, sheetsBox } from './record.ts';

export interface TreeFold {
  /** Of one set of siblings, this many keep their text. */
  readonly namedMax: number;
  /** Which records are cards rather than lines. */
  readonly cards: 'all' | 'single' | 'none';
  /** `owners` drops the context above the subjects, and `all` everything but the subjects. */
  readonly drops?: 'owners' | 'all';
  /** Dependents go below their owner. */
  readonly isIndented?: boolean;
  /** A record that is alone may be enlarged. */
  readonly opens?: boolean;
  /** Between records, if it is not the scale's. */
  readonly gap?: number;
}

export const INDENT = 18;

const RANKS = { subject: 3, source: 2, context: 0 } as const;

const rankOf = (record: RecordView): number =>
  flatten([record]).reduce(
    (max, { role, isFailing, link }) => Math.max(max, RANKS[role] + Number(isFailing || link === 'none') / 2),
    0,
  );

function rootsOf(records: readonly RecordView[], { drops }: TreeFold): readonly RecordView[] {
  const lit = flatten(records).filter(({ role }) => role !== 'context');
  if (drops === undefined || lit.length === 0) return records;
  if (drops === 'all') return lit.map((record) => ({ ...record, children: [] }));
  const top = (record: RecordView): readonly RecordView[] =>
    record.role === 'context' ? record.children.flatMap(top) : [record];
  return records.flatMap(top);
}

/** The step's own records are counted apart from the others, so that its arrow ends on those that it stands for. */
function foldedBox(records: readonly RecordView[], scale: Scale, cue: number): Box {
  const own = records.filter(({ role }) => role === 'subject');
  const others = records.filter(({ role }) => role !== 'subject');
  if (own.length === 0 || others.length === 0) return sheetsBox(records, scale, cue);
  return column(
    { gap: 3 },
    sheetsBox(others, scale, cue, undefined, 'folded-others'),
    sheetsBox(own, scale, cue),
  );
}

interface Siblings {
  readonly named: readonly { readonly box: Box; readonly children: Siblings }[];
  readonly folded: Box | false;
}

export function recordTree(records: readonly RecordView[], fold: TreeFold, scale: Scale, cue: number): Box {
  const { gap = scale.gap } = fold;
  const widths: number[] = [];
  const isAlone = fold.opens && flatten(records).length === 1;
  // The claims of several Pods are lines, as their Pods are.
  const inList = new Set(
    flatten(records).flatMap(({ children }) => {
      const pods = children.filter(({ kind }) => kind === 'Pod');
      return pods.length > 1 ? flatten(pods) : [];
    }),
  );
  const formOf = (record: RecordView, count: number, depth: number): RecordForm => {
    if (isAlone) return 'open';
    if (record.fields[0]?.isPinned) return 'card';
    const isListed =
      !fold.isIndented &&
      (inList.has(record) ||
        (record.kind === 'Pod' && (count > 1 || (depth > 0 && record.children.length === 0))));
    const isOneOfMany =
      records.length > 1 && !fold.isIndented && records.some(({ children }) => children.length > 0);
    return !isListed && !isOneOfMany && (fold.cards === 'all' || (fold.cards === 'single' && count === 1))
      ? 'card'
      : 'line';
  };
  const siblingsOf = (all: readonly RecordView[], depth: number): Siblings => {
    const ranked = all.toSorted((a, b) => rankOf(b) - rankOf(a));
    // Owners keep their text longer than Pods, because a sheet hides its dependents.
    const max =
      all.every(({ kind }) => kind === 'Pod') && depth > 0 ? fold.namedMax : Math.max(2, fold.namedMax);
    const count =
      all.length <= max
        ? max
        : Math.min(
            Math.max(Math.min(1, max), max - 1),
            all.filter((one) => rankOf(one) > 0 || depth === 0).length,
          );
    const [kept, rest] = [ranked.slice(0, count), ranked.slice(count)];
    const named = all
      .filter((record) => kept.includes(record))
      .map((record) => {
        const box = recordBox(
          depth === 0 ? { ...record, name: record.fullName } : record,
          formOf(record, all.length, depth),
          scale,
          cue,
        );
        widths[depth] = Math.max(widths[depth] ?? 0, box.width);
        // Indentation reads as ownership.
        const children = record.children.filter(
          (child) => !fold.isIndented || child.kind !== 'PersistentVolumeClaim' || rankOf(child) > 0,
        );
        return { box, children: siblingsOf(children, depth + 1) };
      });
    const folded = rest.length > 0 && foldedBox(rest, scale, cue);
    widths[depth] = Math.max(widths[depth] ?? 0, folded ? folded.width : 0);
    return { named, folded };
  };
  const boxOf = ({ named, folded }: Siblings, depth: number): Box | false =>
    (named.length > 0 || folded) &&
    column(
      { gap, grow: Number(fold.isIndented === true && depth > 0) },
      folded,
      ...named.map(({ box, children }) => {
        const below = boxOf(children, depth + 1);
        return fold.isIndented
          ? column({ gap }, box, below && row({}, row({ width: INDENT }), below))
          : row({ gap: scale.subject * 2 }, { ...box, width: widths[depth] ?? 0 }, below);
      }),
    );
  return boxOf(siblingsOf(rootsOf(records, fold), 0), 0) || row({});
}
