/** Chooses Live, Slow motion or Step. The playhead holds the settings; `state.pace` only mirrors them. */
import { closeForNext } from './citation.ts';
import { type Pace, settingsFor } from '../playback/pace-settings.ts';
import { closeOnCanvas } from './change-canvas.ts';
import { endReplay } from './end-replay.ts';
import type { Session } from './session.ts';

/** Live goes to now and plays, Slow motion plays from the playhead, and Step pauses. */
export function setPace(session: Session, pace: Pace): void {
  const { playhead } = session;
  if (pace === 'live') endReplay(session);
  // An open decision would hide the running cluster. A lesson chooses its own view.
  if (pace === 'live' && session.state.canvas.kind === 'decision' && session.state.place.kind !== 'lesson')
    closeOnCanvas(session, 'decision');
  playhead.setPace(settingsFor(pace, playhead));
  // Playback starts when the cluster has booted.
  if (session.state.engine !== 'ready' && session.state.engine !== 'busy') return;
  if (pace === 'live') playhead.seek(playhead.playedToUs);
  if (pace === 'step' || (pace === 'slow' && session.state.reducedMotion)) playhead.pause();
  else playhead.play();
}

/** The player's Back and Next. Live shows no caption, so they switch to Step first. */
export function stepStory(session: Session, direction: 1 | -1): void {
  if (direction === 1) closeForNext(session);
  if (session.playhead.pace === 'live') setPace(session, 'step');
  session.playhead.step(direction, 'storyStep');
}
