/** Opens a Pod's scheduling decision at its start. */
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { settingsFor } from '../playback/pace-settings.ts';
import { without, withOverlay } from './canvas.ts';
import { openOnCanvas } from './change-canvas.ts';
import { setPace } from './pace.ts';
import type { Session } from './session.ts';

/** A cluster that was Live is Live again afterwards, so that the next command does not start a branch. */
function returnToLiveWhenClosed(session: Session): void {
  const { branch } = session.state;
  const signal = session.placeSignal;
  const stop = session.store.subscribe((state) => {
    if (state.canvas.kind === 'decision') return;
    stop();
    if (!signal.aborted && state.branch === branch && state.replay === null) setPace(session, 'live');
  });
}

/** `pod` is an object key. Of several attempts, it opens the last one that has begun at the playhead. */
export function openDecision(session: Session, pod: string): void {
  const { playhead, trace, state } = session;
  const cycles = schedulingCyclesOf(trace, pod);
  const cycle = cycles.findLast(({ decision }) => decision.startedAtUs <= playhead.us) ?? cycles[0];
  // Lessons and replays decide themselves where the playhead is.
  if (cycle === undefined || state.place.kind === 'lesson' || state.replay !== null)
    return openOnCanvas(session, { kind: 'decision', pod });
  const wasLive = playhead.pace === 'live';
  playhead.pause();
  if (wasLive) playhead.setPace(settingsFor('slow', playhead));
  playhead.seek(cycle.decision.startedAtUs);
  session.set({ canvas: withOverlay(without(session.state.canvas, 'inside'), { kind: 'decision', pod }) });
  if (wasLive) returnToLiveWhenClosed(session);
}
