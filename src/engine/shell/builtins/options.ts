/** What the builtins share: their type, and the parsing of options and numbers. */
import { CommandError, isBash } from '../interpreter/errors.ts';
import type { Process } from '../interpreter/state.ts';
import { printError } from '../interpreter/streams.ts';

/** Returns the exit code, or undefined if it has set `$?` itself or pushed frames that will. */
export type Builtin = (process: Process, args: readonly string[], name: string) => number | undefined;

export interface Options {
  /** By letter. The value is empty for an option that takes none. */
  readonly flags: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** Options end at the first operand, unlike those of GNU tools. `letters` is in getopt's notation. */
export function parseOptions(name: string, args: readonly string[], letters: string): Options {
  const flags = new Map<string, string>();
  const rest = [...args];
  while (/^-./.test(rest[0] ?? '')) {
    const group = rest.shift() as string;
    if (group === '--') break;
    for (let at = 1; at < group.length; at += 1) {
      const letter = group.charAt(at);
      if (letter === ':' || !letters.includes(letter))
        throw new CommandError(`${name}: -${letter}: invalid option, or not simulated`, 2);
      const takesValue = letters.includes(`${letter}:`);
      const value = takesValue ? group.slice(at + 1) || rest.shift() : '';
      if (value === undefined) throw new CommandError(`${name}: -${letter}: option requires an argument`, 2);
      flags.set(letter, value);
      if (takesValue) break;
    }
  }
  return { flags, operands: rest };
}

export const badNumberMessage = (process: Process, name: string, text: string): string =>
  isBash(process) ? `${name}: ${text}: numeric argument required` : `${name}: Illegal number: ${text}`;

/** Reports the error of a program, which does not have the shell's name in front. */
export function fail(process: Process, message: string, status = 1): number {
  printError(process, `${message}\n`);
  return status;
}

/** `5`, `0.5`, `2m` or `infinity`. */
export function parseDurationInUs(text: string): number | undefined {
  if (/^inf(?:inity)?$/i.test(text)) return Number.POSITIVE_INFINITY;
  const [, number, unit = ''] = /^((?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)([smhd]?)$/.exec(text) ?? [];
  const seconds = Number(number) * ({ m: 60, h: 3600, d: 86_400 }[unit] ?? 1);
  return number === undefined ? undefined : Math.round(seconds * 1e6);
}
