/** Delivers signals and runs traps. */
import { observeEnd } from './observed.ts';
import { endForegroundChildren, exit, isInteractiveShell, terminate, unwind } from './processes.ts';
import type { Process } from './state.ts';

/** By number, on Linux. */
export const SIGNALS: readonly string[] =
  'EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'.split(
    ' ',
  );

const HARMLESS = new Set(['EXIT', 'CHLD', 'CONT', 'URG', 'WINCH']);

/** Accepts `15`, `TERM` and `SIGTERM`. */
export function signalNamed(text: string): string | undefined {
  const name = /^\d+$/.test(text) ? SIGNALS[Number(text)] : text.toUpperCase().replace(/^SIG/, '');
  return SIGNALS.includes(name ?? '') ? name : undefined;
}

export const statusOfSignal = (signal: string): number => 128 + SIGNALS.indexOf(signal);

export function sendSignal(process: Process, signal: string): void {
  if (process.isDone || signal === 'EXIT') return;
  const action = signal === 'KILL' ? undefined : process.scope.traps.get(signal);
  if (action !== undefined) {
    if (action !== '' && !process.signals.includes(signal)) process.signals = [...process.signals, signal];
    return;
  }
  // The kernel drops the signals for which PID 1 has no handler, even SIGKILL from its own namespace.
  if (process.pid === 1 || HARMLESS.has(signal)) return;
  if (isInteractiveShell(process) && signal !== 'KILL' && signal !== 'HUP') return;
  if (signal === 'KILL' || process.scope.dialect !== 'bash')
    return terminate(process, statusOfSignal(signal));
  endForegroundChildren(process, statusOfSignal(signal));
  exit(process, statusOfSignal(signal));
}

/** Abandons the current command line. An interactive shell returns to its prompt, and any other ends. */
export function abort(process: Process, status: number): void {
  observeEnd(process, status);
  endForegroundChildren(process, status);
  unwind(process);
  process.status = status;
  process.fullPipe = undefined;
}

export function startTrap(process: Process, action: string): void {
  process.frames.push({ kind: 'trap', status: process.status }, { kind: 'script', source: action, line: 1 });
}

export const isInTrap = (process: Process): boolean => process.frames.some(({ kind }) => kind === 'trap');

/** A trap waits for the foreground command to end. Only `wait` is interrupted. */
const UNINTERRUPTIBLE = new Set([
  'sleep',
  'call',
  'children',
  'capture',
  'input',
  'timeout',
  'replay',
  'run',
  'stream',
  'follow',
  'restore-descriptors',
]);

/** Starts the action of a pending signal, if the process is between two commands. */
export function startPendingTrap(process: Process): boolean {
  const [signal] = process.signals;
  const top = process.frames.at(-1)?.kind ?? '';
  if (signal === undefined || UNINTERRUPTIBLE.has(top) || isInTrap(process)) return false;
  process.signals = process.signals.slice(1);
  if (top === 'jobs') {
    process.frames.pop();
    process.status = statusOfSignal(signal);
  }
  startTrap(process, process.scope.traps.get(signal) ?? '');
  return true;
}
