import type { Command } from '../protocol/command.ts';
import type { Update } from '../protocol/update.ts';
import type { DisposableEngine } from '../ui/session/engine-port.ts';
import { makeWorker } from './engine-worker.ts';

/**
 * Starts the engine in a worker at the first command, but not before `turn` has resolved. Whoever asks first gets
 * the worker that is already loading.
 */
export function connectEngine(turn?: Promise<void>): DisposableEngine {
  let listen: (update: Update) => void = () => undefined;
  let worker: Promise<Worker> | null = null;

  function spawn(): Promise<Worker> {
    const made = turn?.then(makeWorker) ?? makeWorker();
    const tell = (update: Update) => {
      if (made === worker) listen(update);
    };
    const broke = (message: string) => tell({ kind: 'broken', message, stack: '' });
    made.then(
      (engine) => {
        engine.addEventListener('message', (event: MessageEvent<Update>) => tell(event.data));
        engine.addEventListener('error', (event) => broke(event.message));
      },
      (error: unknown) => broke(String(error)),
    );
    return made;
  }

  /** What is asked of a worker that could not be made is lost: the page has heard that it broke. */
  const withWorker = (work: (engine: Worker) => void) => void worker?.then(work, () => undefined);

  return {
    post: (command: Command) => {
      worker ??= spawn();
      withWorker((engine) => engine.postMessage(command));
    },
    onUpdate: (fn) => {
      listen = fn;
    },
    respawn: () => {
      withWorker((engine) => engine.terminate());
      worker = spawn();
    },
    connectAnother: connectEngine,
    end: () => withWorker((engine) => engine.terminate()),
  };
}
