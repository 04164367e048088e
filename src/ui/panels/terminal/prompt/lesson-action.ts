/** What the one-line terminal shows of a lesson's own command. The open terminal has all of it. */
import { shownCommandOf } from '../../../lesson-state/shown-command.ts';
import type { LatestAction } from './use-latest-action.ts';

/** Leaves out what only lets time pass. The last step may show another moment or another run, so it has no command. */
export function lessonActionOf<Action extends Pick<LatestAction, 'text'>>(
  action: Action,
  { step, of }: { readonly step: number; readonly of: number },
): Action | null {
  const text = shownCommandOf(action.text);
  return step === of || text === '' ? null : { ...action, text };
}
