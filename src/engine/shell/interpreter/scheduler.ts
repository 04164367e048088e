/** Runs one turn: every process in rotation, until all of them wait or the turn's budget is spent. */
import type { Pause, ShellHost, Turn } from '../host.ts';
import { LimitError } from './errors.ts';
import { findProcess, isInteractiveShell, processOf, terminate } from './processes.ts';
import { abort, sendSignal, statusOfSignal } from './signals.ts';
import type { Machine, Pipe, Process, Shell, Task } from './state.ts';
import { step } from './step.ts';
import { hasDescriptor } from './streams.ts';

/** A loop that never sleeps pauses for a second after this many commands, steps of work, or writes. */
const COMMANDS_MAX = 1000;
const STEPS_MAX = 20_000;
const WRITES_MAX = 200;
const BUSY_PAUSE_IN_US = 1_000_000;
/** Frames that a process runs before the next one has its turn. */
const TIME_SLICE = 400;
/** Children run inside their parent's step only to this depth, which bounds the JavaScript stack. */
const NESTING_MAX = 16;
/** `wait` can ask for the exit codes of this many ended jobs. */
const ENDED_JOBS_MAX = 200;

const isSpent = ({ commands, steps, output }: Machine) =>
  commands >= COMMANDS_MAX || steps >= STEPS_MAX || output.length >= WRITES_MAX;

/** A substitution is part of one command, so it runs on past the budget, up to the limit on steps. */
const isOverBudget = (process: Process) => isSpent(process.machine) && !process.isCaptured;

/** The frames that start new work. The others finish a command, which must not cost a pause. */
const STARTS_WORK = new Set(['command', 'script', 'stream', 'repeat']);

const mustPause = (process: Process) =>
  isOverBudget(process) && STARTS_WORK.has(process.frames.at(-1)?.kind ?? '');

function runSlice(process: Process): boolean {
  let count = 0;
  process.yields = false;
  while (count < TIME_SLICE && !process.yields && !mustPause(process) && step(process)) count += 1;
  return count > 0;
}

function machineOf(shell: Shell, host: ShellHost): Machine {
  let nesting = 0;
  const machine: Machine = {
    host,
    pid: shell.pid,
    processes: [],
    pipes: new Map(shell.pipes),
    calls: new Map(shell.calls),
    nextId: shell.nextId,
    nextPid: shell.nextPid,
    randomState: shell.randomState,
    output: [],
    startedCalls: [],
    cancelledCalls: [],
    notices: new Set(),
    steps: 0,
    commands: 0,
    runNested: (child) => {
      if (nesting === NESTING_MAX) return;
      nesting += 1;
      runSlice(child);
      nesting -= 1;
    },
  };
  machine.processes = shell.tasks.map((task) => processOf(machine, task));
  return machine;
}

/** Forgets the ended processes for which nobody will wait. */
function forgetEnded(machine: Machine): void {
  const { processes } = machine;
  if (!processes.some(({ isDone }) => isDone)) return;
  const living = new Set([0, ...processes.filter(({ isDone }) => !isDone).map(({ pid }) => pid)]);
  const oldJobs = new Set(processes.filter(({ isDone, job }) => isDone && job).slice(0, -ENDED_JOBS_MAX));
  machine.processes = processes.filter(
    (process) => !process.isDone || (living.has(process.parent) && !oldJobs.has(process)),
  );
}

function runAll(machine: Machine): void {
  for (let hasProgressed = true; hasProgressed;) {
    hasProgressed = false;
    for (const process of machine.processes.slice()) {
      if (!runSlice(process)) continue;
      hasProgressed = true;
      // The process that spent the budget goes last in the next turn, so that none starves.
      if (!mustPause(process)) continue;
      const at = machine.processes.indexOf(process) + 1;
      machine.processes = [...machine.processes.slice(at), ...machine.processes.slice(0, at)];
    }
    forgetEnded(machine);
  }
}

function stopRunaway(machine: Machine, main: Process, message: string): void {
  machine.output.push({ stream: 'stderr', text: `${main.scope.name}: ${message}\n` });
  for (const process of machine.processes) if (process !== main) terminate(process, 2);
  if (isInteractiveShell(main)) abort(main, 2);
  else terminate(main, 2);
  machine.processes = [main];
}

function deliverSignals(main: Process, signals: readonly string[]): void {
  for (const signal of signals)
    if (signal === 'interrupt') abort(main, statusOfSignal('INT'));
    else sendSignal(main, signal);
}

function wakeTimeOf({ processes }: Machine): number {
  let wakeAtUs = Number.POSITIVE_INFINITY;
  for (const { frames } of processes) {
    const frame = frames.at(-1);
    if (frame && 'untilUs' in frame) wakeAtUs = Math.min(wakeAtUs, frame.untilUs ?? wakeAtUs);
  }
  return wakeAtUs;
}

function pipesInUse({ pipes, processes }: Machine): ReadonlyMap<number, Pipe> {
  if (pipes.size === 0) return pipes;
  const used = new Set<number>();
  for (const process of processes) {
    hasDescriptor(process, (descriptor) => 'pipe' in descriptor && !used.add(descriptor.pipe));
    for (const frame of process.frames)
      if (frame.kind === 'capture') for (const pipe of frame.pipes) used.add(pipe);
  }
  return new Map([...pipes].filter(([id]) => used.has(id)));
}

function taskOf(process: Process): Task {
  const { pid, parent, frames, scope, descriptors, status, line, isDone, job } = process;
  const { isBackground, isCaptured, ignoresErrors, signals, fullPipe, command, jobOrigin } = process;
  return {
    pid,
    parent,
    frames,
    scope,
    descriptors,
    status,
    line,
    isDone,
    job,
    command,
    jobOrigin,
    isBackground,
    isCaptured,
    ignoresErrors,
    signals,
    fullPipe,
  };
}

function pauseOf(machine: Machine, main: Process, busyUntilUs: number): Pause {
  if (main.isDone) {
    const jobs = machine.processes.filter(({ isDone }) => !isDone);
    for (const job of jobs) terminate(job, statusOfSignal('KILL'));
    machine.processes = [main];
    return { kind: 'exit', code: main.status, endedJobs: jobs.length > 0 };
  }
  const wakeAtUs = busyUntilUs > 0 ? busyUntilUs : wakeTimeOf(machine);
  if (isInteractiveShell(main) && main.frames.length === 0) return { kind: 'prompt', wakeAtUs };
  return { kind: busyUntilUs > 0 ? 'busy' : 'wait', wakeAtUs };
}

export function runTurn(shell: Shell, host: ShellHost): Turn & { readonly shell: Shell } {
  const machine = machineOf(shell, host);
  const main = findProcess(machine, shell.pid) as Process;
  if (main.scope.startedUs === undefined) main.scope = { ...main.scope, startedUs: host.nowUs };
  let { busyUntilUs } = shell;
  try {
    deliverSignals(main, shell.signals);
    if (host.nowUs >= busyUntilUs) {
      busyUntilUs = 0;
      runAll(machine);
      if (machine.processes.some(mustPause)) busyUntilUs = host.nowUs + BUSY_PAUSE_IN_US;
    }
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    stopRunaway(machine, main, error.message);
  }
  const pause = pauseOf(machine, main, busyUntilUs);
  const { pid, calls, nextId, nextPid, randomState, output, cancelledCalls, steps } = machine;
  const tasks = machine.processes.map(taskOf);
  return {
    shell: {
      pid,
      tasks,
      pipes: pipesInUse(machine),
      calls,
      nextId,
      nextPid,
      randomState,
      busyUntilUs,
      signals: [],
    },
    output,
    calls: machine.startedCalls,
    cancelledCalls,
    notices: [...machine.notices],
    pause,
    steps,
  };
}
