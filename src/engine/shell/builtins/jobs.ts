/** Builtins for background jobs and signals. */
import { CommandError, isBash } from '../interpreter/errors.ts';
import { findProcess } from '../interpreter/processes.ts';
import { sendSignal, SIGNALS, signalNamed } from '../interpreter/signals.ts';
import type { Process } from '../interpreter/state.ts';
import { complain, print } from '../interpreter/streams.ts';
import { updateScope, withEntry } from '../interpreter/variables.ts';
import { singleQuoted } from '../syntax/escapes.ts';
import { type Builtin, parseOptions } from './options.ts';

const jobsOf = ({ machine }: Process, pid: number) =>
  machine.processes.filter(({ parent, job }) => parent === pid && job).sort((a, b) => a.pid - b.pid);

/** A PID, or a job such as `%1` or `%%`. */
function pidOf(process: Process, builtin: string, text: string): number {
  if (/^-?\d+$/.test(text)) return Number(text);
  const found = jobsOf(process, process.pid).findLast(
    ({ job }) => /^%[%+]?$/.test(text) || text === `%${job?.number}`,
  );
  if (found) return found.pid;
  throw new CommandError(
    `${builtin}: ${text}: ${text.startsWith('%') ? 'no such job' : 'not a process or job ID'}`,
  );
}

export const wait: Builtin = (process, args, name) => {
  const { flags, operands } = parseOptions(name, args, process.scope.dialect === 'dash' ? '' : 'n');
  const children = jobsOf(process, process.pid).map(({ pid }) => pid);
  const pids = operands.length === 0 ? children : operands.map((operand) => pidOf(process, name, operand));
  const last = pids.at(-1);
  if (last === undefined) return flags.has('n') ? 127 : 0;
  if (!children.includes(last)) {
    if (isBash(process)) complain(process, `wait: pid ${last} is not a child of this shell`);
    return 127;
  }
  const mode = flags.has('n') ? 'any' : operands.length === 0 ? 'all' : 'last';
  process.frames.push({ kind: 'jobs', pids: pids.filter((pid) => children.includes(pid)), mode });
  return undefined;
};

export const jobs: Builtin = (process, args, name) => {
  const { flags } = parseOptions(name, args, 'lpr');
  // `$(jobs -p)` lists the jobs of the shell around it.
  const running = jobsOf(process, process.scope.shellPid).filter(({ isDone }) => !isDone);
  for (const [i, { pid, job }] of running.entries()) {
    const mark = ['+', '-'][running.length - 1 - i] ?? ' ';
    const row = `[${job?.number}]${mark} ${flags.has('l') ? pid : ''} ${'Running'.padEnd(24)}${job?.source} &`;
    print(process, `${flags.has('p') ? pid : row}\n`);
  }
  return 0;
};

function targetsOf({ machine }: Process, pid: number): readonly Process[] {
  if (pid === 0 || pid === -1) return machine.processes;
  const target = findProcess(machine, Math.abs(pid));
  return target && !target.isDone ? [target] : [];
}

function listSignals(process: Process, [text]: readonly string[]): number {
  const name = text === undefined ? SIGNALS.slice(1).join('\n') : SIGNALS[Number(text) & 127];
  print(process, `${/^\D/.test(text ?? '') ? SIGNALS.indexOf(signalNamed(text ?? '') ?? '') : name}\n`);
  return 0;
}

export const kill: Builtin = (process, args, name) => {
  const [first = '', ...rest] = args;
  if (first === '-l') return listSignals(process, rest);
  const hasSignal = /^-[^-]/.test(first);
  const typed = /^-[sn]$/.test(first) ? (rest.shift() ?? '') : hasSignal ? first.slice(1) : 'TERM';
  const signal = signalNamed(typed);
  if (signal === undefined) throw new CommandError(`kill: ${typed}: invalid signal specification`);
  if (/^(?:STOP|TSTP|TTIN|TTOU)$/.test(signal)) throw new CommandError(`kill: SIG${signal} is not simulated`);
  const pids = (hasSignal ? rest : args)
    .filter((arg) => arg !== '--')
    .map((arg) => pidOf(process, name, arg));
  if (pids.length === 0)
    throw new CommandError('kill: usage: kill [-s sigspec | -sigspec] pid | jobspec ...', 2);
  // The status is set first, because the signal may end this very process.
  process.status = 0;
  for (const pid of pids) {
    const targets = targetsOf(process, pid);
    for (const target of targets) sendSignal(target, signal);
    if (targets.length > 0 || process.machine.host.kill?.(pid, signal)) continue;
    complain(
      process,
      isBash(process) ? `kill: (${pid}) - No such process` : `can't kill pid ${pid}: No such process`,
    );
    process.status = 1;
  }
  return undefined;
};

function listTraps(process: Process): number {
  for (const signal of [...SIGNALS, 'ERR']) {
    const action = process.scope.traps.get(signal);
    const prefix = isBash(process) && signal !== 'EXIT' && signal !== 'ERR' ? 'SIG' : '';
    if (action !== undefined) print(process, `trap -- ${singleQuoted(action)} ${prefix}${signal}\n`);
  }
  return 0;
}

export const trap: Builtin = (process, args) => {
  const operands = args[0] === '--' ? args.slice(1) : args;
  const [first] = operands;
  if (first === undefined || first === '-p') return listTraps(process);
  const hasAction = operands.length > 1 && !/^\d+$/.test(first);
  const action = hasAction && first !== '-' ? first : undefined;
  let status = 0;
  for (const typed of operands.slice(Number(hasAction))) {
    // dash knows neither ERR nor the SIG prefix, so `trap … SIGTERM` really fails in Debian's /bin/sh.
    const isDash = process.scope.dialect === 'dash';
    const signal =
      isDash && /^SIG|^ERR$/.test(typed) ? undefined : typed === 'ERR' ? typed : signalNamed(typed);
    if (signal === undefined) {
      complain(process, `trap: ${typed}: ${isDash ? 'bad trap' : 'invalid signal specification'}`);
      status = 1;
    } else updateScope(process, { traps: withEntry(process.scope.traps, signal, action) });
  }
  return status;
};
