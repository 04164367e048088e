/** A student's results, and how two sets of them are merged. */
import type { MockExam } from '../../../labs/exams.ts';

export const RESULT_MODES = ['practice', 'exam'] as const;

export interface LabResult {
  readonly passed: boolean;
  readonly score: number;
  readonly mode: (typeof RESULT_MODES)[number];
  /** The local date, as `2026-12-27`. */
  readonly date: string;
}

export interface MockExamResult extends MockExam {
  readonly percent: number;
  readonly date: string;
}

export interface LabProgress {
  /** The best result of each lab. */
  readonly labs: Readonly<Record<string, LabResult>>;
  /** The best result of each mock exam, oldest first. */
  readonly exams: readonly MockExamResult[];
  /** The seeds of the random incidents that were resolved. */
  readonly incidents: readonly number[];
}

export const NO_LAB_PROGRESS: LabProgress = { labs: {}, exams: [], incidents: [] };

const EXAMS_KEPT = 200;
const INCIDENTS_KEPT = 10_000;

/** A pass beats any fail, because hints can make a passing score the lower one. */
const rankOf = ({ passed, score, mode }: LabResult): number =>
  (passed ? 1_000 : 0) + score + (mode === 'exam' ? 0.5 : 0);

/** Keeps the better result wherever both have one, so merging loses nothing. */
export function mergeLabProgress(own: LabProgress, other: Partial<LabProgress>): LabProgress {
  const labs = new Map(Object.entries(own.labs));
  for (const [id, result] of Object.entries(other.labs ?? {})) {
    const known = labs.get(id);
    if (known === undefined || rankOf(result) > rankOf(known)) labs.set(id, result);
  }
  const exams = new Map<string, MockExamResult>();
  for (const result of [...own.exams, ...(other.exams ?? [])]) {
    const key = `${result.exam} ${result.seed}`;
    if (result.percent > (exams.get(key)?.percent ?? -1)) exams.set(key, result);
  }
  return {
    labs: Object.fromEntries(labs),
    exams: [...exams.values()].sort((a, b) => a.date.localeCompare(b.date)).slice(-EXAMS_KEPT),
    incidents: [...new Set([...own.incidents, ...(other.incidents ?? [])])].slice(-INCIDENTS_KEPT),
  };
}

export const isPassed = ({ labs }: LabProgress, id: string): boolean => labs[id]?.passed === true;
