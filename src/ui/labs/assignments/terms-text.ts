import type { AssignmentTerms } from '../../../labs/assignment.ts';
import type { Translate } from '../../kit/i18n.ts';
import { mockExamTitle } from '../index/mock-exam.ts';

/** Such as `Exam · Time limit: 30 min`. */
export function termsText(
  { mode, limitInSeconds, dueInMs, mockExam }: AssignmentTerms,
  t: Translate,
): string {
  const dates = new Intl.DateTimeFormat(t.locale, { dateStyle: 'medium', timeStyle: 'short' });
  return [
    mockExam ? mockExamTitle(t, mockExam) : t(`assignment.mode.${mode}`),
    t('assignment.limit', { n: Math.round((limitInSeconds ?? 0) / 60) }),
    ...(dueInMs === null ? [] : [t('assignment.due', { time: dates.format(dueInMs) })]),
  ].join(' · ');
}
