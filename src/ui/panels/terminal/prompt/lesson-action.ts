/** What the one-line terminal shows of a lesson's own command. The open terminal has all of it. */
import { shownCommandOf } from '../../../lesson-state/shown-command.ts';
import type { LessonStoryStep } from '../../../narration/story-step.ts';
import type { LatestAction } from './use-latest-action.ts';

/** Leaves out what only lets time pass. A dial, a recalled form and the last step may show another moment or run, so they have no command. */
export function lessonActionOf<Action extends Pick<LatestAction, 'text'>>(
  action: Action,
  { position, hasDial, recalled }: Pick<LessonStoryStep, 'position' | 'hasDial' | 'recalled'>,
): Action | null {
  const text = shownCommandOf(action.text);
  const isElsewhere = position.step === position.of || hasDial === true || recalled !== undefined;
  return isElsewhere || text === '' ? null : { ...action, text };
}
