import type { GlyphStatus } from '../../kit/status-glyph.tsx';
import type { LabTask } from '../state/store.ts';

export type TaskStatus = 'new' | 'started' | 'grading' | 'passed' | 'failed' | 'skipped';

export function taskStatusOf({ attempt, grade }: LabTask): TaskStatus {
  const isTouched = attempt.actions.length > 0;
  if (!attempt.isSubmitted) return isTouched ? 'started' : 'new';
  if (grade === null) return 'grading';
  if (grade.passed) return 'passed';
  return isTouched ? 'failed' : 'skipped';
}

export const STATUS_GLYPHS = {
  new: 'unknown',
  started: 'pending',
  grading: 'pending',
  passed: 'ready',
  failed: 'failed',
  skipped: 'unknown',
} as const satisfies Record<TaskStatus, GlyphStatus>;

/** The order of the result page: the tasks that were tried and failed, then the skipped ones, then the passed. */
export function failuresFirst(
  tasks: readonly LabTask[],
): Readonly<Record<'failed' | 'others', readonly LabTask[]>> {
  const isPassed = (task: LabTask) => Number(taskStatusOf(task) === 'passed');
  return {
    failed: tasks.filter((task) => taskStatusOf(task) === 'failed'),
    others: tasks.filter((task) => taskStatusOf(task) !== 'failed').sort((a, b) => isPassed(a) - isPassed(b)),
  };
}
