/** Stands in for the web worker: the real engine, in this thread. */
import { cachedHost } from '../../../src/host/testing/cached-host.ts';
import { Inbox } from '../../../src/host/worker/inbox.ts';
import type { Command } from '../../../src/protocol/command.ts';
import type { Update } from '../../../src/protocol/update.ts';
import type { Gate } from './gate.ts';

export class EngineWorker extends EventTarget {
  isTerminated = false;
  /** A hung worker takes commands and never answers. */
  isHung = false;
  readonly #host = cachedHost((update) => this.send(update));
  readonly #inbox = new Inbox(
    (command) => this.#host.handle(command),
    () => undefined,
  );
  readonly #gate: Gate;
  readonly #breaksOn: (command: Command) => boolean;

  constructor(gate: Gate, breaksOn: (command: Command) => boolean) {
    super();
    this.#gate = gate;
    this.#breaksOn = breaksOn;
  }

  postMessage(message: Command): void {
    const command = structuredClone(message);
    this.#gate.pass(() => {
      if (this.isTerminated || this.isHung) return;
      if (this.#breaksOn(command)) this.send({ kind: 'broken', message: 'planted failure', stack: '' });
      else this.#inbox.take(command);
    });
  }

  /** Sends an update to the page. */
  send(update: Update): void {
    const data = structuredClone(update);
    setImmediate(() => this.isTerminated || this.dispatchEvent(new MessageEvent('message', { data })));
  }

  terminate(): void {
    this.isTerminated = true;
  }
}
