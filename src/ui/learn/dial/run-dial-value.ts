/** Runs one value of a dial in a new cluster, and keeps its trace for the scene to draw. */
import { interpolateAction, toEngineAction } from '../../../lessons/format/lesson-action.ts';
import type { DialStep, SceneDial } from '../../../lessons/format/lesson.ts';
import type { EnginePort } from '../../session/engine-port.ts';
import { SideRun } from '../../session/side-run.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';

const POLL_IN_US = 1_000_000;
const COMMAND_MAX_IN_US = 300_000_000;

export type DialRun = Pick<SideRun, 'trace' | 'roster' | 'us'>;

/** Rejects if the engine refuses an action, or if a command of the setup fails. */
export async function runDialValue(
  engine: Pick<EnginePort, 'post' | 'onUpdate'>,
  dial: SceneDial,
  lessonWorld: string,
  value: string,
): Promise<DialRun> {
  const run = new SideRun(engine);
  const finish = async (terminal: string) => {
    const latest = () => commandsIn(run.trace.logsOf(terminal, run.us)).at(-1);
    for (const untilUs = run.us + COMMAND_MAX_IN_US; run.us < untilUs;) {
      await run.wait(POLL_IN_US);
      if (latest()?.exit) break;
    }
    const { prompt, output = [], exit } = latest() ?? {};
    if (exit?.text !== '0') throw new Error(`${prompt?.text}: ${output.map(({ text }) => text).join('\n')}`);
  };
  const take = async (step: DialStep, isSetup: boolean) => {
    if (step.kind === 'wait') await run.wait(step.durationInUs);
    if (step.kind === 'wait' || step.kind === 'mark') return;
    await run.act(toEngineAction(interpolateAction(step, { value }), run.trace.faultsAt(run.us)));
    if (isSetup && step.kind === 'kubectl') await finish(step.session);
  };
  await run.start(dial.worlds?.[dial.values.indexOf(value)] ?? dial.world ?? lessonWorld);
  for (const step of dial.setup) await take(step, true);
  for (const step of dial.run) await take(step, false);
  return run;
}
