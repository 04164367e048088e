/** The first page has its own session and worker, so it never changes the user's work. */
import type { SessionStep } from '../../protocol/action.ts';
import { BOOT_UNTIL_US, DEFAULT_WORLD } from '../../protocol/default-world.ts';
import { FIRST_POD, FIRST_POD_KEY } from '../../ui/scene/first-pod.ts';
import { followPreferences, preferencesOf } from '../../ui/session/follow-preferences.ts';
import type { Session } from '../../ui/session/session.ts';
import { openWatchedSession } from '../../ui/session/watched-session.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { connectEngine } from '../connect.ts';

declare global {
  interface Window {
    /** For tests and screenshots, while the first page is shown. */
    __orreryFirstPage?: Session;
  }
}

/** By then the sample apps are running. */
export const SUBMIT_AT_US = BOOT_UNTIL_US + 8_000_000;

/** By then the Pod is running. */
const STORY_IN_US = 10_000_000;

function commandAt(atUs: number, line: string): SessionStep {
  const action = { kind: 'kubectl', session: 't1', line, files: FIRST_POD.files } as const;
  return { kind: 'act', atUs, playedToUs: atUs, action };
}

const WORLD = { seed: DEFAULT_WORLD.seed, preset: FIRST_POD.preset };

const READY_TO_SUBMIT: SharedMoment = {
  saved: {
    steps: [commandAt(BOOT_UNTIL_US, FIRST_POD.setup), commandAt(SUBMIT_AT_US, FIRST_POD.line)],
    place: { ...WORLD, playheadUs: SUBMIT_AT_US, playedTo: {}, bookmarks: [] },
  },
  view: { inside: FIRST_POD_KEY },
};

export function openFirstPageSession(page: Session): {
  readonly session: Session;
  readonly close: () => void;
} {
  const engine = connectEngine();
  const { session, stopWatching } = openWatchedSession(engine, {
    ...WORLD,
    page,
    journal: memoryJournal(),
    settings: { ...preferencesOf(page.state), depth: 1 },
  });
  const stopFollowing = followPreferences(session, page);
  window.__orreryFirstPage = session;
  void session.start(READY_TO_SUBMIT);
  // The chapter strip can count only the steps that have been computed.
  const stopWaiting = session.store.subscribe((state, before) => {
    if (state.isRestoring || !before.isRestoring) return;
    stopWaiting();
    void session.waitForFrontier(SUBMIT_AT_US + STORY_IN_US);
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
