/** The first page has its own session and worker, so it never changes the user's work. */
import { followPreferences, preferencesOf } from '../../ui/session/follow-preferences.ts';
import { ENTRANCES, runNameOf } from '../../ui/session/prepared.ts';
import type { Session } from '../../ui/session/session.ts';
import { openWatchedSession } from '../../ui/session/watched-session.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import { connectEngine } from '../connect.ts';
import { preparedBuild } from '../prepared/prepared-build.ts';
import { FIRST_WORLD, READY_TO_SUBMIT, STORY_END_US } from './first-moment.ts';

declare global {
  interface Window {
    /** For tests and screenshots, while the first page is shown. */
    __orreryFirstPage?: Session;
  }
}

export function openFirstPageSession(page: Session): {
  readonly session: Session;
  readonly close: () => void;
} {
  const engine = connectEngine();
  const { session, stopWatching } = openWatchedSession(engine, {
    ...FIRST_WORLD,
    page,
    prepared: preparedBuild,
    journal: memoryJournal(),
    settings: preferencesOf(page.state),
  });
  const stopFollowing = followPreferences(session, page);
  window.__orreryFirstPage = session;
  void session.start(READY_TO_SUBMIT, runNameOf(ENTRANCES.firstPage));
  // The chapter strip can count only the steps that have been computed.
  const stopWaiting = session.store.subscribe((state, before) => {
    if (state.isRestoring || !before.isRestoring) return;
    stopWaiting();
    void session.waitForFrontier(STORY_END_US);
  });

  const close = () => {
    delete window.__orreryFirstPage;
    stopFollowing();
    stopWatching();
    session.playhead.pause();
    session.close();
    engine.end();
  };
  return { session, close };
}
