import { showsCluster } from './place.ts';
import type { Session } from './session.ts';
import { cardsClosed, type SessionState } from './state.ts';

/**
 * Whether the page shows only the canvas, the caption and the steps. Going deeper while presenting brings back
 * the whole page, except for Components in a lesson, which a step may ask for.
 */
export const isPresentationLayout = ({ presenting, depth, compare, place }: SessionState): boolean =>
  presenting !== null &&
  showsCluster({ place }) &&
  compare === null &&
  (depth === 1 || (depth === 2 && place.kind === 'lesson'));

/** For this tab, over reloads: the next visit begins as the reader likes it. */
function setTemporarily(session: Session, change: Partial<SessionState>): void {
  session.isLending = true;
  session.set(change);
  session.isLending = false;
}

/** Starts or ends Present. Ending it restores the depth, theme and text size. */
export function togglePresenting(session: Session): void {
  const { presenting, depth, textSize, theme, canvas } = session.state;
  if (presenting !== null)
    return session.set({ ...presenting.before, ...cardsClosed(canvas), presenting: null });
  setTemporarily(session, {
    presenting: { before: { depth, textSize, theme }, sinceMs: Date.now() },
    depth: 1,
    textSize: 'large',
  });
}

/** The speaker's time begins now. */
export function restartSpeakerTimer(session: Session): void {
  const { presenting } = session.state;
  if (presenting !== null) setTemporarily(session, { presenting: { ...presenting, sinceMs: Date.now() } });
}
