import { browserFrames } from '../playback/frames.ts';
import { slowStartBanner } from './banners.ts';
import type { EnginePort } from './engine-port.ts';
import type { SessionOptions } from './session-options.ts';
import { Session } from './session.ts';
import { watchPort } from './watchdog.ts';

/** A session in the browser whose engine is replaced if it hangs. Call `stopWatching` before ending the engine. */
export function openWatchedSession(
  engine: EnginePort,
  options: Omit<SessionOptions<Session>, 'port' | 'frames'>,
): { readonly session: Session; readonly stopWatching: () => void } {
  let timer: ReturnType<typeof setInterval> | undefined;
  const stopWatching = () => clearInterval(timer);
  const port = watchPort(engine, {
    nowInMs: () => performance.now(),
    every: (look) => {
      timer = setInterval(look, 250);
      return stopWatching;
    },
    onBusy: (busy) => session.setBusy(busy),
    onSlowStart: (isSlow) => {
      // The first page and a `#run=` link show the banners of the page's session.
      for (const shown of [session, session.page])
        if (isSlow) shown.say(slowStartBanner);
        else shown.unsay(slowStartBanner.id);
    },
    onHang: (hasAnswered) => session.recover(hasAnswered ? 'hang' : 'startup'),
  });
  const session = new Session({ port: { ...engine, ...port }, frames: browserFrames, ...options });
  return { session, stopWatching };
}
