import type { Session } from './session.ts';
import type { SessionState } from './state.ts';

/** Whether nothing is on the page but the map, its caption and the steps. Who goes deeper while presenting has the whole page, in large text. */
export const isPresentationLayout = ({ presenting, depth, compare }: SessionState): boolean =>
  presenting !== null && depth === 1 && compare === null;

/** For this tab, over reloads: the next visit begins as the reader likes it. */
function setTemporarily(session: Session, change: Partial<SessionState>): void {
  session.isLending = true;
  session.set(change);
  session.isLending = false;
}

/** Begins to present, or ends it: then depth, theme and size of text are what they were. */
export function togglePresenting(session: Session): void {
  const { presenting, depth, textSize, theme } = session.state;
  if (presenting !== null) return session.set({ ...presenting.before, presenting: null });
  setTemporarily(session, {
    presenting: { before: { depth, textSize, theme }, sinceMs: Date.now() },
    depth: 1,
    textSize: 'large',
    theme: 'light',
  });
}

/** The speaker's time begins now. */
export function restartSpeakerTimer(session: Session): void {
  const { presenting } = session.state;
  if (presenting !== null) setTemporarily(session, { presenting: { ...presenting, sinceMs: Date.now() } });
}
