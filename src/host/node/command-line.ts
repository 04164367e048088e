/** Parses command-line arguments and formats `--help`, both from a `CommandSpec`. */
import { writeSync } from 'node:fs';
import { debuglog, parseArgs } from 'node:util';
import { type CommandSpec, type Flag, HELP_FLAG } from './cli-commands.ts';

const COLUMNS = 100;

type FlagValue<F> = F extends { readonly default: string }
  ? string
  : F extends { readonly isRepeated: true }
    ? readonly string[] | undefined
    : F extends { readonly value: string }
      ? string | undefined
      : boolean;

export interface CommandLine<C extends CommandSpec> {
  readonly values: { readonly [F in C['flags'][number] as F['name']]: FlagValue<F> };
  readonly positionals: readonly string[];
}

/** Exits with 0 after answering `--help`, and with 2 if the arguments do not match the command. */
export function parseCommandLine<const C extends CommandSpec>(
  command: C,
  args: readonly string[] = process.argv.slice(2),
): CommandLine<C> {
  const options = Object.fromEntries(
    [...command.flags, HELP_FLAG].map((flag) => [flag.name, optionOf(flag)]),
  );
  // The first pass is lenient, so that --help also works next to a mistyped flag.
  if (parseArgs({ args: [...args], options, strict: false }).values['help'] === true) {
    writeSync(process.stdout.fd, helpText(command));
    process.exit(0);
  }
  try {
    const allowPositionals = command.operands !== undefined;
    return parseArgs({ args: [...args], options, allowPositionals }) as unknown as CommandLine<C>;
  } catch (error) {
    return exitWithUsage(command, error);
  }
}

function optionOf({ short, value, default: fallback, env, isRepeated }: Flag) {
  const alias = short === undefined ? {} : { short };
  if (value === undefined) return { type: 'boolean', default: false, ...alias } as const;
  if (isRepeated) return { type: 'string', multiple: true, ...alias } as const;
  const initial = (env === undefined ? undefined : process.env[env]) ?? fallback;
  return { type: 'string', ...(initial === undefined ? {} : { default: initial }), ...alias } as const;
}

/** Prints the error and the usage line, and exits with 2. */
export function exitWithUsage(command: CommandSpec, error: unknown): never {
  const message = error instanceof Error ? error.message : String(error);
  writeSync(process.stderr.fd, `${message}\n${usageLine(command)}\nSee "${command.name} --help".\n`);
  process.exit(2);
}

/** An error in a file that the user named. Its message has the file and line, so no usage line follows it. */
export class FileError extends Error {}

/** Reports why a command failed, and makes the process exit with 2. */
export function reportFailure(command: CommandSpec, error: unknown): void {
  if (!(error instanceof FileError)) exitWithUsage(command, error);
  process.stderr.write(`${error.message}\n`);
  if (error.cause !== undefined) debuglog('kube-orrery')('%O', error.cause);
  // `process.exit` would cut off output that a pipe has not taken yet.
  process.exitCode = 2;
}

export function parsePort(text: string): number {
  if (!/^\d+$/.test(text) || Number(text) > 65_535)
    throw new Error(`--port takes a number from 0 to 65535, not "${text}".`);
  return Number(text);
}

function usageLine({ name, operands }: CommandSpec): string {
  return `Usage: ${name} [options]${operands === undefined ? '' : ` ${operands}`}`;
}

export function helpText(command: CommandSpec): string {
  const { description, flags, subcommands = [] } = command;
  const sections = [
    usageLine(command),
    wrap(description, 0),
    `Options:\n${table([...flags, HELP_FLAG].map(flagRow))}`,
  ];
  if (subcommands.length > 0)
    sections.push(
      `Commands:\n${table(subcommands.map((sub) => [sub.name, sub.description]))}`,
      'Run a command with --help to see its options.',
    );
  return `${sections.join('\n\n')}\n`;
}

type Row = readonly [term: string, description: string];

function flagRow({ name, short, value, default: fallback, env, description }: Flag): Row {
  const term = `${short === undefined ? '' : `-${short}, `}--${name}${value === undefined ? '' : ` ${value}`}`;
  if (fallback === undefined) return [term, description];
  return [term, `${description} Default: ${env === undefined ? '' : `$${env} or `}${fallback}.`];
}

function table(rows: readonly Row[]): string {
  const indent = Math.max(...rows.map(([term]) => term.length)) + 4;
  return rows.map(([term, text]) => `  ${term}`.padEnd(indent) + wrap(text, indent)).join('\n');
}

function wrap(text: string, indent: number): string {
  const lines = text.match(new RegExp(`\\S.{0,${COLUMNS - indent - 1}}(?=\\s|$)|\\S+`, 'g')) ?? [];
  return lines.join(`\n${' '.repeat(indent)}`);
}
