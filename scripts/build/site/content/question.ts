/** A question's choices, each with the feedback that the player would give. */
import type { LessonMoment } from '../../../../src/lessons/format/lesson-moment.ts';
import type { Lesson } from '../../../../src/lessons/format/lesson.ts';
import { choicesAt, feedbackOf, type Verdict } from '../../../../src/lessons/format/measure.ts';
import type { Frame } from '../../../../src/ui/diagram/frame.ts';
import { answerOfCard } from '../../../../src/ui/learn/player/card-answer.ts';
import { lessonTextCode } from '../../../../src/ui/lesson-state/lesson-narration.ts';
import type { Caption, Choice } from './page-step.ts';

export function captionOf(lesson: Lesson, id: string, params: LessonMoment['names'] = {}): Caption {
  const code = lessonTextCode(lesson, id);
  return { what: { code, params }, why: { code: `${code}.why`, params } };
}

/** The answers that clicks on the frame's cards would give. */
function cardAnswersOf({ items }: Frame, kind: 'node' | 'part'): readonly string[] {
  const cards = items.flatMap(({ target }) => target?.card ?? []);
  const clickable = cards.filter((id) => kind === 'part' || id.startsWith('machine/'));
  return [...new Set(clickable.map((id) => answerOfCard(id, kind)))];
}

export function choicesOf(
  lesson: Lesson,
  question: LessonMoment,
  { answer, moment }: Verdict,
  frame: Frame,
): readonly Choice[] {
  const places = question.step.ask?.places;
  const choices =
    typeof places === 'string'
      ? cardAnswersOf(frame, places).map((value) => ({ value, text: '' }))
      : choicesAt(question);
  if (!choices.some(({ value }) => value === answer))
    throw new Error(`The answer to "${question.step.text}" is "${answer}", which is not among its choices.`);
  return choices.map(({ value: said, text }) => ({
    label: text === '' ? said : captionOf(lesson, text, question.names).what,
    isRight: said === answer,
    feedback: captionOf(lesson, feedbackOf(question, said, answer), { ...moment.names, answer, said }),
  }));
}
