/** Runs the actions of a suggestion, including those that wait for a Pod to be Running. */
import { translatorFor } from '../../kit/i18n.ts';
import { startsChapters } from '../../session/gesture.ts';
import { openTerminal } from '../../session/open-terminal.ts';
import type { Session } from '../../session/session.ts';
import { rerunWithPreStop } from '../../widgets/lost-requests/rerun-with-pre-stop.ts';
import type { Suggestion } from './suggestions.ts';
import { withoutReplayNotes } from '../../../protocol/action.ts';
import { isBackgroundAction } from '../../../protocol/external-program.ts';

/** So long a Pod is seen Running before what was asked for goes on. */
const SEEN_FOR_MS = 3_000;

/** A follow-up action runs once its Pod is shown Running, unless the user does something else first. */
export async function runSuggestion(
  session: Session,
  { acts, then, isAgain, isRead }: Suggestion,
): Promise<void> {
  if (isAgain) {
    await rerunWithPreStop(session, translatorFor(session.state.locale)('compare.again.name'));
    return;
  }
  // A command that only looks is run for its output. The others tell their story on the map.
  if (isRead) openTerminal(session, { focus: false });
  for (const action of acts) await session.act(action);
  if (!isRead && startsChapters(session.state)) void session.player.playLatest();
  if (then === undefined) return;
  const mine = JSON.stringify(acts.at(-1));
  const isLast = () => {
    const { branch, branches } = session.state;
    const journal = branches.find(({ id }) => id === branch)?.journal;
    const last = journal?.findLast(({ action }) => !isBackgroundAction(action));
    return JSON.stringify(last && withoutReplayNotes(last.action)) === mine;
  };
  let isTaken = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const stop = session.store.subscribe(() => {
    if (isLast()) isTaken = true;
    else if (isTaken) leave();
    if (isTaken && timer === undefined && runs(session, then.pod)) timer = setTimeout(goOn, SEEN_FOR_MS);
  });
  session.placeSignal.addEventListener('abort', () => leave());
  const leave = () => {
    stop();
    clearTimeout(timer);
  };
  const goOn = () => {
    leave();
    if (runs(session, then.pod)) void session.act(then.action);
  };
}

function runs(session: Session, pod: string): boolean {
  return session.trace
    .objectsAt(session.playhead.us, pod)
    .some(({ object }) => (object as { status?: { phase?: string } } | null)?.status?.phase === 'Running');
}
