/** Saves what is typed into blanks with the answers to questions, so that it lasts until the lesson starts again. */
import { hasBlanks } from '../../../lessons/format/has-blanks.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { openTaskOf } from '../../lesson-state/lesson-narration.ts';
import { savedProgressOf, saveProgress } from '../../lesson-state/progress.ts';
import type { FillInTasks } from './fill-in-tasks.ts';

const keyOf = (step: string, blank: number): string => `${step}.blank-${blank + 1}`;

/** Restores the saved values. Returns the function that stops saving. */
export function keepTypedAnswers(lesson: Lesson, { store }: FillInTasks): () => void {
  const savedAnswers = () => savedProgressOf(lesson.id).said;
  for (const step of lesson.steps.filter(hasBlanks)) {
    const values = openTaskOf(lesson, step).values.map((_, i) => savedAnswers()[keyOf(step.text, i)] ?? '');
    if (values.some((one) => one !== '')) store.setState({ [step.text]: { values, phase: 'editing' } });
  }
  return store.subscribe((answers, before) => {
    const typed = Object.entries(answers)
      .filter(([step, { values, phase }]) => phase === 'editing' && values !== before[step]?.values)
      .flatMap(([step, { values }]) => values.map((value, i) => [keyOf(step, i), value] as const));
    if (typed.length > 0)
      saveProgress(lesson.id, { said: { ...savedAnswers(), ...Object.fromEntries(typed) } });
  });
}
