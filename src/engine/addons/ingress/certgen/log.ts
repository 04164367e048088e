/** logrus' levels and formats. */
import type { Flags } from './flags.ts';

export interface LogEntry {
  readonly level: 'fatal' | 'info';
  readonly source: string;
  readonly msg: string;
  readonly err?: string;
}

const LEVELS = ['panic', 'fatal', 'error', 'warn', 'warning', 'info', 'debug', 'trace'];

/** -1 for an unknown level. */
export const verbosityOf = (level: string): number => LEVELS.indexOf(level.toLowerCase());

/** Undefined if the log level hides the entry. */
export function formatEntry(
  { level, source, msg, err }: LogEntry,
  flags: Flags,
  time: string,
): string | undefined {
  const verbosity = verbosityOf(flags['log-level']);
  if (verbosity >= 0 && verbosity < verbosityOf(level)) return undefined;
  if (verbosity >= 0 && flags['log-format'] === 'json')
    return JSON.stringify({ err, level, msg, source, time });
  return Object.entries({ time, level, msg, err, source })
    .flatMap(([key, value]) =>
      value === undefined ? [] : `${key}=${/^[\w./@^+-]*$/.test(value) ? value : JSON.stringify(value)}`,
    )
    .join(' ');
}
