/** Builds a terminal's scrollback from the trace's log events and the page's own messages. */
import type { LogEvent } from '../../../protocol/trace.ts';
import { commandsIn, type TerminalCommand } from '../../trace/terminal-commands.ts';
import { sanitizeTerminalText } from '../../../base/encoding/terminal-text.ts';

/** Something that the page itself printed; the engine knows nothing of it. */
export type LocalEntry = (
  | { readonly kind: 'said'; readonly atUs: number; readonly line: string; readonly text: string }
  | { readonly kind: 'comment'; readonly atUs: number; readonly text: string }
  /** Hides everything before it. */
  | { readonly kind: 'clear'; readonly atUs: number }
) & {
  /** The terminal's last log event when it was printed. While paused, later commands have the same instant. */
  readonly afterId?: number;
};

export interface TranscriptLine {
  /** With our own colours. */
  readonly text: string;
  /** The command that the line belongs to. */
  readonly command?: TerminalCommand;
  /** The first line of that command. */
  readonly isPrompt?: boolean;
}

export interface Transcript {
  readonly lines: readonly TranscriptLine[];
  /** The prompt event of the running command. */
  readonly running: LogEvent | null;
  /** The prompt of a shell in a container or on a machine; empty for the terminal's own. */
  readonly sign: string;
}

// ANSI colour numbers, which the theme maps to its own colours.
const DIM = '\x1b[90m';
const BRIGHT = '\x1b[97m';
const OFF = '\x1b[0m';
const LINES_MAX = 2_000;
/** Old lines are dropped in blocks, because each drop rewrites the whole screen. */
const DROP_BLOCK = 500;

export const CONTINUATION_SIGN = '> ';

export const dim = (text: string): string => `${DIM}${text}${OFF}`;
export const withoutColours = (line: string): string =>
  line.replaceAll(DIM, '').replaceAll(BRIGHT, '').replaceAll(OFF, '');

/** One line of input after its prompt. */
export const formatInput = (sign: string, text: string): string =>
  `${dim(sign === '' ? '$ ' : sanitizeTerminalText(sign))}${BRIGHT}${text}${OFF}`;

function commandLines(command: string, sign: string): readonly string[] {
  const lines = sanitizeTerminalText(command).replaceAll('\t', ' ').split('\n');
  return lines.map((line, i) => formatInput(i === 0 ? sign : CONTINUATION_SIGN, line));
}

const formatted = new WeakMap<LogEvent, readonly string[]>();

function linesOf(log: LogEvent, sign: string): readonly string[] {
  const lines =
    formatted.get(log) ??
    (log.stream === 'prompt' ? commandLines(log.text, sign) : sanitizeTerminalText(log.text).split('\n'));
  formatted.set(log, lines);
  return lines;
}

const precedes = ({ atUs, afterId = Infinity }: LocalEntry, log: LogEvent): boolean =>
  atUs < log.atUs || (atUs === log.atUs && afterId < log.id);

export function terminalTranscriptOf(logs: readonly LogEvent[], local: readonly LocalEntry[]): Transcript {
  const commands = new Map(commandsIn(logs).map((command) => [command.prompt, command]));
  let lines: TranscriptLine[] = [];
  let command: TerminalCommand | undefined;
  let sign = '';
  let next = 0;
  const addLocalBefore = (log?: LogEvent) => {
    for (let entry = local[next]; entry !== undefined; entry = local[next]) {
      if (log !== undefined && !precedes(entry, log)) return;
      next += 1;
      if (entry.kind === 'clear') lines = [];
      else if (entry.kind === 'comment')
        lines.push({ text: dim(`# ${sanitizeTerminalText(entry.text).replaceAll('\n', ' ')}`) });
      else
        lines.push(...[...commandLines(entry.line, ''), ...entry.text.split('\n')].map((text) => ({ text })));
    }
  };
  for (const log of logs) {
    addLocalBefore(log);
    command = commands.get(log) ?? command;
    if (log.stream === 'shell') sign = log.text;
    else if (log.stream !== 'exit')
      for (const [i, text] of linesOf(log, sign).entries())
        lines.push({ text, ...(command && { command }), isPrompt: i === 0 && log.stream === 'prompt' });
  }
  addLocalBefore();
  const dropped = Math.floor(Math.max(0, lines.length - LINES_MAX) / DROP_BLOCK) * DROP_BLOCK;
  return { lines: lines.slice(dropped), running: command?.exit === null ? command.prompt : null, sign };
}
