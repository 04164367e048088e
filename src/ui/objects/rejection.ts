import { hasKubectlFailed, kubectlCallsOf } from '../trace/program-calls.ts';
import { commandsIn, type TerminalCommand, TERMINALS } from '../trace/terminal-commands.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

export interface Rejection {
  readonly line: string;
  readonly error: string;
}

const CREATES = /^kubectl (?:apply|create|replace|run|expose)\b/;

const creationsOf = (command: TerminalCommand) =>
  kubectlCallsOf(command).filter((call) => CREATES.test(call.command));

/** The latest command that should have created objects, if it failed. */
export function rejectionAt(trace: TraceWindow, us: number): Rejection | null {
  const latest = TERMINALS.flatMap((terminal) => commandsIn(trace.logsOf(terminal, us)))
    .filter((command) => creationsOf(command).length > 0)
    .sort((a, b) => a.prompt.id - b.prompt.id)
    .at(-1);
  if (!latest?.exit || !creationsOf(latest).some(hasKubectlFailed)) return null;
  const errors = latest.output.filter(({ stream }) => stream === 'stderr').map(({ text }) => text);
  return errors.length === 0 ? null : { line: latest.prompt.text, error: errors.join('\n') };
}
