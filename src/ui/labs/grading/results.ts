/** The tables of the grading page: one for each assignment, with a row for each hand-in. */
import { groupBy } from '../../../base/collections/group-by.ts';
import {
  assignmentKey,
  type AssignmentOutline,
  labDigest,
  type OutlinedLab,
} from '../../../labs/assignment.ts';
import { failedChecksOf } from '../../../labs/attempt.ts';
import type { Localized } from '../../../labs/format/lab.ts';
import {
  finishTimeInMs,
  flagsOf,
  hintsOpened,
  similaritiesAmong,
  timeSpentInSeconds,
} from '../../../labs/hand-in.ts';
import type { Text } from '../../../protocol/text.ts';
import {
  attemptAt,
  type Entry,
  expectedOutline,
  findLab,
  type GradingState,
  type Outcome,
  replayOf,
} from './grading-state.ts';
import { uncertaintyFlagsOf } from './uncertainty.ts';

/** `absent`: the student did nothing in the lab. `unknown`: its files are missing. */
export type Cell = Outcome | { readonly kind: 'absent' | 'unknown' | 'waiting' };

export interface Column extends OutlinedLab {
  readonly title: Localized<string>;
  readonly isKnown: boolean;
}

export interface Row {
  readonly entry: Entry;
  readonly cells: readonly Cell[];
  /** Null until each lab has a score. */
  readonly total: number | null;
  readonly spentInSeconds: number;
  readonly hints: number;
  readonly finishedInMs: number | undefined;
  readonly flags: readonly Text[];
}

export interface ResultTable {
  readonly key: string;
  readonly outline: AssignmentOutline;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
}

export interface FailedCheck {
  readonly column: Column;
  readonly id: string;
  /** From the variant of the first student who failed it. */
  readonly label: Localized<string>;
  readonly failed: number;
  readonly graded: number;
}

export function scoreOf(cell: Cell | undefined): number | null {
  if (cell?.kind === 'graded') return cell.grade.score;
  return cell?.kind === 'absent' ? 0 : null;
}

/** Rounded down, like the student's own result. */
export const percentOf = ({ total, cells }: Pick<Row, 'total' | 'cells'>): number | null =>
  total === null ? null : Math.floor(total / cells.length);

function cellOf(state: GradingState, entry: Entry, lab: OutlinedLab): Cell {
  if (attemptAt(entry, lab) === undefined) return { kind: 'absent' };
  const replay = replayOf(state, entry, lab);
  return replay === undefined ? { kind: 'unknown' } : (state.outcomes.get(replay.key) ?? { kind: 'waiting' });
}

function columnOf(state: GradingState, lab: OutlinedLab): Column {
  const found = findLab(state, lab);
  if (found === undefined) return { ...lab, title: { en: lab.id, 'zh-CN': lab.id }, isKnown: false };
  return { ...lab, digest: labDigest(found.source), title: found.card.title, isKnown: true };
}

/** The assignment that most hand-ins name comes first. */
export function resultTables(state: GradingState, release: string): readonly ResultTable[] {
  const groups = groupBy(state.entries, (entry) => assignmentKey(expectedOutline(state, entry)));
  const similarities = similaritiesAmong(state.entries.map(({ handIn }) => handIn));
  const tables = [...groups].map(([key, entries]) => {
    const expected = expectedOutline(state, entries[0] as Entry);
    const columns = expected.labs.map((lab) => columnOf(state, lab));
    const outline = { ...expected, labs: columns };
    const rows = entries.map((entry): Row => {
      const { handIn } = entry;
      const cells = columns.map((column) => cellOf(state, entry, column));
      const scores = cells.flatMap((cell) => scoreOf(cell) ?? []);
      return {
        entry,
        cells,
        total: scores.length < cells.length ? null : scores.reduce((sum, score) => sum + score, 0),
        spentInSeconds: timeSpentInSeconds(handIn),
        hints: hintsOpened(handIn),
        finishedInMs: finishTimeInMs(handIn),
        flags: [
          ...cells.flatMap((cell) => (cell.kind === 'graded' ? uncertaintyFlagsOf(cell) : [])),
          ...flagsOf(handIn, outline, release),
          ...(similarities[state.entries.indexOf(entry)] ?? []),
        ],
      };
    });
    return { key, outline, columns, rows };
  });
  return tables.sort((a, b) => b.rows.length - a.rows.length);
}

/** The checks that somebody failed, the most frequent first. */
export function failedChecks({ columns, rows }: ResultTable): readonly FailedCheck[] {
  const checks = columns.flatMap((column, i) => {
    const graded = rows.flatMap(({ cells }) => (cells[i]?.kind === 'graded' ? [cells[i]] : []));
    const failures = graded.flatMap(({ lab, grade }) => failedChecksOf(lab, grade));
    return [...groupBy(failures, ({ id }) => id)].map(([id, all]) => ({
      column,
      id,
      label: all[0]?.label ?? column.title,
      failed: all.length,
      graded: graded.length,
    }));
  });
  return checks.sort((a, b) => b.failed - a.failed);
}

export interface SortOrder {
  /** A number is the index of a lab. */
  readonly by: 'name' | 'total' | 'time' | 'hints' | 'finished' | 'flags' | number;
  readonly isDescending: boolean;
}

function sortValueOf(row: Row, by: SortOrder['by']): number {
  if (typeof by === 'number') return scoreOf(row.cells[by]) ?? -1;
  const { total, spentInSeconds, hints, finishedInMs: finished = 0, flags } = row;
  return { name: 0, total: total ?? -1, time: spentInSeconds, hints, finished, flags: flags.length }[by];
}

/** Ties are ordered by name. Chinese names are ordered by pinyin. */
export function sortRows(rows: readonly Row[], { by, isDescending }: SortOrder): readonly Row[] {
  const names = new Intl.Collator('zh-CN', { numeric: true });
  const sign = isDescending ? -1 : 1;
  return rows.toSorted(
    (a, b) =>
      sign * (sortValueOf(a, by) - sortValueOf(b, by)) ||
      (by === 'name' ? sign : 1) * names.compare(a.entry.handIn.student, b.entry.handIn.student),
  );
}
