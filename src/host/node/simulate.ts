import { eventLine } from '../../engine/world/scenario-file/event-line.ts';
import type { Timeline } from '../../engine/world/world.ts';
import { SIM_COMMAND } from './cli-commands.ts';
import { type CommandLine, reportFailure, parseCommandLine } from './command-line.ts';
import { runScenarioFile } from './run-scenario.ts';

function print(timeline: Timeline, format: string, shown: number): number {
  const { trace } = timeline.simulator;
  let out = '';
  for (const event of trace.events(shown))
    out += `${format === 'jsonl' ? JSON.stringify(event) : eventLine(event)}\n`;
  process.stdout.write(out);
  return trace.size;
}

function run({ values, positionals }: CommandLine<typeof SIM_COMMAND>): void {
  if (values.format !== 'text' && values.format !== 'jsonl')
    throw new Error(`--format is "${values.format}"; use text or jsonl.`);
  let shown = 0;
  const { timeline } = runScenarioFile(positionals[0], values, (sofar) => {
    shown = print(sofar, values.format, shown);
  });
  print(timeline, values.format, shown);
  process.stdout.write(`hash ${timeline.simulator.trace.hashText()}\n`);
}

/** Runs the `sim` command. `name` is how the user invoked it, for help and error messages. */
export function simulate(args: readonly string[], name: string): void {
  const command = { ...SIM_COMMAND, name };
  // A reader such as `head` may close the pipe before the last line.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  try {
    run(parseCommandLine(command, args));
  } catch (error) {
    reportFailure(command, error);
  }
}
