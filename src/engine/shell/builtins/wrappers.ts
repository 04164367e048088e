/** Programs that take time or run other programs, and therefore cannot be tools. */
import { resolvePath } from '../interpreter/paths.ts';
import { fork, processForProgram, setDescriptor } from '../interpreter/processes.ts';
import { specialFile } from '../interpreter/redirections.ts';
import { signalNamed } from '../interpreter/signals.ts';
import type { Process, RunFrame, Variable } from '../interpreter/state.ts';
import { startTool } from '../interpreter/streaming.ts';
import { print } from '../interpreter/streams.ts';
import { exportedEnv } from '../interpreter/variables.ts';
import { singleQuoted } from '../syntax/escapes.ts';
import type { Tool } from '../tool.ts';
import { TOOLS } from '../tools/tools.ts';
import { type Builtin, fail, parseDurationInUs, parseOptions } from './options.ts';

const programFrame = (caller: string, argv: readonly string[]): RunFrame => ({
  kind: 'run',
  argv,
  lookup: 'programs',
  caller,
});

function invalidDuration(process: Process, name: string, text: string, gnuStatus = 1): number {
  const isGnu = process.machine.host.flavor === 'gnu';
  return fail(
    process,
    `${name}: invalid ${isGnu ? 'time interval' : 'number'} '${text}'`,
    isGnu ? gnuStatus : 1,
  );
}

export const sleep: Builtin = (process, args, name) => {
  if (args.length === 0) return fail(process, `${name}: missing operand`);
  let untilUs = process.machine.host.nowUs;
  for (const text of args) {
    const inUs = parseDurationInUs(text);
    if (inUs === undefined) return invalidDuration(process, name, text);
    untilUs += name === 'usleep' ? Math.round(inUs / 1e6) : inUs;
  }
  process.frames.push({ kind: 'sleep', untilUs, status: 0 });
  return undefined;
};

/** `-t` is the option of older BusyBox versions. */
export const timeout: Builtin = (process, args, name) => {
  const short = args.map((arg, i) =>
    i < 3 ? arg.replace(/^--(?:([sk])[a-z-]+=|(foreground))/, (_, letter = 'v') => `-${letter}`) : arg,
  );
  const { flags, operands } = parseOptions(name, short, 's:k:tv');
  const [duration = '', ...argv] = operands;
  const inUs = parseDurationInUs(duration);
  const signal = signalNamed(flags.get('s') ?? 'TERM');
  if (inUs === undefined) return invalidDuration(process, name, duration, 125);
  if (signal === undefined) return fail(process, `${name}: unknown signal '${flags.get('s')}'`, 125);
  if (argv.length === 0) return fail(process, `${name}: missing operand`, 125);
  const { pid } = fork(process, programFrame(name, argv));
  const untilUs = inUs === 0 ? Number.POSITIVE_INFINITY : process.machine.host.nowUs + inUs;
  process.frames.push({ kind: 'timeout', pid, untilUs, signal });
  return undefined;
};

/** `nohup`, `nice`, `setsid`, `stdbuf`, `busybox` and `time`: they run their operands. */
export const runOperands: Builtin = (process, args, name) => {
  const { operands } = parseOptions(name, args, { nice: 'n:', stdbuf: 'i:o:e:', time: 'p' }[name] ?? '');
  if (operands.length === 0) return fail(process, `${name}: missing operand`);
  if (name === 'time') process.frames.push({ kind: 'time', startedUs: process.machine.host.nowUs });
  process.frames.push(programFrame(name, operands));
  return undefined;
};

export const env: Builtin = (process, args, name) => {
  const { flags, operands } = parseOptions(name, args, 'iu:0');
  const variables = new Map(flags.has('i') ? [] : exportedEnv(process.scope));
  for (const [i, arg] of args.slice(0, args.length - operands.length).entries())
    if (arg.startsWith('-u')) variables.delete(arg.slice(2) || (args[i + 1] ?? ''));
  const argv = [...operands];
  while (argv[0]?.includes('=')) {
    const [key = '', ...value] = (argv.shift() as string).split('=');
    variables.set(key, value.join('='));
  }
  if (argv.length === 0) {
    print(
      process,
      [...variables].map(([key, value]) => `${key}=${value}${flags.has('0') ? '\0' : '\n'}`).join(''),
    );
    return 0;
  }
  const child = processForProgram(process, programFrame(name, argv));
  const exported = [...variables].map(([key, value]): [string, Variable] => [
    key,
    { value, isExported: true },
  ]);
  child.scope = { ...child.scope, variables: new Map(exported) };
  return undefined;
};

export const watch: Builtin = (process, args, name) => {
  const { flags, operands } = parseOptions(name, args, 'n:td');
  const interval = flags.get('n') ?? '2';
  const inUs = parseDurationInUs(interval);
  if (inUs === undefined) return invalidDuration(process, name, interval);
  if (operands.length === 0) return fail(process, `${name}: missing operand`);
  const loop = `while :; do sh -c ${singleQuoted(operands.join(' '))}; sleep ${Math.max(0.1, inUs / 1e6)}; done`;
  process.frames.push(programFrame(name, ['sh', '-c', loop]));
  return undefined;
};

export const yes: Builtin = (process, args) => {
  process.frames.push({ kind: 'repeat', text: `${args.length > 0 ? args.join(' ') : 'y'}\n` });
  return undefined;
};

/** `cat /dev/urandom` never ends, so it reads the device as a stream. */
export const cat: Builtin = (process, args, name) => {
  const device =
    args.length === 1 ? specialFile(process, resolvePath(process, args[0] as string)) : undefined;
  if (device?.kind === 'device') {
    process.frames.push({ kind: 'restore-descriptors', saved: [[0, process.descriptors.get(0)]] });
    setDescriptor(process, 0, device);
  }
  startTool(process, TOOLS[name] as Tool, device?.kind === 'device' ? [name] : [name, ...args]);
  return undefined;
};
