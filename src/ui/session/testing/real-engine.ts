import { cachedHost } from '../../../host/testing/cached-host.ts';
import type { Update } from '../../../protocol/update.ts';
import type { EnginePort } from '../engine-port.ts';

/** The engine itself instead of a worker; it answers later, as a worker does. */
export function realEngine(): EnginePort {
  let listen: (update: Update) => void = () => undefined;
  const host = cachedHost((update) => listen(update));
  return {
    post: (command) => void setTimeout(() => host.handle(command)),
    onUpdate: (fn) => {
      listen = fn;
    },
    respawn: () => undefined,
  };
}
