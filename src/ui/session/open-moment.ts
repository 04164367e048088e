import type { Session } from './session.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import { compareRun, reportRetargeted } from './compare-run.ts';
import type { UnreadableLinkError } from '../storage/link/unreadable-link-error.ts';

/** What could not be opened, until its sheet is closed. */
const unread = new WeakMap<Session, UnreadableLinkError>();

export const linkErrorOf = (session: Session): UnreadableLinkError | null => unread.get(session) ?? null;

export function showLinkError(session: Session, problem: UnreadableLinkError | null): void {
  if (problem === null) unread.delete(session);
  else {
    unread.set(session, problem);
    session.set({ overlay: 'share' });
  }
}

/** Opens a moment in a page that shows something else. */
export async function openMoment(session: Session, moment: SharedMoment): Promise<void> {
  session.set({ overlay: null });
  await session.openShared(moment);
  await compareRuns(session, moment);
}

/** Tells the user if the run differs from the sender's. */
export async function compareRuns(session: Session, { saved, made }: SharedMoment): Promise<void> {
  const isOpening = session.state.engine === 'starting';
  await standing(session);
  // The user has left the link before its replay ended.
  if (isOpening && session.state.openedAtUs !== saved.place.playheadUs) return;
  const trace = session.clusters.wholeOf(session.trace);
  if (made !== undefined) compareRun(session.store, trace, saved.place.playheadUs, made, 'shared');
  reportRetargeted(session.store);
}

/** Resolves when the session stands at its first picture. */
function standing(session: Session): Promise<void> {
  if (session.state.engine === 'ready') return Promise.resolve();
  return new Promise((done) => {
    const stop = session.store.subscribe(({ engine }) => {
      if (engine !== 'ready') return;
      stop();
      done();
    });
  });
}
