/** Finds the verdict on a reader's answer that is ready and has not been read yet. */
import type { LessonTrace } from '../../../lessons/format/lesson-trace.ts';
import { type Verdict, verdictOf } from '../../../lessons/format/measure.ts';
import { lessonPosition } from '../../lesson-state/current-lesson.ts';
import { loadedLessonOf } from '../../lesson-state/lesson-lifecycle.ts';
import {
  NO_ANSWER,
  type SavedLessonProgress,
  savedProgressOf,
  saveProgress,
} from '../../lesson-state/progress.ts';
import type { Session } from '../../session/session.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** An answer of the reader's, and what the run says to it. */
export interface PendingVerdict {
  readonly question: LessonMoment;
  readonly verdict: Verdict;
}

/** What a moment brings to light about something that the reader answered; null if nothing, or if it was read already. */
export function pendingVerdict(
  trace: LessonTrace,
  moments: readonly LessonMoment[],
  moment: LessonMoment,
  { said, read }: Pick<SavedLessonProgress, 'said' | 'read'>,
): PendingVerdict | null {
  for (const question of moments) {
    const { ask, text } = question.step;
    if (ask === null || said[text] === undefined || read.includes(text)) continue;
    const verdict = verdictOf(trace, moments, question);
    if (verdict?.moment.step === moment.step) return { question, verdict };
  }
  return null;
}

/** An answer that the presenter revealed is neither right nor wrong. */
export function recordResult(lesson: string, question: string, answer: string): void {
  const { said, right } = savedProgressOf(lesson);
  if (said[question] === NO_ANSWER) return;
  const isRight = right[question] === true || said[question] === answer;
  saveProgress(lesson, { right: { ...right, [question]: isRight } });
}

export function markRead(lesson: string, question: LessonMoment): void {
  saveProgress(lesson, { read: [...savedProgressOf(lesson).read, question.step.text] });
}

/** Closes a verdict that covers the current step's own question or task. Returns whether there was one. */
export function uncoverQuestion(session: Session): boolean {
  const lesson = loadedLessonOf(session);
  if (lesson === undefined || session.state.replay !== null) return false;
  const { moments, moment } = lessonPosition(session, lesson);
  if (moment === undefined) return false;
  const progress = savedProgressOf(lesson.id);
  const { ask, kind, text } = moment.step;
  const isOpen = ask === null ? kind === 'try' || kind === 'break' : progress.said[text] === undefined;
  const due = isOpen ? pendingVerdict(session.wholeTrace, moments, moment, progress) : null;
  if (due !== null) markRead(lesson.id, due.question);
  return due !== null;
}
