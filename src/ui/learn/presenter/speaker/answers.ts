import type { Lesson, LessonStep, Question } from '../../../../lessons/format/lesson.ts';
import type { TranslatableText } from '../../../kit/i18n.ts';
import { lessonTextCode } from '../../state/lesson-narration.ts';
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
  /** The right one first; empty as long as nobody knows what the run will say. */
  readonly answers: readonly AnswerOption[];
}

const valuesOf = ({ places, wrong }: Question, answer: string): readonly string[] => [
  ...new Set([
    answer,
    ...(typeof places === 'string' ? [] : places.map(({ value }) => value)),
    ...Object.keys(wrong),
  ]),
];

/** The question of a step, or else the next one behind it, with what the run will answer; null if none is left. */
export function questionAt(lesson: Lesson, at: number, rehearsal: Rehearsal | null): AskedQuestion | null {
  const step = lesson.steps.find(({ ask }, i) => i >= at && ask !== null);
  if (step === undefined || step.ask === null) return null;
  const { ask, text } = step;
  const params = stepTextParams(step, rehearsal);
  const what = { code: lessonTextCode(lesson, text), params };
  const verdict = rehearsal?.answers.get(text);
  if (verdict === undefined) return { what, answers: [] };
  const { answer, moment } = verdict;
  const nameOf = (value: string): TranslatableText => {
    const choice =
      typeof ask.places === 'string' ? undefined : ask.places.find((known) => known.value === value);
    return choice === undefined || choice.text === ''
      ? { code: value }
      : { code: lessonTextCode(lesson, choice.text) };
  };
  const answers = valuesOf(ask, answer).map((value): AnswerOption => {
    const isRight = value === answer;
    const id = isRight ? 'after' : ask.wrong[value];
    const code = lessonTextCode(lesson, `${text}.${id}`);
    const names = { ...moment.names, answer, said: value };
    return {
      value,
      isRight,
      name: nameOf(value),
      said: id === undefined ? [] : [code, `${code}.why`].map((one) => ({ code: one, params: names })),
    };
  });
  return { what, answers };
}

/** Everything that has a name at a step: known as soon as the lesson was rehearsed. */
export const stepTextParams = (step: LessonStep, rehearsal: Rehearsal | null) =>
  rehearsal?.moments.find((moment) => moment.step.text === step.text)?.names ?? {};
