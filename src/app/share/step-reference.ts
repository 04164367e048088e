/** Formats and parses references to a lesson step, such as `first-pod@5`. */
import type { Lesson, LessonStep } from '../../lessons/format/lesson.ts';
import { numberCountOf } from '../../lessons/format/step-ids.ts';

/** `first-pod@5`: the fifth step of a lesson. A lesson that came as a file is called by its name, with or without the sign before it. */
export interface StepReference {
  readonly lesson: string;
  /** From 1 on. */
  readonly step: number;
}

/** The number of the last of these steps in an address. */
export const lastStepNumber = (steps: readonly LessonStep[]): number =>
  steps.reduce((count, step) => count + numberCountOf(step), 0);

/** How many steps lead to the one with this number; 0 if there is none. */
export const stepsUpTo = ({ steps }: Lesson, number: number): number =>
  number < 1 ? 0 : steps.findIndex((_, i) => lastStepNumber(steps.slice(0, i + 1)) >= number) + 1;

export const formatStepReference = ({ lesson, step }: StepReference): string => `${lesson}@${step}`;

export function parseStepReference(text: string): StepReference | null {
  const [, lesson = '', step = ''] = /^(~?[\p{L}\p{N}-]{1,80}) ?@ ?(\d{1,3})$/u.exec(text.trim()) ?? [];
  return lesson === '' ? null : { lesson: lesson.toLowerCase(), step: Number(step) };
}
