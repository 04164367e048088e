import type { LogEvent } from '../../../protocol/trace.ts';
import { sanitizeTerminalText } from './plain-text.ts';

/** Something the page itself said in a terminal; the engine knows nothing of it. */
export type LocalEntry =
  | { readonly kind: 'said'; readonly atUs: number; readonly line: string; readonly text: string }
  /** Everything before it is hidden. */
  | { readonly kind: 'clear'; readonly atUs: number };

export interface Transcript {
  /** Lines as they go to the terminal, with our own colours. */
  readonly lines: readonly string[];
  /** A command has begun and not ended. */
  readonly running: boolean;
  /** What stands before the next line: the sign of a shell in a container; empty for the terminal's own. */
  readonly sign: string;
}

// Our own colours, by ANSI number; the theme says what they are.
const DIM = '\x1b[90m';
const BRIGHT = '\x1b[97m';
const OFF = '\x1b[0m';
const LINES_MAX = 2_000;

/** What stands before a line, coloured. */
export const formatPrompt = (sign: string) =>
  `${DIM}${sign === '' ? '$ ' : sanitizeTerminalText(sign)}${OFF}`;
/** A line of a transcript without our own colours. */
export const withoutColours = (line: string) =>
  line.replaceAll(DIM, '').replaceAll(BRIGHT, '').replaceAll(OFF, '');
export const dim = (text: string) => `${DIM}${text}${OFF}`;

/** What a terminal session shows at the playhead, from the lines printed so far and what the page said itself. */
export function terminalTranscriptOf(
  logs: readonly LogEvent[],
  local: readonly LocalEntry[],
  us: number,
): Transcript {
  let lines: string[] = [];
  let running = false;
  let sign = '';
  let next = 0;
  const seen = local.filter((entry) => entry.atUs <= us);
  const say = (untilUs: number) => {
    for (; next < seen.length && (seen[next] as LocalEntry).atUs < untilUs; next += 1) {
      const entry = seen[next] as LocalEntry;
      if (entry.kind === 'clear') lines = [];
      else lines.push(commandLine(entry.line), ...entry.text.split('\n'));
    }
  };
  for (const log of logs) {
    say(log.atUs);
    if (log.stream === 'exit') running = false;
    else if (log.stream === 'shell') sign = log.text;
    else if (log.stream === 'prompt') {
      running = true;
      lines.push(commandLine(log.text, sign));
    } else lines.push(...sanitizeTerminalText(log.text).split('\n'));
  }
  say(Number.POSITIVE_INFINITY);
  return { lines: lines.slice(-LINES_MAX), running, sign };
}

function commandLine(line: string, sign = ''): string {
  return `${formatPrompt(sign)}${BRIGHT}${sanitizeTerminalText(line).replaceAll('\n', ' ')}${OFF}`;
}
