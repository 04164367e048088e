import { DEFAULT_WORLD } from '../protocol/default-world.ts';
import { browserFrames } from '../ui/playback/frames.ts';
import type { EnginePort } from '../ui/session/engine-port.ts';
import type { SessionOptions } from '../ui/session/session-options.ts';
import { Session } from '../ui/session/session.ts';
import { watchPort } from '../ui/session/watchdog.ts';

declare global {
  interface Window {
    /** For tests, screenshots and the curious: the session, with its store, trace and playhead. */
    __orrery?: Session;
  }
}

type Wanted = Pick<SessionOptions, 'journal' | 'settings' | 'usesSnapshots'> &
  Partial<Pick<SessionOptions, 'preset'>>;

/** The page's session over an engine that is watched: one that hangs is replaced. */
export function makeSession(engine: EnginePort, wanted: Wanted): Session {
  const port = watchPort(engine, {
    nowInMs: () => performance.now(),
    every: (look) => {
      const timer = setInterval(look, 250);
      return () => clearInterval(timer);
    },
    onBusy: (busy) => session.setBusy(busy),
    onHang: () => session.recover('hang'),
  });
  const session = new Session({ port, frames: browserFrames, ...DEFAULT_WORLD, ...wanted });
  window.__orrery = session;
  return session;
}
