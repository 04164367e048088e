import { readFileSync } from 'node:fs';
import { parseDurationInUs, parseScenario } from '../../engine/world/scenario-file/scenario.ts';
import { eventLine } from '../../engine/world/scenario-file/event-line.ts';
import { createTimeline, createWorld, type Timeline } from '../../engine/world/world.ts';
import { SIM_COMMAND } from './cli-commands.ts';
import { type CommandLine, exitWithUsage, parseCommandLine } from './command-line.ts';

function print(timeline: Timeline, format: string, shown: number): number {
  const { trace } = timeline.simulator;
  let out = '';
  for (const event of trace.events(shown))
    out += `${format === 'jsonl' ? JSON.stringify(event) : eventLine(event)}\n`;
  process.stdout.write(out);
  return trace.size;
}

function run({ values, positionals }: CommandLine<typeof SIM_COMMAND>): void {
  const file = positionals[0];
  if (file === undefined) throw new Error('name a scenario file.');
  const seed = Number(values.seed);
  if (!Number.isSafeInteger(seed)) throw new Error(`--seed is "${values.seed}"; give a whole number.`);
  if (values.format !== 'text' && values.format !== 'jsonl')
    throw new Error(`--format is "${values.format}"; use text or jsonl.`);
  const scenario = parseScenario(readFileSync(file, 'utf8'));
  const untilUs = values.until === undefined ? scenario.untilUs : parseDurationInUs(values.until);
  if (!Number.isFinite(untilUs)) throw new Error(`--until is "${values.until}"; write a time such as 30s.`);
  const timeline = createTimeline(createWorld(scenario.preset, seed));
  let shown = 0;
  for (const step of [...scenario.steps].sort((a, b) => a.atUs - b.atUs)) {
    if (step.atUs > untilUs) break;
    timeline.run(step.atUs);
    timeline.act(step.atUs, step.action);
    shown = print(timeline, values.format, shown);
  }
  timeline.run(untilUs);
  print(timeline, values.format, shown);
  process.stdout.write(`hash ${timeline.simulator.trace.hashText()}\n`);
}

/** Runs the `sim` command. `name` is how the user invoked it, for help and error messages. */
export function simulate(args: readonly string[], name: string): void {
  const command = { ...SIM_COMMAND, name };
  try {
    run(parseCommandLine(command, args));
  } catch (error) {
    exitWithUsage(command, error);
  }
}
