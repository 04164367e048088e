/** Runs one value of a dial in a new cluster, and keeps its trace for the scene to draw. */
import { interpolateAction, toEngineAction } from '../../../lessons/format/lesson-action.ts';
import type { DialStep, SceneDial } from '../../../lessons/format/lesson.ts';
import type { Command } from '../../../protocol/command.ts';
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import type { EnginePort } from '../../session/engine-port.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';
import { TraceWindow } from '../../trace/trace-window.ts';

/** Fixed, so that everyone in a class sees the same picture. */
const SEED = 1;
const EVENTS_MAX = 20_000;
const POLL_IN_US = 1_000_000;
const COMMAND_MAX_IN_US = 300_000_000;

type WithoutId<T> = T extends { readonly id: number } ? Omit<T, 'id'> : never;

export interface DialRun {
  readonly trace: TraceWindow;
  readonly roster: readonly RosterEntry[];
  /** The end of the run. */
  readonly us: number;
}

/** Rejects if the engine refuses an action, or if a command of the setup fails. */
export async function runDialValue(
  engine: Pick<EnginePort, 'post' | 'onUpdate'>,
  dial: SceneDial,
  lessonWorld: string,
  value: string,
): Promise<DialRun> {
  const trace = new TraceWindow();
  let roster: readonly RosterEntry[] = [];
  let id = 0;
  const send = (command: WithoutId<Command>) =>
    new Promise<void>((resolve, reject) => {
      id += 1;
      engine.onUpdate((update) => {
        if (update.kind === 'trace') return trace.apply(update);
        if (update.kind === 'started') roster = update.roster;
        if (update.kind === 'refused' || update.kind === 'broken') reject(new Error(update.message));
        else if ('id' in update && update.id === id) resolve();
      });
      engine.post({ ...command, id } as Command);
    });
  let us = BOOT_UNTIL_US;
  const wait = async (durationInUs: number) => {
    us += durationInUs;
    while (trace.frontierUs < us) await send({ kind: 'run', untilUs: us, eventsMax: EVENTS_MAX });
  };
  const finish = async (terminal: string) => {
    const latest = () => commandsIn(trace.logsOf(terminal, us)).at(-1);
    for (const untilUs = us + COMMAND_MAX_IN_US; us < untilUs; ) {
      await wait(POLL_IN_US);
      if (latest()?.exit) break;
    }
    const { prompt, output = [], exit } = latest() ?? {};
    if (exit?.text !== '0') throw new Error(`${prompt?.text}: ${output.map(({ text }) => text).join('\n')}`);
  };
  const take = async (step: DialStep, isSetup: boolean) => {
    if (step.kind === 'wait') await wait(step.durationInUs);
    if (step.kind === 'wait' || step.kind === 'mark') return;
    const action = toEngineAction(interpolateAction(step, { value }), trace.faultsAt(us));
    await send({ kind: 'act', atUs: us, playedToUs: us, action });
    if (isSetup && step.kind === 'kubectl') await finish(step.session);
  };
  await send({
    kind: 'start',
    record: { version: 2, seed: SEED, preset: dial.world ?? lessonWorld, steps: [] },
    untilUs: us,
  });
  await wait(0);
  for (const step of dial.setup) await take(step, true);
  for (const step of dial.run) await take(step, false);
  return { trace, roster, us };
}
