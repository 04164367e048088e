/** Lets the clicker reveal the answer to a lesson's question before it moves on. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { verdictOf } from '../../../lessons/format/measure.ts';
import type { Session } from '../../session/session.ts';
import { markRead, pendingVerdict } from '../../learn/player/pending-verdict.ts';
import { lessonPosition } from '../../lesson-state/current-lesson.ts';
import { NO_ANSWER, savedProgressOf, saveProgress } from '../../lesson-state/progress.ts';

function positionIn(session: Session, lesson: Lesson) {
  const trace = session.wholeTrace;
  const { moments, moment } = lessonPosition(session, lesson);
  const shownAnswer = () =>
    moment === undefined ? null : pendingVerdict(trace, moments, moment, savedProgressOf(lesson.id));
  return { trace, moments, moment, shownAnswer };
}

/**
 * Handles a press of Next, and returns true if the lesson must stay at its step. An answer that is known is
 * revealed at once. Otherwise the lesson moves on, and the answer appears at the step that decides it.
 */
export function revealAnswer(session: Session, lesson: Lesson): boolean {
  const { moment, shownAnswer } = positionIn(session, lesson);
  if (moment === undefined) return false;
  const { said } = savedProgressOf(lesson.id);
  const { ask, text } = moment.step;
  const isOpen = ask !== null && said[text] === undefined;
  const shown = shownAnswer();
  if (shown !== null) {
    markRead(lesson.id, shown.question);
    // The answer may have covered this step's own question.
    return isOpen || shownAnswer() !== null;
  }
  if (isOpen) saveProgress(lesson.id, { said: { ...said, [text]: NO_ANSWER } });
  return shownAnswer() !== null;
}

/** Whether the step's question is still open, so that Next has an answer to reveal. */
export function hasOpenQuestion(session: Session, lesson: Lesson): boolean {
  const { moment } = positionIn(session, lesson);
  if (moment === undefined) return false;
  return moment.step.ask !== null && savedProgressOf(lesson.id).said[moment.step.text] === undefined;
}

/** Handles a press of Back: hides the answer to the current step's question. Returns whether it was shown. */
export function hideAnswer(session: Session, lesson: Lesson): boolean {
  const { moment, shownAnswer } = positionIn(session, lesson);
  const shown = shownAnswer();
  if (shown === null || shown.question.step !== moment?.step) return false;
  reopenQuestions(session, lesson);
  return true;
}

/** After going back, questions from here on are asked again, and answers from here on are shown again. */
export function reopenQuestions(session: Session, lesson: Lesson): void {
  const { trace, moments, moment } = positionIn(session, lesson);
  const fromUs = moment?.atUs ?? 0;
  const earlier = moments.filter(({ atUs }) => atUs < fromUs);
  const asked = new Set(earlier.map(({ step }) => step.text));
  const settled = earlier
    .filter((question) => (verdictOf(trace, moments, question)?.moment.atUs ?? fromUs) < fromUs)
    .map(({ step }) => step.text);
  const { said, read } = savedProgressOf(lesson.id);
  saveProgress(lesson.id, {
    said: Object.fromEntries(Object.entries(said).filter(([text]) => asked.has(text))),
    read: read.filter((text) => settled.includes(text)),
  });
}
