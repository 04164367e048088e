import { commandsIn, TERMINALS } from '../trace/terminal-commands.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

export interface Rejection {
  readonly line: string;
  readonly error: string;
}

const CREATES = /\b(?:kubectl|k)\b.*\s(?:apply|create|replace|run|expose)\s/;

/** The latest command that should have created objects, if it failed. */
export function rejectionAt(trace: TraceWindow, us: number): Rejection | null {
  const latest = TERMINALS.flatMap((terminal) => commandsIn(trace.logsOf(terminal, us)))
    .filter(({ prompt }) => CREATES.test(prompt.text))
    .sort((a, b) => a.prompt.id - b.prompt.id)
    .at(-1);
  if (!latest?.exit || latest.exit.text === '0') return null;
  const errors = latest.output.filter(({ stream }) => stream === 'stderr').map(({ text }) => text);
  return errors.length === 0 ? null : { line: latest.prompt.text, error: errors.join('\n') };
}
