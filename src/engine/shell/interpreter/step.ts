/** Advances one process by one frame. */
import { BUG_EXIT_CODE, BUG_NOTICE, reportBug } from '../../../base/bug.ts';
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import { continueFollowing } from '../builtins/follow.ts';
import { parseLine } from '../syntax/parser.ts';
import { ShellSyntaxError } from '../syntax/scanner.ts';
import { assign } from './assignments.ts';
import {
  commandFrame,
  continueAndOr,
  continueList,
  continueLoop,
  startCommand,
} from './compound-commands.ts';
import { CommandError, countBytes, FatalError, isBash, LimitError } from './errors.ts';
import { observeEnd, observeResult } from './observed.ts';
import { cleanUp, exit, ignoresErrors, isInteractiveShell, terminate } from './processes.ts';
import { Suspension } from './replay.ts';
import { runCommand } from './run.ts';
import { abort, isInTrap, startPendingTrap, startTrap, statusOfSignal } from './signals.ts';
import type { Frame, Process, WaitFrame } from './state.ts';
import { continueRepeating, continueStream } from './streaming.ts';
import { BrokenPipe, complain, isFull, printError } from './streams.ts';
import { hasOption, updateScope, withEntry } from './variables.ts';
import { poll } from './waits.ts';

type ActiveFrame = Exclude<Frame, WaitFrame | { kind: 'replay' }>;
type FrameOf<Kind> = Extract<ActiveFrame, { kind: Kind }>;

const NO_ALIASES = new Map<string, string>();

function continueScript(process: Process, { source, line }: FrameOf<'script'>): void {
  const { dialect, aliases, isInteractive } = process.scope;
  const expandsAliases = dialect !== 'bash' || isInteractive || hasOption(process, 'expand_aliases');
  try {
    const parsed = parseLine(source, line, dialect, expandsAliases ? aliases : NO_ALIASES);
    countBytes(process.machine, 32 + 4 * (source.length - parsed.rest.length));
    if (parsed.rest !== '') process.frames.push({ kind: 'script', source: parsed.rest, line: parsed.line });
    if (parsed.command && !hasOption(process, 'noexec')) process.frames.push(commandFrame(parsed.command));
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    process.line = error.line;
    const kind = error.isNotSimulated ? 'not-simulated' : 'shell-syntax';
    throw isBash(process) ? new CommandError(error.message, 2, { kind }) : new FatalError(error.message);
  }
}

function checkStatus(process: Process): void {
  const { status, frames, scope } = process;
  observeEnd(process, status);
  if (status === 0 || (scope.options.length === 0 && scope.traps.size === 0) || ignoresErrors(process))
    return;
  const isHidden = !hasOption(process, 'errtrace') && frames.some(({ kind }) => kind === 'function');
  const action = isHidden || isInTrap(process) ? undefined : scope.traps.get('ERR');
  if (!action) return hasOption(process, 'errexit') ? exit(process, status) : undefined;
  if (hasOption(process, 'errexit')) frames.push({ kind: 'run', argv: ['exit'], lookup: 'builtins' });
  startTrap(process, action);
}

function reportTime(process: Process, { startedUs }: FrameOf<'time'>): void {
  const seconds = (process.machine.host.nowUs - startedUs) / 1e6;
  const [minutes, rest] = [Math.floor(seconds / 60), seconds % 60];
  printError(
    process,
    isBash(process)
      ? `\nreal\t${minutes}m${rest.toFixed(3)}s\nuser\t0m0.000s\nsys\t0m0.000s\n`
      : `real\t${minutes}m ${rest.toFixed(2)}s\nuser\t0m 0.00s\nsys\t0m 0.00s\n`,
  );
}

const HANDLERS: {
  readonly [Kind in ActiveFrame['kind']]: (process: Process, frame: FrameOf<Kind>) => unknown;
} = {
  script: continueScript,
  command: (process, { command }) => startCommand(process, command),
  run: runCommand,
  list: (process, { commands, at }) => continueList(process, commands, at),
  'and-or': (process, { command, at }) => continueAndOr(process, command, at),
  if: ({ frames, status }, { command }) =>
    frames.push(commandFrame(status === 0 ? command.body : command.otherwise)),
  while: continueLoop,
  for: continueLoop,
  'arithmetic-for': continueLoop,
  not: (process) => (process.status = Number(process.status === 0)),
  time: reportTime,
  assign: (process, { assignments }) => assignments.map((assignment) => assign(process, assignment)),
  check: checkStatus,
  trap: (process, { status }) => (process.status = status),
  stream: continueStream,
  repeat: (process, { text }) => continueRepeating(process, text),
  follow: continueFollowing,
  'restore-descriptors': cleanUp,
  'restore-variables': cleanUp,
  function: cleanUp,
  source: cleanUp,
};

/** Runs a frame that has been popped. If it has to wait, its changes to the process are taken back. */
function runFrame(process: Process, popped: Frame): void {
  const { scope, descriptors, status, frames } = process;
  const depth = frames.length;
  const { frame, journal, count } =
    popped.kind === 'replay' ? popped : { frame: popped, journal: [], count: 0 };
  process.journal = [...journal];
  process.replayed = 0;
  process.substitutionStatus = undefined;
  const notices = process.machine.notices.size;
  try {
    (HANDLERS[frame.kind as ActiveFrame['kind']] as (process: Process, frame: Frame) => unknown)(
      process,
      frame,
    );
    if (frame.kind === 'run' && process.machine.notices.size > notices)
      observeResult(process, { kind: 'not-simulated' });
  } catch (error) {
    if (!(error instanceof Suspension)) throw error;
    const waits = count + Number(error.until.kind === 'capture');
    if (waits > LIMITS.shellCallsPerCommand)
      throw new LimitError(
        `a command waits for more than ${describeLimit(LIMITS.shellCallsPerCommand, 'others')}`,
      );
    Object.assign(process, { scope, descriptors, status });
    frames.length = depth;
    frames.push({ kind: 'replay', frame, journal: process.journal, count: waits }, error.until);
  }
}

/** With nothing left to do, a process runs its EXIT trap and ends. */
function finish(process: Process): boolean {
  if (isInteractiveShell(process)) return false;
  const { traps } = process.scope;
  const action = traps.get('EXIT');
  if (action === undefined) terminate(process, process.status);
  else {
    updateScope(process, { traps: withEntry(traps, 'EXIT', undefined) });
    startTrap(process, action);
  }
  return true;
}

function advance(process: Process): boolean {
  if (startPendingTrap(process)) return true;
  const frame = process.frames.at(-1);
  if (frame === undefined) return finish(process);
  if (process.frames.length > LIMITS.shellStackFrames)
    throw new LimitError(`recursion exceeds ${describeLimit(LIMITS.shellStackFrames, 'stack frames')}`);
  const polled = poll(process, frame);
  if (polled !== undefined) return polled;
  process.frames.pop();
  runFrame(process, frame);
  return true;
}

/** The process may be half way through a construct, so it ends, or drops its line if it is interactive. */
function failForBug(process: Process, error: unknown): void {
  reportBug(error);
  process.machine.notices.add(BUG_NOTICE);
  abort(process, BUG_EXIT_CODE);
}

/** False if the process has to wait. */
export function step(process: Process): boolean {
  if (process.isDone || (process.fullPipe !== undefined && isFull(process.machine, process.fullPipe)))
    return false;
  process.fullPipe = undefined;
  try {
    return advance(process);
  } catch (error) {
    if (error instanceof BrokenPipe) terminate(process, statusOfSignal('PIPE'));
    else if (error instanceof CommandError) {
      observeResult(process, { kind: 'shell-error' });
      if (error.result) observeResult(process, error.result);
      complain(process, error.message);
      observeEnd(process, error.status);
      process.status = error.status;
    } else if (error instanceof FatalError) {
      observeResult(process, { kind: 'shell-error' });
      complain(process, error.message);
      abort(process, error.status ?? (isBash(process) ? 1 : 2));
    } else if (error instanceof LimitError) throw error;
    else failForBug(process, error);
    return true;
  }
}
