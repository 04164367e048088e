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
  let waiting: Command[] = [];
  let isHeld = turn !== undefined;
  void turn?.then(() => (isHeld = false));

  function spawn(): Promise<Worker> {
    const made = makeWorker();
    const tell = (update: Update) => {
      if (made === worker) listen(update);
    };
    let hasSpoken = false;
    const broke = (message: string) =>
      tell({ kind: 'broken', message, stack: '', isLoadFailure: !hasSpoken });
    made.then(
      (engine) => {
        engine.addEventListener('message', (event: MessageEvent<Update>) => {
          hasSpoken = true;
          tell(event.data);
        });
        engine.addEventListener('error', (event) => broke(event.message));
      },
      (error: unknown) => broke(String(error)),
    );
    return made;
  }

  /** What is asked of a worker that could not be made is lost: the page has heard that it broke. */
  const withWorker = (work: (engine: Worker) => void) => void worker?.then(work, () => undefined);

  function flush(): void {
    if (waiting.length === 0) return;
    const current = (worker ??= spawn());
    withWorker((engine) => {
      if (current === worker) for (const command of waiting.splice(0)) engine.postMessage(command);
    });
  }

  function end(): void {
    waiting = [];
    withWorker((engine) => engine.terminate());
  }

  return {
    post: (command: Command) => {
      // A start replaces the world, so whatever still waits for the one before it would be wasted work.
      if (command.kind === 'start') waiting = [];
      waiting.push(command);
      if (turn === undefined) flush();
      else void turn.then(flush);
    },
    prefetch: (request) => {
      worker ??= spawn();
      withWorker((engine) => engine.postMessage(request));
    },
    onUpdate: (fn) => {
      listen = fn;
    },
    respawn: () => {
      end();
      worker = spawn();
    },
    isHeld: () => isHeld,
    connectAnother: connectEngine,
    end,
  };
}
