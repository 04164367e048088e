/** A step keeps the IDs and numbers of the released steps that were merged into it. */
import type { LessonStep } from './lesson.ts';

export const hasStepId = (step: LessonStep, id: string): boolean =>
  [step, ...step.replaces].some(({ text }) => text === id);

/** How many numbers the step takes in addresses such as `first-pod@5`. */
export const numberCountOf = (step: LessonStep): number =>
  [step, ...step.replaces].filter(({ isNumbered }) => isNumbered).length;
