/** Decides what the task panel shows for each check. */
import type { Attempt } from '../../../labs/attempt.ts';
import { isExamTask } from '../../../labs/exam-bank.ts';
import type { GradedCheck } from '../../../labs/format/lab.ts';
import type { Withheld } from '../../../labs/observations/describe.ts';
import type { CheckResult } from '../../../protocol/lab.ts';
import type { LabTask } from '../state/store.ts';

export type CheckState =
  /** No result yet. */
  | 'checking'
  | 'untested'
  | 'on-submit'
  | 'passing'
  | 'pending'
  /** A guard that no longer holds. */
  | 'broken'
  /** The results of a Submit. */
  | 'passed'
  | 'failed';

export interface CheckRow {
  readonly check: GradedCheck;
  readonly state: CheckState;
  readonly result: CheckResult | undefined;
}

function rowOf(check: GradedCheck, { live, grade, attempt }: LabTask): CheckRow {
  const isOwn = ({ id }: CheckResult) => id === check.id;
  const [final, current] = [grade?.results.find(isOwn), live.find(isOwn)];
  if (attempt.isSubmitted || check.experiment.length > 0) {
    if (final !== undefined) return { check, state: final.passed ? 'passed' : 'failed', result: final };
    const ungraded = grade === null ? 'checking' : 'untested';
    return { check, state: attempt.isSubmitted ? ungraded : 'on-submit', result: undefined };
  }
  if (current === undefined) return { check, state: 'checking', result: undefined };
  const notPassing = check.isGuard ? 'broken' : 'pending';
  return { check, state: current.passed ? 'passing' : notPassing, result: current };
}

export const checkRowsOf = (task: LabTask): readonly CheckRow[] =>
  task.lab.checks.map((check) => rowOf(check, task));

/** Only the commands of the built-in practice labs are known not to contain the answer. */
export const withheldIn = ({
  id,
  source,
  isSubmitted,
}: Pick<Attempt, 'id' | 'source' | 'isSubmitted'>): Withheld =>
  isSubmitted ? {} : { values: true, commands: source !== undefined || isExamTask(id) };
