/** The frames that wait: for time, a call, input or other processes. */
import { CommandError, isBash } from './errors.ts';
import { findProcess, hasEnded, isCaptureComplete, reap } from './processes.ts';
import { sendSignal, statusOfSignal } from './signals.ts';
import type { Frame, Process, WaitFrame } from './state.ts';
import { complain, isOpen, pipeOf, printAll } from './streams.ts';
import { hasOption, setArray } from './variables.ts';

type WaitOf<Kind> = Extract<WaitFrame, { kind: Kind }>;

function finish(process: Process, status = process.status): true {
  process.frames.pop();
  process.status = status;
  return true;
}

function pollCall(process: Process, { id }: WaitOf<'call'>): boolean {
  const { calls } = process.machine;
  const { output = [], exitCode, lingerInUs } = calls.get(id) ?? {};
  if (output.length > 0) {
    calls.set(id, { output: [], exitCode, lingerInUs });
    try {
      printAll(process, output);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      complain(process, error.message);
      if (exitCode !== undefined) calls.set(id, { output: [], exitCode: 1 });
    }
    return true;
  }
  if (exitCode === undefined) return false;
  calls.delete(id);
  finish(process, exitCode);
  if (lingerInUs)
    process.frames.push({
      kind: 'sleep',
      untilUs: process.machine.host.nowUs + lingerInUs,
      status: exitCode,
    });
  return true;
}

function pollChildren(process: Process, { pids }: WaitOf<'children'>): boolean {
  const { machine } = process;
  if (!pids.every((pid) => hasEnded(machine, pid))) return false;
  const statuses = pids.map((pid) => reap(machine, pid));
  if (isBash(process) && pids.length > 1) setArray(process, 'PIPESTATUS', statuses.map(String));
  const failure = hasOption(process, 'pipefail') ? statuses.findLast((status) => status !== 0) : undefined;
  return finish(process, failure ?? statuses.at(-1));
}

function pollJobs(process: Process, { pids, mode }: WaitOf<'jobs'>): boolean {
  const { machine } = process;
  const ended = pids.filter((pid) => hasEnded(machine, pid));
  if (ended.length < (mode === 'any' ? 1 : pids.length)) return false;
  const statuses = ended.slice(0, mode === 'any' ? 1 : undefined).map((pid) => reap(machine, pid));
  return finish(process, mode === 'all' ? 0 : statuses.at(-1));
}

const TIMED_OUT = 124;

function pollTimeout(process: Process, frame: WaitOf<'timeout'>): boolean {
  const { machine, frames } = process;
  const child = findProcess(machine, frame.pid);
  if (child === undefined || child.isDone) {
    const status = reap(machine, frame.pid);
    const isLate =
      status !== statusOfSignal('KILL') && (frame.signal === '' || status === statusOfSignal('TERM'));
    return finish(process, isLate && machine.host.flavor === 'gnu' ? TIMED_OUT : status);
  }
  if (machine.host.nowUs < frame.untilUs) return false;
  frames[frames.length - 1] = { ...frame, untilUs: Number.POSITIVE_INFINITY, signal: '' };
  sendSignal(child, frame.signal);
  return true;
}

function hasInput({ machine }: Process, { pipe, length, untilUs }: WaitOf<'input'>): boolean {
  const isLate = untilUs !== undefined && machine.host.nowUs >= untilUs;
  return isLate || pipeOf(machine, pipe).text.length > length || !isOpen(machine, pipe, 'writer');
}

/** Whether the process has made progress, or undefined if its top frame is not one that waits. */
export function poll(process: Process, frame: Frame): boolean | undefined {
  const { machine } = process;
  switch (frame.kind) {
    case 'sleep':
      return machine.host.nowUs >= frame.untilUs && finish(process, frame.status);
    case 'call':
      return pollCall(process, frame);
    case 'children':
      return pollChildren(process, frame);
    case 'capture':
      return isCaptureComplete(machine, frame.pid, frame.pipes) && finish(process);
    case 'input':
      return hasInput(process, frame) && finish(process);
    case 'jobs':
      return pollJobs(process, frame);
    case 'timeout':
      return pollTimeout(process, frame);
    default:
      return undefined;
  }
}
