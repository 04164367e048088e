import { stepsOf } from '../../protocol/action.ts';
import type { Command } from '../../protocol/command.ts';
import { NotLoadedError } from '../../base/not-loaded.ts';

/** Loads code that a world of this preset needs, `first` to begin or `soon` for what people do in it; undefined if all of it is there. */
type LoadCode = (preset: string, by: 'first' | 'soon') => Promise<void> | undefined;

/** Code that a command needs did not arrive. */
export class CodeLoadError extends Error {}

/**
 * Hands commands on in their order, each when the code is there that most need, and once more whenever it has asked for other code: the engine itself has no way
 * to wait.
 */
export class Inbox {
  private readonly waiting: Command[] = [];
  private readonly handle: (command: Command) => void;
  private readonly load: LoadCode;
  private preset = '';

  constructor(handle: (command: Command) => void, load: LoadCode) {
    this.handle = handle;
    this.load = load;
  }

  /** Between tasks, commands wait only for code. */
  get isWaiting(): boolean {
    return this.waiting.length > 0;
  }

  take(command: Command): void {
    this.waiting.push(command);
    if (this.waiting.length === 1) this.goOn();
  }

  private goOn(): void {
    for (let command = this.waiting[0]; command !== undefined; command = this.waiting[0]) {
      const code = this.codeFor(command) ?? this.handOn(command);
      if (code !== undefined) {
        // What cannot be loaded breaks the worker, which its shell tells the page.
        void code.then(
          () => this.goOn(),
          (error: unknown) => Promise.reject(new CodeLoadError(String(error))),
        );
        return;
      }
      this.waiting.shift();
      // The first picture needs none of this, and whatever comes next may. If it cannot be had now, it is asked for again then.
      if (command.kind === 'start') this.load(this.preset, 'soon')?.catch(() => undefined);
    }
  }

  /** Undefined: it is done. Else the code is on its way that it has to be given again for. */
  private handOn(command: Command): Promise<unknown> | undefined {
    try {
      this.handle(command);
      return undefined;
    } catch (error) {
      if (error instanceof NotLoadedError) return error.load();
      throw error;
    }
  }

  /** A world that nobody has done anything in only goes its way. */
  private codeFor(command: Command): Promise<void> | undefined {
    if (command.kind === 'run') return undefined;
    if (command.kind === 'experiment') return this.load(command.experiment.preset, 'soon');
    if ((command.kind === 'check-lab' || command.kind === 'survey') && command.record)
      return this.load(command.record.preset, 'soon');
    if (command.kind !== 'start') return this.preset === '' ? undefined : this.load(this.preset, 'soon');
    this.preset = command.record.preset;
    return this.load(this.preset, stepsOf(command.record).length === 0 ? 'first' : 'soon');
  }
}
