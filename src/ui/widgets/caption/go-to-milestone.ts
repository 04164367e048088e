/** Moves the playhead to a milestone of the chapter strip, simulating ahead if necessary. */
import type { Session } from '../../session/session.ts';
import type { MilestoneName } from './milestones.ts';
import { currentCaptionState } from './caption-state.ts';

/** How much virtual time is computed at a time while looking for what comes, and after how much the search ends. */
const STRIDE_IN_US = 5_000_000;
const LOOK_MAX_IN_US = 120_000_000;

/** Goes to a mark of the strip. What is not computed yet is computed now; whoever does something else meanwhile has changed their mind. */
export async function goToMilestone(session: Session, name: MilestoneName): Promise<void> {
  session.playhead.pause();
  const { branch } = session.state;
  const fromUs = session.playhead.us;
  const limitUs = session.trace.frontierUs + LOOK_MAX_IN_US;
  for (;;) {
    const goal = currentCaptionState(session).milestones.find((milestone) => milestone.name === name)?.goal;
    if (goal !== undefined) {
      session.playhead.seek(goal.standUs);
      return;
    }
    if (session.trace.frontierUs >= limitUs) break;
    await session.waitForFrontier(session.trace.frontierUs + STRIDE_IN_US);
    if (session.playhead.us !== fromUs || session.state.branch !== branch || session.playhead.playing) return;
  }
  // It never comes to that: what is known last is the nearest there is.
  const last = currentCaptionState(session).milestones.findLast(
    (milestone) => milestone.goal !== undefined,
  )?.goal;
  if (last !== undefined) session.playhead.seek(last.standUs);
}
