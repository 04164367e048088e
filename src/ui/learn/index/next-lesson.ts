/** Decides what to continue from the saved progress alone, because the cluster may still be booting. */
import { lessonCards } from '../../../lessons/catalog.ts';
import type { LessonCard } from '../../../lessons/format/lesson.ts';
import { allLessonCards } from '../../lesson-state/custom-lessons.ts';
import { NO_PROGRESS, type ProgressByLesson, type SavedLessonProgress } from '../../lesson-state/progress.ts';

/** Imported progress has a step but no branch. */
export const isInProgress = ({ isDone, step, branch }: SavedLessonProgress): boolean =>
  !isDone && (step > 1 || branch !== '');

/** The lesson that was left most recently, or else the first unfinished one. Visits begin with lesson 1, so it is never next. */
export function nextLesson(progress: ProgressByLesson): LessonCard | undefined {
  const savedOf = ({ id }: LessonCard) => progress[id] ?? NO_PROGRESS;
  const left = allLessonCards().find((card) => savedOf(card).isLeft && isInProgress(savedOf(card)));
  return left ?? lessonCards.find((card) => !savedOf(card).isDone);
}
