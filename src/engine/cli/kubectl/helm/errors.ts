import { raise } from '../results.ts';

/** Ends the command with `Error: MESSAGE` and exit code 1. */
export class HelmError extends Error {}

/** A gap or a limit of the model. It is printed as it is, so that it never looks like the user's mistake. */
export class NotSimulated extends Error {}

export const notSimulated = (what: string, advice = '', name = what): NotSimulated =>
  new NotSimulated(
    raise({ kind: 'not-simulated', name }, `${what} is not simulated${advice === '' ? '' : `. ${advice}`}`),
  );

/** The message of a HelmError. Anything else is thrown again. */
export function messageOf(error: unknown): string {
  if (error instanceof HelmError) return error.message;
  throw error;
}

/** Like Go's `fmt.Errorf("PREFIX: %w", err)`. */
export function withPrefix<T>(prefix: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw new HelmError(`${prefix}: ${messageOf(error)}`);
  }
}

export type Warn = (line: string) => void;

/** A line of Helm's log on standard error. */
export function logLine(
  level: 'INFO' | 'WARN' | 'ERROR',
  msg: string,
  fields: Record<string, string> = {},
): string {
  const pairs = Object.entries({ level, msg, ...fields });
  return pairs
    .map(([key, text]) => `${key}=${/[\s="]|^$/.test(text) ? JSON.stringify(text) : text}`)
    .join(' ');
}
