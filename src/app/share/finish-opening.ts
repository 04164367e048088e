import { withView } from '../../ui/session/canvas.ts';
import { compareRuns } from '../../ui/session/open-moment.ts';
import { openPanel } from '../../ui/session/open-terminal.ts';
import type { Session } from '../../ui/session/session.ts';
import { openDepth } from '../../ui/session/show-evidence.ts';
import { guestIdOf } from '../../ui/storage/guest-session.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { openSharedStory } from '../steps/open-story.ts';

/** Once a moment's run has been computed, compares it with the sender's and opens its code and its replay. */
export async function finishOpening(session: Session, moment: SharedMoment): Promise<void> {
  await compareRuns(session, moment);
  if (moment.code !== undefined && session.state.guest === guestIdOf(moment)) {
    session.isLending = true;
    session.set({ codeFile: moment.code });
    openPanel(session, 'code');
    session.isLending = false;
  }
  // The user may have cancelled, or opened something else.
  if (session.state.guest !== guestIdOf(moment)) return;
  const { depth, view = 'cluster' } = moment.view;
  // A moment that opens as a branch has not set its view.
  if (moment.replay !== undefined) session.set({ canvas: withView(session.state.canvas, view) });
  await openSharedStory(session, moment);
  if (view === 'cluster') openDepth(session, depth);
}
