/** Formats and parses references to a lesson step, such as `first-pod:5` and `first-pod@5`. */
import type { Lesson, LessonStep } from '../../lessons/format/lesson.ts';
import { numberCountOf } from '../../lessons/format/step-ids.ts';

/** `first-pod:5`: the fifth step of a lesson. A lesson that came as a file is called by its name, with or without the sign before it. */
export interface StepReference {
  readonly lesson: string;
  /** From 1 on. */
  readonly step: number;
  /** Written with `@`, the number is that of the release that introduced the step. With `:`, it is the one on screen. */
  readonly isPermanent: boolean;
}

/** The number of the last of these steps in an address. */
export const lastStepNumber = (steps: readonly LessonStep[]): number =>
  steps.reduce((count, step) => count + numberCountOf(step), 0);

/** How many steps lead to the one with this number; 0 if there is none. */
export function stepsUpTo({ steps }: Lesson, number: number): number {
  const slotsOf = (step: LessonStep) => Array.from({ length: numberCountOf(step) }, () => step);
  const slots = steps.filter((step) => step.number === undefined).flatMap(slotsOf);
  const moved = steps.flatMap((step) => (step.number === undefined ? [] : { step, index: step.number - 1 }));
  for (const { step, index } of moved.sort((a, b) => a.index - b.index))
    slots.splice(index, 0, ...slotsOf(step));
  return steps.indexOf(slots[number - 1] as LessonStep) + 1;
}

/** The highest number that the reference could have, and how many steps lead to its step: 0 if there is none. */
export function resolveStep(
  lesson: Lesson,
  { step, isPermanent }: StepReference,
): { readonly most: number; readonly count: number } {
  const most = isPermanent ? lastStepNumber(lesson.steps) : lesson.steps.length;
  return { most, count: isPermanent ? stepsUpTo(lesson, step) : step <= most ? step : 0 };
}

export const formatStepReference = ({ lesson, step, isPermanent }: StepReference): string =>
  `${lesson}${isPermanent ? '@' : ':'}${step}`;

export function parseStepReference(text: string): StepReference | null {
  const [, lesson = '', sign, step = ''] =
    /^(~?[\p{L}\p{N}-]{1,80}) ?([@:：]) ?(\d{1,3})$/u.exec(text.trim()) ?? [];
  return lesson === ''
    ? null
    : { lesson: lesson.toLowerCase(), step: Number(step), isPermanent: sign === '@' };
}
