import type { Session } from './session.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import { compareRun, reportRetargeted } from './compare-run.ts';
import { isEngineUp } from './state.ts';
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

/** Tells the user, at the end of the moment's replay, if the run differs from the sender's. */
export function compareRuns(session: Session, { saved, made }: SharedMoment): Promise<void> {
  const compare = () => {
    const trace = session.clusters.wholeOf(session.trace);
    if (made !== undefined) compareRun(session.store, trace, saved.place.playheadUs, made, 'shared');
    reportRetargeted(session.store);
  };
  if (isEngineUp(session.state)) return Promise.resolve(compare());
  return new Promise((done) => {
    // In the subscriber itself, because waiting input changes the run right afterwards.
    const stop = session.store.subscribe((state) => {
      if (!isEngineUp(state)) return;
      stop();
      // Otherwise the user has left the moment before its replay ended.
      if (state.openedAtUs === saved.place.playheadUs) compare();
      done();
    });
  });
}
