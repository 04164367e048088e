/** An engine that cannot run the user's JavaScript, however a link's commands ask for it. */
import { NO_SANDBOX } from '../../protocol/command.ts';
import type { DisposableEngine } from '../../ui/session/engine-port.ts';

/** `onRefusal` is called in place of the listener, when the run has come to such code. */
export function withoutExtensions(engine: DisposableEngine, onRefusal: () => void): DisposableEngine {
  const { connectAnother } = engine;
  return {
    ...engine,
    post: (command) =>
      engine.post(command.kind === 'start' ? { ...command, refusesExtensions: true } : command),
    onUpdate: (listen) =>
      engine.onUpdate((update) =>
        update.kind === 'refused' && update.message === NO_SANDBOX ? onRefusal() : listen(update),
      ),
    ...(connectAnother && { connectAnother: () => withoutExtensions(connectAnother(), onRefusal) }),
  };
}
