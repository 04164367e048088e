/** What every tool needs: parsed options, bounded output, access to files and error messages in both flavors. */
import { type Flags, getopt } from '../../../../base/getopt.ts';
import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import { MatchLimitError } from '../../../../base/pattern/matcher.ts';
import { FileError, type FileInfo, type FileSystem } from '../../../os/files/file-system.ts';
import { absolute } from '../../../os/files/paths.ts';
import type { RunOptions, Tool, ToolContext } from '../../tool.ts';
import { fromByteString } from './bytes.ts';

/** Ends the tool with a message, after the tool's name. The message is empty if it has been printed. */
export class ToolError extends Error {
  readonly exitCode: number | undefined;

  constructor(message: string, exitCode?: number) {
    super(message);
    this.exitCode = exitCode;
  }
}

class NotSimulated extends ToolError {}

export const notSimulated = (what: string): ToolError => new NotSimulated(`${what} is not simulated`);

/** Call this before a text grows, so that it never becomes too long for JavaScript. */
export function checkLength(length: number): void {
  if (length > LIMITS.shellTextInBytes)
    throw new ToolError(`a text exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`);
}

/** Call this in every recursion that the user controls, so that JavaScript's stack never overflows. */
export function checkDepth(depth: number): void {
  if (depth > LIMITS.toolNesting)
    throw new ToolError(`nesting exceeds ${describeLimit(LIMITS.toolNesting, 'levels')}`);
}

export interface ToolSpec {
  /** The letters in getopt's notation. A tool without them parses its own arguments. */
  readonly short?: string;
  /** Long options with their letter, or with getopt's colons if they have none: `'count=c include:'`. */
  readonly long?: string;
  /** The letter that a bare number sets, as in `head -3`. */
  readonly numeric?: string;
  /** Letters that the real tool has and this one lacks. */
  readonly notSimulated?: string;
  /** Letters that BusyBox rejects. `-` stands for all long options. */
  readonly gnuOnly?: string;
  /** The exit code after an error; 1 by default. */
  readonly failureCode?: number;
}

export interface Input {
  /** As typed; `-` for standard input. */
  readonly name: string;
  readonly text: string;
}

const BYTES_PER_STEP = 64;
/** How much a tool gets when it reads an endless device to its end. */
const ENDLESS_READ_IN_BYTES = 2 ** 16;
const NO_FLAGS: Flags = { values: new Map(), operands: [], unknown: undefined, missingValue: undefined };

export class Invocation {
  readonly context: ToolContext;
  readonly files: FileSystem;
  readonly isGnu: boolean;
  readonly failureCode: number;
  exitCode = 0;
  flags = NO_FLAGS;
  private written = 0;
  private unpaidBytes = 0;

  constructor(context: ToolContext, failureCode: number) {
    this.context = context;
    this.files = context.files;
    this.isGnu = context.flavor === 'gnu';
    this.failureCode = failureCode;
  }

  get operands(): readonly string[] {
    return this.flags.operands;
  }

  /** Whether any of these options is given. */
  has(...names: readonly string[]): boolean {
    return names.some((name) => this.flags.values.has(name));
  }

  value(name: string): string | undefined {
    return this.values(name).at(-1);
  }

  values(name: string): readonly string[] {
    return this.flags.values.get(name) ?? [];
  }

  /** Of letters that override each other, the one that came last. */
  lastOf(letters: string): string | undefined {
    return [...this.flags.values.keys()].findLast((name) => name.length === 1 && letters.includes(name));
  }

  /** The value of an option that must be a whole number. */
  count(name: string): number | undefined {
    const text = this.value(name);
    if (text === undefined || /^\d+$/.test(text)) return text === undefined ? undefined : Number(text);
    throw new ToolError(`invalid number${this.isGnu ? ':' : ''} '${text}'`);
  }

  /** Fails unless the number of operands is in this range. */
  expectOperands(min: number, max = Number.POSITIVE_INFINITY): readonly string[] {
    const { operands } = this;
    if (operands.length > max) throw new ToolError(`extra operand '${operands[max]}'`);
    if (operands.length >= min) return operands;
    throw new ToolError(`missing operand${operands.length > 0 ? ` after '${operands.at(-1)}'` : ''}`);
  }

  spend(steps = 1): void {
    this.context.spend(steps);
  }

  spendBytes(length: number): void {
    // A NaN from a user's arithmetic would switch the budget off.
    this.unpaidBytes += length || 0;
    if (this.unpaidBytes < BYTES_PER_STEP) return;
    this.context.spend(Math.floor(this.unpaidBytes / BYTES_PER_STEP));
    this.unpaidBytes %= BYTES_PER_STEP;
  }

  out(text: string): void {
    this.written += text.length;
    checkLength(this.written);
    this.spendBytes(text.length);
    if (text !== '') this.context.out(text);
  }

  outLines(lines: Iterable<string>, end = '\n'): void {
    let text = '';
    for (const line of lines) {
      text += line + end;
      checkLength(text.length);
    }
    this.out(text);
  }

  /** Reports an error and carries on; the tool will fail at its end. */
  warn(message: string, exitCode = this.failureCode): void {
    if (message !== '') this.context.err(`${this.context.name}: ${message}\n`);
    this.exitCode = exitCode;
  }

  /** Picks the wording of this flavor. */
  wording<T>(gnu: T, busybox: T): T {
    return this.isGnu ? gnu : busybox;
  }

  /** Runs a file operation, and reports its failure after `prefix`. BusyBox writes "can't" for "cannot". */
  attempt<T>(
    prefix: string,
    action: () => T,
    busyboxPrefix = prefix.replace(/^cannot/, "can't"),
  ): T | undefined {
    this.spend();
    try {
      return action();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.warn(`${this.wording(prefix, busyboxPrefix)}: ${error.message}`);
      return undefined;
    }
  }

  /** Like `attempt`, for an operation without a result. */
  succeeds(prefix: string, action: () => void, busyboxPrefix?: string): boolean {
    const isDone = () => {
      action();
      return true;
    };
    return this.attempt(prefix, isDone, busyboxPrefix) === true;
  }

  /** Runs another command and passes its output on. */
  run(argv: readonly string[], options?: RunOptions): number {
    this.spend();
    const { stdout, stderr, exitCode } = this.context.run(argv, options);
    this.out(stdout);
    if (stderr !== '') this.context.err(stderr);
    return exitCode;
  }

  path(typed: string): string {
    if (typed === '') throw new FileError('ENOENT');
    return absolute(typed, this.context.cwd);
  }

  /** Like the file system's `stat` and `lstat`, but throws the reason for a failure. */
  stat(typed: string, followsLink = true): FileInfo {
    const path = this.path(typed);
    const info = followsLink || typed.endsWith('/') ? this.files.stat(path) : this.files.lstat(path);
    if (info === undefined) this.files.read(path);
    if (info === undefined) throw new FileError('ENOENT');
    if (typed.endsWith('/') && info.type !== 'directory') throw new FileError('ENOTDIR');
    return info;
  }

  isDirectory(typed: string): boolean {
    return typed !== '' && this.files.stat(this.path(typed))?.type === 'directory';
  }

  /** Reads a file, or standard input for `-`. An endless device yields `wantedInBytes`. */
  read(typed: string, wantedInBytes = ENDLESS_READ_IN_BYTES): string {
    const path = typed === '-' ? '/dev/stdin' : this.path(typed);
    if (/^\/dev\/(?:zero|u?random)$/.test(path)) return this.generate(path === '/dev/zero', wantedInBytes);
    if (path === '/dev/null') return '';
    const text = path === '/dev/stdin' ? this.context.readStdin() : this.files.read(path);
    this.spendBytes(text.length);
    return text;
  }

  private generate(isZero: boolean, sizeInBytes: number): string {
    checkLength(sizeInBytes);
    this.spendBytes(sizeInBytes);
    if (isZero) return '\0'.repeat(sizeInBytes);
    const randomByte = () => String.fromCharCode(Math.floor(this.context.random() * 256));
    return fromByteString(Array.from({ length: sizeInBytes }, randomByte).join(''));
  }

  write(typed: string, text: string, appends = false): void {
    const path = this.path(typed);
    if (path === '/dev/stdout') return this.out(text);
    this.spendBytes(text.length);
    if (path === '/dev/stderr') this.context.err(text);
    else if (path !== '/dev/null') this.files[appends ? 'append' : 'write'](path, text);
  }

  /** Reads a file, or reports why it cannot. `gnuPrefix` has `%s` for the name. */
  tryRead(name: string, gnuPrefix = '%s', wantedInBytes?: number): string | undefined {
    const isTerse = !/^(?:cat|tail|uniq|dd|tar|\w+sum)$/.test(this.context.name);
    const prefix = gnuPrefix.replace('%s', () => name);
    return this.attempt(
      prefix,
      () => this.read(name, wantedInBytes),
      isTerse ? name : `can't open '${name}'`,
    );
  }

  /** The readable files among the operands, or standard input if there are none. */
  *inputs(names = this.operands, gnuPrefix?: string): Generator<Input> {
    for (const name of names.length === 0 ? ['-'] : names) {
      const text = this.tryRead(name, gnuPrefix);
      if (text !== undefined) yield { name, text };
    }
  }

  /** Splits a text into lines without their terminators. */
  lines(text: string, end = '\n'): string[] {
    const lines = text.split(end);
    if (lines.at(-1) === '') lines.pop();
    this.spendBytes(8 * lines.length);
    return lines;
  }
}

function longOptions({ short = '', long = '' }: ToolSpec): Record<string, string> {
  const entries = `${long} help`.match(/\S+/g) ?? [];
  return Object.fromEntries(
    entries.map((entry) => {
      const [name = '', letter] = entry.split('=');
      if (letter === undefined) return [name.replace(/:+$/, ''), name];
      return [name, [`${letter}::`, `${letter}:`].find((form) => short.includes(form)) ?? letter];
    }),
  );
}

function parseOptions(call: Invocation, spec: ToolSpec, short: string): Flags {
  const rejected = call.isGnu ? '' : (spec.gnuOnly ?? '');
  const letters = short.replace(/(\w):*/g, (whole, letter: string) =>
    rejected.includes(letter) ? '' : whole,
  );
  const long = rejected.includes('-') ? { help: 'help' } : longOptions(spec);
  const flags = getopt(call.context.args, letters, long, spec.numeric);
  const { unknown, missingValue } = flags;
  if (missingValue !== undefined)
    throw new ToolError(`option requires an argument -- '${missingValue.replace(/^--|^-.*(?=.)/, '')}'`);
  if (unknown === undefined) return flags;
  if (unknown.startsWith('--'))
    throw new ToolError(
      `unrecognized option '${unknown}'${rejected.includes('-') ? '' : ' (or not simulated)'}`,
    );
  if (spec.notSimulated?.includes(unknown.slice(1))) throw notSimulated(`option ${unknown}`);
  throw new ToolError(`invalid option -- '${unknown.slice(1)}'`);
}

function usage(name: string, { short = '', long = '' }: ToolSpec): string {
  const letters = (short.match(/\w:*/g) ?? []).map((letter) => `-${letter.replace(/:+/, ' VALUE')}`);
  const names = (long.match(/\S+/g) ?? []).map((entry) => `--${entry.replace(/[=:].*/, '')}`);
  return `Usage: ${name} [OPTION]... [ARGUMENT]...\nSimulated options: ${[...letters, ...names].join(', ') || 'none'}\n`;
}

/** `run` may return an exit code; otherwise the tool fails if it has warned. */
export function defineTool(spec: ToolSpec, run: (call: Invocation) => number | void): Tool {
  return (context) => {
    const call = new Invocation(context, spec.failureCode ?? 1);
    try {
      call.flags =
        spec.short === undefined
          ? { ...NO_FLAGS, operands: context.args }
          : parseOptions(call, spec, spec.short);
      context.onParsed?.(call.flags);
      if (!call.has('help')) return run(call) ?? call.exitCode;
      call.out(usage(context.name, spec));
    } catch (error) {
      if (error instanceof NotSimulated) context.onNotSimulated?.();
      if (error instanceof ToolError) call.warn(error.message, error.exitCode);
      else if (error instanceof FileError) call.warn(error.message);
      else if (error instanceof MatchLimitError) call.warn(error.message, 2);
      else throw error;
    }
    return call.exitCode;
  };
}
