/** The keys and the old links that lead to single messages. */
import { storyStepAt } from '../narration/story-step.ts';
import type { Depth } from '../narration/depth.ts';
import { middleOf } from '../playback/steps.ts';
import { openPanel } from './open-terminal.ts';
import type { Session } from './session.ts';

export function closeEvidence(session: Session): void {
  session.set({ pinned: false, wantsEvidence: false });
  session.select(null);
}

/** Opens Evidence on the step's first arrow or, in Live, on the latest request to kube-apiserver. */
export function openFirstEvidence(session: Session): void {
  const { storySteps, playhead, trace } = session;
  if (storyStepAt(storySteps, playhead.us) !== undefined) return session.set({ wantsEvidence: true });
  const requests = trace.hops.filter(
    ({ wire, role, atUs }) => wire === 'http' && role === 'request' && atUs <= playhead.us,
  );
  const latest = requests.findLast(({ background }) => !background) ?? requests.at(-1);
  if (latest !== undefined) session.select({ kind: 'hop', id: String(latest.id) });
}

/** A chapter hides the panels, so it ends at the playhead. */
export function openTrace(session: Session): void {
  const { player, playhead, state } = session;
  if (state.replay?.returnUs !== undefined) player.leave();
  else if (state.replay !== null) {
    playhead.pause();
    player.rewind();
  }
  openPanel(session, 'trace');
}

/** What a link, an embed or a lesson means by a depth. */
export function openDepth(session: Session, depth: Depth | undefined): void {
  const hasStep = storyStepAt(session.storySteps, session.playhead.us) !== undefined;
  if (depth === 2 && hasStep) openFirstEvidence(session);
  if (depth === 3) openTrace(session);
}

/** In Live, goes to the next or the previous message, and shows it in the picture and in Evidence. */
export function showMessage(session: Session, direction: 1 | -1): void {
  const { playhead, trace } = session;
  playhead.step(direction, 'hop');
  const hop = trace.hopsInFlight(playhead.us).find((one) => middleOf(one) === playhead.us);
  if (hop !== undefined && !session.state.pinned) session.select({ kind: 'hop', id: String(hop.id) });
}
