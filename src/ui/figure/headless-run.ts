/** A cluster and its trace, without a page. */
import type { Action } from '../../protocol/action.ts';
import type { Command } from '../../protocol/command.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { RosterEntry, Update } from '../../protocol/update.ts';
import { TraceWindow } from '../trace/trace-window.ts';

type Bare<T> = T extends { readonly id: number } ? Omit<T, 'id'> : never;

/** Starts an engine that answers each command before it returns. */
export type StartEngine = (post: (update: Update) => void) => { handle(command: Command): void };

export interface HeadlessRun {
  readonly trace: TraceWindow;
  readonly roster: readonly RosterEntry[];
  /** Computes up to an instant. */
  readonly runTo: (us: number) => void;
  /** Acts at the frontier, or at an earlier instant, which drops everything after it. */
  readonly act: (action: Action, atUs?: number) => void;
}

const EVENTS_MAX = 20_000;

/** Like the page, it begins when the cluster has booted. */
export function openHeadlessRun(startEngine: StartEngine, preset: string, seed: number): HeadlessRun {
  const trace = new TraceWindow();
  let roster: readonly RosterEntry[] = [];
  const refusals: string[] = [];
  const engine = startEngine((update) => {
    if (update.kind === 'trace') trace.apply(update);
    else if (update.kind === 'started') roster = update.roster;
    else if (update.kind === 'refused') refusals.push(update.message);
  });
  let id = 0;
  const send = (command: Bare<Command>) => {
    id += 1;
    engine.handle({ ...command, id } as Command);
    const refusal = refusals.pop();
    if (refusal !== undefined) throw new Error(refusal);
  };
  send({ kind: 'start', record: { version: 2, seed, preset, steps: [] }, untilUs: BOOT_UNTIL_US });
  return {
    trace,
    roster,
    runTo(us) {
      while (trace.frontierUs < us) send({ kind: 'run', untilUs: us, eventsMax: EVENTS_MAX });
    },
    act: (action, atUs = trace.frontierUs) => send({ kind: 'act', atUs, playedToUs: atUs, action }),
  };
}
