/** A mock exam as a run, and as a link: `?mode=labs&exam=cka-123`. */
import './texts.ts';
import { drawExam, EXAM_MINUTES, type MockExam, mockExamId } from '../../../labs/exams.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { LabRun } from '../state/run.ts';

export const EXAM_PARAMETER = 'exam';

export const mockExamTitle = (t: Translate, { exam }: Pick<MockExam, 'exam'>): string =>
  t('labs.exam', { exam: exam.toUpperCase() });

/** A mock exam's saved title is in the language in which it was started. An assigned one has the teacher's. */
export const runTitleOf = (t: Translate, { title, mockExam, handIn }: LabRun): string =>
  mockExam === undefined || handIn !== undefined ? title : mockExamTitle(t, mockExam);

export function mockExamRun(t: Translate, mockExam: MockExam): LabRun {
  const labs = drawExam(mockExam).map(({ id, seed }) => ({ id, seed }));
  return {
    title: mockExamTitle(t, mockExam),
    mode: 'exam',
    limitInSeconds: EXAM_MINUTES * 60,
    labs,
    mockExam,
  };
}

export const mockExamLink = (mockExam: MockExam): string =>
  `${location.origin}${location.pathname}?mode=labs&${EXAM_PARAMETER}=${mockExamId(mockExam)}`;
