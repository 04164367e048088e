/** Groups a terminal session's log into commands. */
import type { LogEvent } from '../../protocol/trace.ts';
import type { TraceWindow } from './trace-window.ts';

export const TERMINALS = ['t1', 't2'] as const;

export interface TerminalCommand {
  readonly prompt: LogEvent;
  readonly output: readonly LogEvent[];
  /** Its text is the exit code. Null while the command runs. */
  readonly exit: LogEvent | null;
}

export function commandsIn(logs: readonly LogEvent[]): readonly TerminalCommand[] {
  const commands: { prompt: LogEvent; output: LogEvent[]; exit: LogEvent | null }[] = [];
  for (const log of logs) {
    const last = commands.at(-1);
    if (log.stream === 'prompt') commands.push({ prompt: log, output: [], exit: null });
    else if (last === undefined || log.stream === 'shell') continue;
    else if (log.stream === 'exit') last.exit = log;
    else last.output.push(log);
  }
  return commands;
}

/** For a lesson's `output` exhibit, whose author names the command by a part of its line. */
export const latestCommandContaining = (
  trace: TraceWindow,
  us: number,
  text: string,
): TerminalCommand | undefined =>
  TERMINALS.flatMap((id) => commandsIn(trace.logsOf(id, us)))
    .filter(({ prompt }) => prompt.text.includes(text))
    .toSorted((a, b) => a.prompt.atUs - b.prompt.atUs)
    .at(-1);

/** The prompt event of the command that is running in a terminal at `us`. */
export function runningPrompt(trace: TraceWindow, terminal: string, us: number): LogEvent | null {
  const last = trace.logsOf(terminal, us).findLast(({ stream }) => stream === 'prompt' || stream === 'exit');
  return last?.stream === 'prompt' ? last : null;
}

/** The prompts of the commands that are running at `us`, in any terminal, oldest first. */
export function runningCommandsAt(trace: TraceWindow, us: number): readonly LogEvent[] {
  // Containers are log sources too, and their names are object keys.
  const terminals = trace.logSources().filter((source) => !source.includes('/'));
  return terminals.flatMap((source) => runningPrompt(trace, source, us) ?? []).sort((a, b) => a.id - b.id);
}
