/** Ends a replay. Separate from `replay.ts`, which is not part of the first load. */
import { without } from './canvas.ts';
import type { Core } from './session-core.ts';

/** Restores the pace from before the replay and, unless `staysHere`, returns to now. No-op without a replay. */
export function endReplay({ store, playhead }: Core<'store' | 'playhead'>, { staysHere = false } = {}): void {
  const { replay } = store.getState();
  if (replay === null || !playhead.isReplaying) return;
  playhead.isReplaying = false;
  playhead.pause();
  playhead.setPace(replay.returnPace);
  if (!staysHere) playhead.seek(replay.returnUs);
  // Last, because the terminal and a lesson follow the playhead again as soon as `replay` is null.
  store.setState({
    replay: null,
    canvas: without(store.getState().canvas, 'decision'),
    ...replay.returnView,
  });
  playhead.told();
  if (!staysHere && replay.wasPlaying) playhead.play();
}

/** Moves the playhead to where an action would run. */
export function returnToPresent(session: Core<'store' | 'playhead'>): void {
  const { playhead } = session;
  endReplay(session);
  // In Live, only an action while paused in the past starts a branch.
  if (playhead.pace === 'live' && playhead.playing && playhead.isInPast) playhead.seek(playhead.playedToUs);
}
