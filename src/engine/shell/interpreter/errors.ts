/** The errors that end a command or the shell, and the limits that keep a script from exhausting the engine. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { ProgramResult } from '../../../protocol/program-call.ts';
import type { Machine, Process } from './state.ts';

/** Fails one command, such as a builtin with a bad argument. */
export class CommandError extends Error {
  readonly status: number;
  /** For the host's observer. */
  readonly result: ProgramResult | undefined;

  constructor(message: string, status = 1, result?: ProgramResult) {
    super(message);
    this.status = status;
    this.result = result;
  }
}

/** Ends a script, or the current line of an interactive shell. */
export class FatalError extends Error {
  /** By default 1 in bash, and 2 in the other shells. */
  readonly status: number | undefined;

  constructor(message: string, status?: number) {
    super(message);
    this.status = status;
  }
}

/** Ends the shell and its subshells, as running out of memory does. */
export class LimitError extends Error {}

export const isBash = (process: Process): boolean => process.scope.dialect === 'bash';

/** bash survives the misuse of a special builtin such as `export`. POSIX shells do not. */
export const specialBuiltinError = (process: Process, message: string, bashStatus = 1): Error =>
  isBash(process) ? new CommandError(message, bashStatus) : new FatalError(message);

const BYTES_PER_STEP = 64;

export function countSteps(machine: Machine, steps: number): void {
  machine.steps += steps;
  if (machine.steps > LIMITS.shellSteps)
    throw new LimitError(`a command exceeds ${describeLimit(LIMITS.shellSteps, 'steps')}`);
}

export const countBytes = (machine: Machine, length: number): void =>
  countSteps(machine, Math.floor(length / BYTES_PER_STEP));

/** Call this while a text grows, before it can become too long for JavaScript. */
export function checkLength(length: number): void {
  if (length > LIMITS.shellTextInBytes)
    throw new LimitError(`out of memory: a text exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`);
}
