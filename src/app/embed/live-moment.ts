/** An embed that was made in Live shows the scene that its author saw, and offers the latest action's Replay. */
import { settingsFor } from '../../ui/playback/pace-settings.ts';
import type { Session } from '../../ui/session/session.ts';
import type { Replay, SessionState } from '../../ui/session/state.ts';

export const showsLiveMoment = ({ place, replay }: SessionState): boolean =>
  place.kind === 'playground' && replay === null;

export function showLiveMoment(session: Session): void {
  session.set({ place: { kind: 'playground' } });
  session.playhead.setPace(settingsFor('live', session.playhead));
}

/** Returns to the narrated run, whose steps the host page counts. */
export function leaveLiveMoment(session: Session): void {
  if (!showsLiveMoment(session.state)) return;
  session.set({ place: { kind: 'standalone' } });
  session.playhead.setPace(settingsFor('slow', session.playhead));
}

export async function replayLatest(session: Session, prompt: Replay['prompt']): Promise<void> {
  const { startReplay } = await import('../../ui/panels/transport/start-replay.ts');
  await startReplay(session, prompt);
}
