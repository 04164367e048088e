import { DEFAULT_WORLD } from '../protocol/default-world.ts';
import type { EnginePort } from '../ui/session/engine-port.ts';
import { provideStoryReader } from '../ui/session/player/load-chapter.ts';
import type { SessionOptions } from '../ui/session/session-options.ts';
import type { Session } from '../ui/session/session.ts';
import { openWatchedSession } from '../ui/session/watched-session.ts';
import { preparedBuild } from './prepared/prepared-build.ts';

declare global {
  interface Window {
    /** For tests, screenshots and the curious: the session, with its store, trace and playhead. */
    __orrery?: Session;
  }
}

// For every session of the page.
provideStoryReader(async () => (await import('../ui/replay/story-reader.ts')).loadStoryReader());

type Wanted = Pick<SessionOptions, 'journal' | 'settings' | 'usesSnapshots' | 'draftScope'> &
  Partial<Pick<SessionOptions, 'preset'>>;

/** The session of Learn and the Playground. */
export function makeSession(engine: EnginePort, wanted: Wanted): Session {
  const { session } = openWatchedSession(engine, { ...DEFAULT_WORLD, prepared: preparedBuild, ...wanted });
  window.__orrery = session;
  return session;
}
