/** A run in an engine of its own, whose trace can be drawn beside the session's. */
import type { Action } from '../../protocol/action.ts';
import type { Command } from '../../protocol/command.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { RosterEntry } from '../../protocol/update.ts';
import { TraceWindow } from '../trace/trace-window.ts';
import type { EnginePort } from './engine-port.ts';

/** Fixed, so that everyone in a class sees the same picture. */
const SEED = 1;
const EVENTS_MAX = 20_000;

type WithoutId<T> = T extends { readonly id: number } ? Omit<T, 'id'> : never;

/** Its methods reject if the engine refuses a command. */
export class SideRun {
  readonly trace = new TraceWindow();
  roster: readonly RosterEntry[] = [];
  /** The end of the run so far. */
  us = BOOT_UNTIL_US;
  readonly #engine: Pick<EnginePort, 'post' | 'onUpdate'>;
  #id = 0;

  constructor(engine: Pick<EnginePort, 'post' | 'onUpdate'>) {
    this.#engine = engine;
  }

  #send(command: WithoutId<Command>): Promise<void> {
    return new Promise<void>((resolve, reject) => {
      this.#id += 1;
      this.#engine.onUpdate((update) => {
        if (update.kind === 'trace') return this.trace.apply(update);
        if (update.kind === 'started') this.roster = update.roster;
        if (update.kind === 'refused' || update.kind === 'broken') reject(new Error(update.message));
        else if ('id' in update && update.id === this.#id) resolve();
      });
      this.#engine.post({ ...command, id: this.#id } as Command);
    });
  }

  async start(preset: string): Promise<void> {
    await this.#send({
      kind: 'start',
      record: { version: 2, seed: SEED, preset, steps: [] },
      untilUs: this.us,
    });
    await this.wait(0);
  }

  async wait(durationInUs: number): Promise<void> {
    this.us += durationInUs;
    while (this.trace.frontierUs < this.us)
      await this.#send({ kind: 'run', untilUs: this.us, eventsMax: EVENTS_MAX });
  }

  act(action: Action): Promise<void> {
    return this.#send({ kind: 'act', atUs: this.us, playedToUs: this.us, action });
  }
}
