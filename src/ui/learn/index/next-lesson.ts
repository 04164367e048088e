/** Decides what to continue from the saved progress alone, because the cluster may still be booting. */
import { lessonCards } from '../../../lessons/catalog.ts';
import { COURSE, endsCourse } from '../../../lessons/course.ts';
import type { LessonCard } from '../../../lessons/format/lesson.ts';
import { allLessonCards } from '../../lesson-state/custom-lessons.ts';
import { NO_PROGRESS, type ProgressByLesson, type SavedLessonProgress } from '../../lesson-state/progress.ts';

/** Imported progress has a step but no branch. */
export const isInProgress = ({ isDone, step, branch }: SavedLessonProgress): boolean =>
  !isDone && (step > 1 || branch !== '');

const leftLesson = (progress: ProgressByLesson): LessonCard | undefined =>
  allLessonCards().find(({ id }) => {
    const saved = progress[id] ?? NO_PROGRESS;
    return saved.isLeft && isInProgress(saved);
  });

/** Lesson 1 saves no step, so it is offered from its start until it is done or the user has moved on in the course. */
export const isFirstPageNext = (progress: ProgressByLesson): boolean =>
  leftLesson(progress) === undefined &&
  COURSE.map(({ id }) => progress[id] ?? NO_PROGRESS).every((saved) => !saved.isDone && !isInProgress(saved));

/** Whether the course's final task comes before the next lesson, unless it is done. */
export const hasReachedFinalTask = (progress: ProgressByLesson): boolean =>
  leftLesson(progress) === undefined &&
  Object.entries(progress).some(([id, { isDone }]) => isDone && endsCourse(id));

/** A class may start in the middle of the course, so it goes on from the lesson that was just finished. */
function followingLesson(progress: ProgressByLesson): LessonCard | undefined {
  const last = COURSE.findIndex(({ id }) => progress[id]?.isLeft === true && progress[id].isDone);
  const next = last < 0 ? undefined : COURSE.slice(last).find(({ id }) => progress[id]?.isDone !== true);
  return lessonCards.find(({ id }) => id === next?.id);
}

/** The lesson that was left most recently, the one after it, or else the first unfinished one after lesson 1. */
export function nextLesson(progress: ProgressByLesson): LessonCard | undefined {
  return (
    leftLesson(progress) ??
    followingLesson(progress) ??
    lessonCards.find(({ id }) => progress[id]?.isDone !== true)
  );
}
