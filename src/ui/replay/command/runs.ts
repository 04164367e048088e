/** The programs that a line has run, and how the shell has connected them. */
import { callsOfLine } from '../../trace/program-calls.ts';
import type { ProgramCall } from '../../../protocol/program-call.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import type { TerminalCommand } from '../../trace/terminal-commands.ts';

export interface Run extends ProgramCall {
  /** Its words as the user typed them, beginning with the program's name. */
  readonly typed: readonly string[];
  /** The programs that its output passes through. */
  readonly stages: readonly Run[];
  /** The file in which that output ends, or empty. */
  readonly file: string;
  readonly isSubstituted: boolean;
  readonly hasFailed: boolean;
  /** The program that has started it and gets its output, such as `xargs`. Otherwise empty. */
  readonly caller: string;
}

/** For a request that no program of a terminal has reported. */
export const NO_RUN: Run = {
  id: 0,
  prompt: 0,
  command: '',
  words: [],
  args: [],
  flags: {},
  stdout: { to: 'terminal' },
  results: [],
  typed: [],
  stages: [],
  file: '',
  isSubstituted: false,
  hasFailed: false,
  caller: '',
};

/** Ctrl-C, a closed pipe and `kill` are no failures. */
const FINE_CODES = new Set([0, 130, 141, 143]);
const NO_FAILURES = new Set([
  'help',
  'table',
  'listening',
  'tunnel',
  'network',
  'not-simulated',
  'remote-gap',
  'etcd-data-gap',
  'unfinished',
  'version',
  'no-dependencies',
]);

/** A background job's exit code may never be reported. */
const hasFailed = ({ exitCode, results }: ProgramCall): boolean =>
  exitCode === undefined ? results.some(({ kind }) => !NO_FAILURES.has(kind)) : !FINE_CODES.has(exitCode);

export const logsOf = ({ output, exit }: TerminalCommand): readonly LogEvent[] =>
  exit ? [...output, exit] : output;

/** Whether the line has started a job with `&`. */
export const hasBackgroundJob = (prompt: LogEvent, logs: readonly LogEvent[]): boolean =>
  logs.some(({ programs }) => programs?.calls.some((call) => call.isBackground && call.prompt === prompt.id));

export function runsOf(prompt: LogEvent, all: ReadonlyMap<number, ProgramCall>): readonly Run[] {
  const calls = callsOfLine(prompt, all);
  // A loop that reads a pipe begins with its first command.
  const readers = new Map(calls.toReversed().map((call) => [call.stdin, call]));
  const runs = new Map<ProgramCall, Run>();
  const runOf = (call: ProgramCall): Run => {
    const known = runs.get(call);
    if (known) return known;
    const { stdout, command, words } = call;
    const typed = words.map(([start, end]) => prompt.text.slice(start, end) || (command.split(' ')[0] ?? ''));
    const reader = stdout.to === 'pipe' ? readers.get(stdout.pipe) : undefined;
    const caller = stdout.to === 'caller' ? all.get(stdout.id) : undefined;
    const own = { ...NO_RUN, ...call, typed, hasFailed: hasFailed(call), caller: caller?.command ?? '' };
    // With `exec`, a script can connect a program to itself.
    runs.set(call, own);
    const receiver = reader ?? caller;
    const next = receiver && runOf(receiver);
    const run = {
      ...own,
      stages: next ? [...(reader ? [next] : []), ...next.stages] : [],
      file: next?.file ?? (stdout.to === 'file' ? stdout.path : ''),
      isSubstituted: next?.isSubstituted ?? stdout.to === 'substitution',
    };
    runs.set(call, run);
    return run;
  };
  return calls.map(runOf);
}

/** A stage of a pipeline, as it was typed. */
export const textOf = ({ typed, command }: Run): string => typed.join(' ') || command;
