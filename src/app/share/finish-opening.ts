import { withView } from '../../ui/session/canvas.ts';
import { compareRuns } from '../../ui/session/open-moment.ts';
import { openPanel } from '../../ui/session/open-terminal.ts';
import type { Session } from '../../ui/session/session.ts';
import { guestIdOf } from '../../ui/storage/guest-session.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';

/** Once a moment's run has been computed, compares it with the sender's and opens its code and its replay. */
export async function finishOpening(session: Session, moment: SharedMoment): Promise<void> {
  await compareRuns(session, moment);
  if (moment.code !== undefined && session.state.guest === guestIdOf(moment)) {
    session.isLending = true;
    session.set({ codeFile: moment.code });
    openPanel(session, 'code');
    session.isLending = false;
  }
  if (moment.replay === undefined) return;
  const { resumeReplay } = await import('../../ui/panels/transport/start-replay.ts');
  // The user may have cancelled, or opened something else.
  if (session.state.guest !== guestIdOf(moment)) return;
  // The steps depend on these two, and a moment that opens as a branch has not set them.
  const { depth = session.state.depth, view = 'cluster' } = moment.view;
  session.isLending = true;
  session.set({ depth, canvas: withView(session.state.canvas, view) });
  session.isLending = false;
  await resumeReplay(session, moment);
}
