import type { Lesson, LessonStep } from '../../../../lessons/format/lesson.ts';
import { interpolateVariables } from '../../../../lessons/format/pattern.ts';
import type { TranslatableText } from '../../../kit/i18n.ts';
import { lessonTextCode } from '../../../lesson-state/lesson-narration.ts';
import type { Rehearsal } from './rehearse.ts';

/** What somebody in the class may answer. */
export interface AnswerOption {
  readonly value: string;
  readonly isRight: boolean;
  readonly name: TranslatableText;
  /** What is said to it, and why; empty where the lesson has no words for this one. */
  readonly said: readonly TranslatableText[];
}

export interface AskedQuestion {
  readonly what: TranslatableText;
  /** False while the question is still to come. */
  readonly isAsked: boolean;
  /** The right one first; empty as long as nobody knows what the run will say. */
  readonly answers: readonly AnswerOption[];
}

/** The first question that is still to be asked or answered at step `at`; null if none is left. */
export function questionAt(lesson: Lesson, at: number, rehearsal: Rehearsal | null): AskedQuestion | null {
  const indexOf = (id: string | undefined) => lesson.steps.findIndex(({ text }) => text === id);
  const isUnsettled = ({ ask, text }: LessonStep, i: number) =>
    ask !== null && Math.max(i, indexOf(rehearsal?.answers.get(text)?.moment.step.text)) >= at;
  const step = lesson.steps[at]?.ask ? lesson.steps[at] : lesson.steps.find(isUnsettled);
  if (step === undefined || step.ask === null) return null;
  const { ask, text } = step;
  const params = stepTextParams(step, rehearsal);
  const question = { what: { code: lessonTextCode(lesson, text), params }, isAsked: indexOf(text) <= at };
  const verdict = rehearsal?.answers.get(text);
  if (verdict === undefined) return { ...question, answers: [] };
  const { answer, moment } = verdict;
  const filled = (value: string) => interpolateVariables(value, params);
  const choices = typeof ask.places === 'string' ? [] : ask.places;
  const labels = new Map(choices.map((choice) => [filled(choice.value), choice.text]));
  const reasons = new Map(Object.entries(ask.wrong).map(([value, id]) => [filled(value), id]));
  const answers = [...new Set([answer, ...labels.keys(), ...reasons.keys()])].map((value): AnswerOption => {
    const isRight = value === answer;
    const id = isRight ? 'after' : reasons.get(value);
    const code = lessonTextCode(lesson, `${text}.${id}`);
    const label = labels.get(value) ?? '';
    const names = { ...moment.names, answer, said: value };
    return {
      value,
      isRight,
      name: { code: label === '' ? value : lessonTextCode(lesson, label) },
      said: id === undefined ? [] : [code, `${code}.why`].map((one) => ({ code: one, params: names })),
    };
  });
  return { ...question, answers };
}

/** The paragraphs of a step's speaker notes. Their codes have no text if the step has no notes. */
export function stepNotes(
  lesson: Lesson,
  step: LessonStep,
  rehearsal: Rehearsal | null,
): readonly TranslatableText[] {
  const code = lessonTextCode(lesson, `${step.text}.notes`);
  return [code, `${code}.why`].map((one) => ({ code: one, params: stepTextParams(step, rehearsal) }));
}

/** Everything that has a name at a step: known as soon as the lesson was rehearsed. */
export const stepTextParams = (step: LessonStep, rehearsal: Rehearsal | null) =>
  rehearsal?.moments.find((moment) => moment.step.text === step.text)?.names ?? {};
