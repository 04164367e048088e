/** Ends a replay. Separate from `replay.ts`, which is not part of the first load. */
import type { Core } from './session-core.ts';

/** Restores the pace from before the replay and, unless `staysHere`, returns to now. No-op without a replay. */
export function endReplay({ store, playhead }: Core<'store' | 'playhead'>, { staysHere = false } = {}): void {
  const { replay } = store.getState();
  if (replay === null) return;
  // The terminal follows the playhead again as soon as `replay` is null, so both change in one task.
  store.setState({ replay: null, inside: null });
  playhead.pause();
  playhead.isReplaying = false;
  playhead.setPace(replay.returnPace);
  playhead.told();
  if (staysHere) return;
  playhead.seek(replay.returnUs);
  if (replay.wasPlaying) playhead.play();
}
