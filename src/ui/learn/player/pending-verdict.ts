/** Finds the verdict on a reader's answer that is ready and has not been read yet. */
import type { LessonTrace } from '../../../lessons/format/lesson-trace.ts';
import { type Verdict, verdictOf } from '../../../lessons/format/measure.ts';
import type { SavedLessonProgress } from '../../lesson-state/progress.ts';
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
