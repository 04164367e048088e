import { permits } from './permissions.ts';
import { showsCluster } from './place.ts';
import type { Session } from './session.ts';
import { cardsClosed, type SessionState } from './state.ts';

/** Whether the page shows only the canvas, the prompt and the player. */
export const isPresentationLayout = ({ presenting, compare, place }: SessionState): boolean =>
  presenting !== null && showsCluster({ place }) && compare === null;

/** A lesson or Present, where the picture has the whole window and few details. */
export const showsStoryLayout = (state: SessionState): boolean =>
  permits(state, 'story') || isPresentationLayout(state);

/** For this tab, over reloads: the next visit begins as the reader likes it. */
function setTemporarily(session: Session, change: Partial<SessionState>): void {
  session.isLending = true;
  session.set(change);
  session.isLending = false;
}

/** Starts or ends Present. Ending it restores the theme and text size. */
export function togglePresenting(session: Session): void {
  const { presenting, textSize, theme, canvas } = session.state;
  if (presenting !== null)
    return session.set({ ...presenting.before, ...cardsClosed(canvas), presenting: null });
  setTemporarily(session, {
    presenting: { before: { textSize, theme }, sinceMs: Date.now() },
    textSize: 'large',
  });
}

/** The speaker's time begins now. */
export function restartSpeakerTimer(session: Session): void {
  const { presenting } = session.state;
  if (presenting !== null) setTemporarily(session, { presenting: { ...presenting, sinceMs: Date.now() } });
}
