import type { Text } from '../../../protocol/text.ts';
import { feedbackOf, verdictOf } from '../../../lessons/format/measure.ts';

import { lessonOf } from '../../session/place.ts';
import type { Session } from '../../session/session.ts';
import { lessonTextCode, lessonNarrationOf } from '../../lesson-state/lesson-narration.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';

export interface LessonAnswerText {
  readonly what: Text;
  readonly why: Text;
}

/**
 * What the run said to each question of the lesson that tells it, by the code of the question's own sentence.
 * Empty where no lesson does.
 */
export async function lessonAnswers(session: Session): Promise<ReadonlyMap<string, LessonAnswerText | null>> {
  const id = lessonOf(session.state);
  const lesson = id === null ? undefined : await loadAnyLesson(id);
  if (lesson === undefined) return new Map();
  const { wholeTrace } = session;
  const { moments } = lessonNarrationOf(lesson).progress(wholeTrace);
  return new Map(
    moments
      .filter(({ step }) => step.ask !== null)
      .map((question) => {
        const verdict = verdictOf(wholeTrace, moments, question);
        const key = lessonTextCode(lesson, question.step.text);
        if (verdict === null) return [key, null];
        const { answer, moment } = verdict;
        const code = lessonTextCode(lesson, feedbackOf(question, answer, answer));
        const params = { ...moment.names, answer, said: answer };
        return [key, { what: { code, params }, why: { code: `${code}.why`, params } }];
      }),
  );
}
