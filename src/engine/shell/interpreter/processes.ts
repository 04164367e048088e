/** Starts, unwinds and ends the shell's processes. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { CommandResult } from '../tool.ts';
import { countSteps, LimitError } from './errors.ts';
import { observeEnd } from './observed.ts';
import { once, Suspension } from './replay.ts';
import type { Descriptor, Frame, Machine, Process, Task } from './state.ts';
import { createPipe, isOpen, pipeOf } from './streams.ts';
import { restoreVariables, updateScope, withEntry } from './variables.ts';

export const processOf = (machine: Machine, task: Task): Process => ({
  ...task,
  frames: [...task.frames],
  machine,
  journal: [],
  replayed: 0,
  substitutionStatus: undefined,
  yields: false,
});

export const findProcess = (machine: Machine, pid: number): Process | undefined =>
  machine.processes.find((process) => process.pid === pid);

export function setDescriptor(process: Process, fd: number, descriptor: Descriptor | undefined): void {
  process.descriptors = withEntry(process.descriptors, fd, descriptor);
}

/** Whether the command that is running is tested by `if`, `while`, `!`, `&&` or `||`. */
export const ignoresErrors = (process: Process): boolean =>
  process.ignoresErrors ||
  process.frames.some(
    (frame) =>
      frame.kind === 'if' ||
      frame.kind === 'not' ||
      frame.kind === 'and-or' ||
      (frame.kind === 'while' && frame.isAfterCondition),
  );

/** Whether an `if`, a loop, `!` or `||` tests the status of the command that is running. */
export function isTested(process: Process): boolean {
  const parent = findProcess(process.machine, process.parent);
  const tests = (frame: Frame) =>
    frame.kind === 'if' ||
    frame.kind === 'not' ||
    (frame.kind === 'while' && frame.isAfterCondition) ||
    (frame.kind === 'and-or' && frame.command.operators.includes('||'));
  return process.frames.some(tests) || (parent !== undefined && !process.job && isTested(parent));
}

/** Starts a subshell. It keeps only the traps that ignore a signal. */
export function fork(parent: Process, frame: Frame): Process {
  const { machine, scope } = parent;
  countSteps(machine, 2);
  if (machine.processes.length >= LIMITS.shellProcesses)
    throw new LimitError(`can't fork: reached ${describeLimit(LIMITS.shellProcesses, 'processes')}`);
  const traps =
    scope.traps.size === 0 ? scope.traps : new Map([...scope.traps].filter(([, action]) => action === ''));
  machine.nextPid += 1;
  const child = processOf(machine, {
    ...parent,
    pid: machine.nextPid,
    parent: parent.pid,
    frames: [frame],
    scope: { ...scope, traps },
    job: undefined,
    command: 0,
    ignoresErrors: ignoresErrors(parent),
    signals: [],
    fullPipe: undefined,
  });
  machine.processes.push(child);
  return child;
}

/** Removes a child that has ended, and returns its exit code. */
export function reap(machine: Machine, pid: number): number {
  const status = findProcess(machine, pid)?.status ?? 0;
  machine.processes = machine.processes.filter((process) => process.pid !== pid);
  return status;
}

export const hasEnded = (machine: Machine, pid: number): boolean => findProcess(machine, pid)?.isDone ?? true;

/** A background job of the child may keep writing after the child itself has ended. */
export const isCaptureComplete = (machine: Machine, pid: number, pipes: readonly number[]): boolean =>
  hasEnded(machine, pid) && pipes.every((pipe) => !isOpen(machine, pipe, 'writer'));

/** Runs the child that `start` forks, and collects what it writes to `fds`. This may suspend the step. */
export function capture(process: Process, fds: readonly number[], start: () => Process): CommandResult {
  const { machine } = process;
  const { pid, pipes } = once(process, () => {
    const child = start();
    child.isCaptured = true;
    const created = fds.map((fd) => {
      const pipe = createPipe(machine, '', true);
      setDescriptor(child, fd, { kind: 'writer', pipe, capturedBy: process.command });
      return pipe;
    });
    machine.runNested(child);
    return { pid: child.pid, pipes: created };
  });
  return once(process, () => {
    if (!isCaptureComplete(machine, pid, pipes)) throw new Suspension({ kind: 'capture', pid, pipes });
    const [stdout = '', stderr = ''] = pipes.map((pipe) => pipeOf(machine, pipe).text);
    for (const pipe of pipes) machine.pipes.delete(pipe);
    return { stdout, stderr, exitCode: reap(machine, pid) };
  });
}

function cancelCall(machine: Machine, id: number): void {
  const hasFinished = machine.calls.get(id)?.exitCode !== undefined;
  const started = machine.startedCalls.findIndex((call) => call.id === id);
  if (started >= 0) machine.startedCalls.splice(started, 1);
  else if (!hasFinished) machine.cancelledCalls.push(id);
  machine.calls.delete(id);
}

/** Does what a frame must do even if it is abandoned. */
export function cleanUp(process: Process, frame: Frame): void {
  if (frame.kind === 'call') cancelCall(process.machine, frame.id);
  if (frame.kind === 'restore-descriptors')
    for (const [fd, descriptor] of frame.saved.toReversed()) setDescriptor(process, fd, descriptor);
  if (frame.kind === 'restore-variables' || frame.kind === 'function') restoreVariables(process, frame.saved);
  if ((frame.kind === 'function' || frame.kind === 'source') && frame.args)
    updateScope(process, { args: frame.args });
}

/** Abandons frames until `depth` are left. */
export function unwind(process: Process, depth = 0): void {
  while (process.frames.length > depth) cleanUp(process, process.frames.pop() as Frame);
}

export function endForegroundChildren(process: Process, status: number): void {
  const { machine } = process;
  for (const child of machine.processes.filter(({ parent, job }) => parent === process.pid && !job)) {
    terminate(child, status);
    reap(machine, child.pid);
  }
}

/** Ends a process at once, without its EXIT trap. */
export function terminate(process: Process, status: number): void {
  if (process.isDone) return;
  observeEnd(process, status);
  unwind(process);
  process.status = status;
  process.isDone = true;
  process.descriptors = new Map();
  endForegroundChildren(process, status);
}

/** Makes the process end after its EXIT trap. */
export function exit(process: Process, status: number): void {
  unwind(process);
  process.status = status;
  if (process.scope.isInteractive) updateScope(process, { isInteractive: false });
}

export const isInteractiveShell = (process: Process): boolean =>
  process.parent === 0 && process.scope.isInteractive;

/** Whether the process has nothing to do after the current command, which may then take its place. */
export const isLastCommand = (process: Process): boolean =>
  !isInteractiveShell(process) &&
  [...process.scope.traps.values()].every((action) => action === '') &&
  process.frames.every(
    ({ kind }) => kind === 'check' || kind === 'restore-descriptors' || kind === 'restore-variables',
  );

/** The process in which a program runs: this one if it has nothing else to do, and otherwise a child. */
export function processForProgram(process: Process, frame: Frame): Process {
  if (isLastCommand(process)) {
    process.frames = [frame];
    return process;
  }
  const child = fork(process, frame);
  process.frames.push({ kind: 'children', pids: [child.pid] });
  return child;
}
