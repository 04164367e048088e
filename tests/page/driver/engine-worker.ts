/** Stands in for the web worker: the real engine, in this thread. */
import { cachedHost } from '../../../src/host/testing/cached-host.ts';
import { Inbox } from '../../../src/host/worker/inbox.ts';
import type { Command } from '../../../src/protocol/command.ts';
import type { Update } from '../../../src/protocol/update.ts';
import type { Profile } from './profile.ts';

/** These runs after a start or an action are not held. They compute its first effects. */
const FIRST_RUNS = 3;
/** The page's watchdog must not take a held run for a hung engine. */
const HOLD_MAX_IN_MS = 1_000;

export class EngineWorker extends EventTarget {
  isTerminated = false;
  /** A hung worker takes commands and never answers. */
  isHung = false;
  readonly #host = cachedHost((update) => this.send(update));
  readonly #inbox = new Inbox(
    (command) => this.#host.handle(command),
    () => undefined,
  );
  readonly #profile: Profile;
  readonly #setTimeout: (run: () => void, inMs: number) => unknown;
  readonly #commands: Command[] = [];
  #freeRuns = 0;
  #tasks = 0;
  #hasAnswered = false;

  constructor(profile: Profile, setTimeout: (run: () => void, inMs: number) => unknown) {
    super();
    this.#profile = profile;
    this.#setTimeout = setTimeout;
  }

  /** True from an update until the page and the engine have nothing more to say to each other. */
  get isExchanging(): boolean {
    return this.#hasAnswered;
  }

  postMessage(message: Command): void {
    const command = structuredClone(message);
    if (this.#profile.engineHoldsAt(command)) this.#profile.engineGate.hold();
    this.#profile.engineGate.pass(() => {
      this.#commands.push(command);
      this.#takeCommands();
    });
    // Keeps the exchange open until the command has been taken.
    this.#schedule(() => undefined);
  }

  /** Sends an update to the page. */
  send(update: Update): void {
    if (update.kind === 'branches') this.#freeRuns = FIRST_RUNS;
    const data = structuredClone(update);
    this.#schedule(() => {
      this.#hasAnswered = true;
      if (!this.isTerminated) this.dispatchEvent(new MessageEvent('message', { data }));
    });
  }

  terminate(): void {
    this.isTerminated = true;
  }

  #schedule(task: () => void): void {
    this.#tasks += 1;
    setImmediate(() => {
      task();
      this.#tasks -= 1;
      if (this.#tasks === 0) this.#hasAnswered = false;
    });
  }

  readonly #takeCommands = (): void => {
    while (!this.isTerminated && !this.isHung) {
      const [command] = this.#commands;
      if (command === undefined) return;
      if (!this.#mayStart()) return void this.#setTimeout(() => this.#release(command), HOLD_MAX_IN_MS);
      this.#commands.shift();
      if (command.kind === 'run') this.#freeRuns -= 1;
      if (this.#profile.engineBreaksOn(command))
        this.send({ kind: 'broken', message: 'planted failure', stack: '' });
      else this.#inbox.take(command);
    }
  };

  /** Commands keep their order, so any other command takes the runs before it along. */
  #mayStart(): boolean {
    return (
      this.#freeRuns > 0 ||
      this.#commands.some(({ kind }) => kind !== 'run') ||
      this.#profile.runGate.admit(this.#takeCommands)
    );
  }

  #release(command: Command): void {
    if (this.#commands[0] !== command) return;
    this.#freeRuns = 1;
    this.#takeCommands();
  }
}
