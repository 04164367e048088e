import { browserFrames } from '../playback/frames.ts';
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
    onHang: () => session.recover('hang'),
  });
  const session = new Session({ port: { ...engine, ...port }, frames: browserFrames, ...options });
  return { session, stopWatching };
}
