import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { choicesAt, isCorrectAnswer, kindOfPart, verdictOf } from '../../../../lessons/format/measure.ts';
import type { LessonRunResult } from './run-lesson.ts';

/** Questions to which a run has not exactly one right answer among those that can be given, a sentence each. */
export function answerProblems(lesson: Lesson, { session, played }: LessonRunResult): readonly string[] {
  const trace = session.wholeTrace;
  const { moments } = played.reading.progress(trace);
  return lesson.steps.flatMap(({ ask, text }) => {
    const question = moments.find(({ step }) => step.text === text);
    if (ask === null || question === undefined) return [];
    const answer = verdictOf(trace, moments, question)?.answer;
    if (answer === undefined) return [`the run never answers "${text}"`];
    const { places } = ask;
    const given =
      places === 'node'
        ? trace.objectsAt(question.atUs, 'nodes/').map(({ key }) => key.slice('nodes/'.length))
        : places === 'part'
          ? [...new Set(session.state.roster.map(({ id }) => kindOfPart(id)))]
          : choicesAt(question).map(({ value }) => value);
    const right = given.filter((value) => isCorrectAnswer(value, answer));
    return right.length === 1
      ? []
      : [
          `"${text}" has ${right.length} right answers; the run says "${answer}" and one can say: ${given.join(', ')}`,
        ];
  });
}
