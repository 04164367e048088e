/**
 * A small shell: enough of sh for what `sh -c '…'` in a manifest, a probe or `kubectl exec` asks. A process is plain data, so that it can rest in a
 * `sleep` and be looked at there.
 *
 * It also rests while a program talks to others. The step that calls one is taken back whole, with its files and its output; when the program has answered, the step runs
 * again and finds the answer at hand. So a call may stand anywhere: in a pipe, in `$(…)`, in a script inside the script.
 */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import { expandArguments, expandWord, type Substitute } from './expansion.ts';
import {
  absolute,
  type Files,
  isDevice,
  isInstalled,
  NO_SPACE,
  readFile,
  readScript,
  writeFile,
} from './files.ts';
import { checkLength, countBytes, countSteps, ShellLimitError, type Work } from './shell-limits.ts';
import { type Command, compile, type Op } from './shell-syntax.ts';
import { CLIENT_PROGRAMS, type ProgramResult } from '../../wires/program.ts';
import {
  durationInUs,
  matchesGlob,
  notKnown,
  type Result,
  setVariable,
  type ShellDraft,
  type ProcessEnv,
  TOOLS,
} from './shell-utilities.ts';

/** A shell that waits for one that it started, or for what a signal made it do. */
interface Frame {
  readonly code: readonly Op[];
  readonly at: number;
  readonly loops: readonly (readonly string[])[];
  readonly env: ReadonlyMap<string, string>;
  readonly cwd: string;
  readonly onTerm: string | null;
  /** The signal's commands run in this very shell: what they set stays, and `exit` ends it. */
  readonly isTrap: boolean;
}

export interface Process {
  readonly code: readonly Op[];
  /** The next step. */
  readonly at: number;
  readonly status: number;
  readonly env: ReadonlyMap<string, string>;
  readonly cwd: string;
  /** Items that the `for` loops around the next step still have. */
  readonly loops: readonly (readonly string[])[];
  /** What `trap` set for SIGTERM; empty = it is ignored, null = nothing was set. */
  readonly onTerm: string | null;
  readonly jobsUntilUs: number;
  /** The shells around this one, the outermost first. */
  readonly frames: readonly Frame[];
  /** What the programs answered that the next step has called so far. */
  readonly answers: readonly ProgramResult[];
  /** How long that step has slept between its calls. */
  readonly sleptInUs: number;
}

/** A program that talks to others. */
export interface ProgramCall {
  readonly argv: readonly string[];
  readonly stdin: string;
  /** Sleeps that come before it, in a script inside the step. */
  readonly afterInUs: number;
  /** What it prints is what the shell prints, as it comes. */
  readonly isShown: boolean;
  /** `timeout` ends it then. */
  readonly limitInUs?: number;
}

export interface Output {
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

/** Why a process stopped running: it sleeps, is over, takes memory for ever, or runs a program that is no tool. */
export type Pause =
  /** `isWait`: a signal ends it. `isBusy`: it does not rest, it is only not followed. */
  | { readonly do: 'sleep'; readonly inUs: number; readonly isWait: boolean; readonly isBusy?: true }
  /** `isEnd`: there was nothing more to do, nobody said `exit`. */
  | { readonly do: 'exit'; readonly code: number; readonly isEnd: boolean }
  | { readonly do: 'hog' }
  | { readonly do: 'program'; readonly argv: readonly string[] }
  | { readonly do: 'call'; readonly call: ProgramCall };

export interface ShellRunResult {
  readonly process: Process;
  readonly output: readonly Output[];
  readonly pause: Pause;
  /** `kill 1` or the like was among the commands. */
  readonly stopsMain: boolean;
  /** What the commands would have done or said in a real container, for people who wait for it. */
  readonly leftOut: readonly string[];
  /** The work that it did, including subshells and the bytes that it moved. */
  readonly steps: number;
}

/** A loop that never sleeps pauses for a second after this many commands, steps of work, or writes. */
const COMMANDS_MAX = 1_000;
const STEPS_MAX = 20_000;
const OUTPUT_MAX = 200;
const NEST_MAX = 8;

/** Thrown inside this file only: a program is called whose answer is not there yet. */
class Calling extends Error {
  call: ProgramCall;

  constructor(call: ProgramCall) {
    super('a program is called');
    this.call = call;
  }
}

/** Calls of the step under way: shells inside it share them. */
interface Calls {
  readonly answers: readonly ProgramResult[];
  used: number;
}

interface Machine extends ShellDraft {
  code: readonly Op[];
  at: number;
  frames: readonly Frame[];
  calls: Calls;
  sleptInUs: number;
  /** Sleeps inside `$(…)` of the step under way. */
  insideInUs: number;
  /** What the command under way prints is what the shell prints. */
  isShown: boolean;
  loops: (readonly string[])[];
  output: Output[];
  pause: Pause | null;
  stopsMain: boolean;
  readonly leftOut: string[];
  readonly nested: number;
}

/** A shell that is about to run a script. A script that cannot be read says so and ends with 2. */
export function shellOf(source: string, env: ReadonlyMap<string, string>, cwd = '/'): Process {
  const code = compile(source);
  const complaint = typeof code === 'string' ? compile(`echo ${quote(`sh: ${code}`)} >&2; exit 2`) : code;
  return fresh(typeof complaint === 'string' ? [] : complaint, env, cwd);
}

function fresh(code: readonly Op[], env: ReadonlyMap<string, string>, cwd: string): Process {
  return {
    code,
    at: 0,
    status: 0,
    env,
    cwd,
    loops: [],
    onTerm: null,
    jobsUntilUs: 0,
    frames: [],
    answers: [],
    sleptInUs: 0,
  };
}

const quote = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`;

/** One command without a shell around it. */
export function processOf(
  argv: readonly string[],
  env: ReadonlyMap<string, string>,
  cwd = '/',
  stdin = '',
): Process {
  const literal = (text: string) => [{ text, quoted: true, plain: true }];
  const redirects = stdin === '' ? [] : [{ fd: 0, mode: 'here' as const, word: literal(stdin) }];
  const commands = [{ assignments: [], words: argv.map(literal), redirects }];
  const code: readonly Op[] = [{ do: 'run', commands, background: false }];
  return fresh(code, env, cwd);
}

function substituteIn(machine: Machine): Substitute {
  return (source) => {
    const { out, status, sleepInUs } = runInside(machine, source, machine.status);
    machine.status = status;
    machine.insideInUs += sleepInUs;
    return out;
  };
}

interface Inside {
  readonly out: string;
  readonly err: string;
  readonly status: number;
  readonly sleepInUs: number;
  readonly then: Result['then'];
}

/** How often a script inside a step may rest. */
const RESTS_MAX = 100;

/** Runs a script to its end as part of a step, in variables of its own. */
function runInside(machine: Machine, source: string, status = 0): Inside {
  if (machine.nested >= NEST_MAX) return { out: '', err: '', status: 1, sleepInUs: 0, then: undefined };
  const process = { ...shellOf(source, machine.env, machine.cwd), status };
  const deeper = machineOf(process, machine.files, machine.around, machine.work, machine.nested + 1);
  countSteps(machine.work, 4 + (source.length >> 2));
  deeper.calls = machine.calls;
  let sleepInUs = 0;
  try {
    for (let n = 0; n < RESTS_MAX; n += 1) {
      runUntilPause(deeper);
      const { pause } = deeper;
      if (pause?.do === 'sleep') sleepInUs += pause.inUs;
      if (pause?.do !== 'sleep' || sleepInUs === Number.POSITIVE_INFINITY) break;
    }
  } catch (thrown) {
    if (thrown instanceof Calling)
      thrown.call = { ...thrown.call, afterInUs: thrown.call.afterInUs + sleepInUs + deeper.insideInUs };
    throw thrown;
  }
  checkLength(deeper.output.reduce((length, { text }) => length + text.length, 0));
  const text = (stream: Output['stream']) =>
    deeper.output.map((output) => (output.stream === stream ? output.text : '')).join('');
  machine.leftOut.push(...new Set(deeper.leftOut));
  const then = deeper.pause?.do === 'hog' ? 'hog' : deeper.stopsMain ? 'stop-main' : undefined;
  sleepInUs += deeper.insideInUs;
  return { out: text('stdout'), err: text('stderr'), status: deeper.status, sleepInUs, then };
}

/** Where a command's streams lead: files by their path, or the other stream. */
function aimsOf(
  machine: Machine,
  command: Command,
  substitute: Substitute,
): { readonly out: string; readonly err: string } {
  let [out, err] = ['stdout', 'stderr'];
  for (const { fd, mode, word } of command.redirects) {
    if (fd === 0) continue;
    const target = expandWord(word, machine, substitute);
    const to = mode === 'same' ? (target === '2' ? err : out) : absolute(target, machine.cwd);
    if (mode === 'write') writeTo(machine, to, '', false);
    if (fd !== 2) out = to;
    if (fd >= 2) err = to;
  }
  return { out, err };
}

const STDOUT = new Set(['stdout', '/dev/stdout', '/proc/1/fd/1']);
const STDERR = new Set(['stderr', '/dev/stderr', '/proc/1/fd/2']);

/** What is left of a command's output after its redirections. */
function redirect(
  machine: Machine,
  command: Command,
  result: Result,
  substitute: Substitute,
): { readonly out: string; readonly err: string; readonly failed: boolean } {
  const aims = aimsOf(machine, command, substitute);
  const shown = { out: '', err: '', failed: false };
  for (const [text = '', to] of [[result.out, aims.out] as const, [result.err, aims.err] as const]) {
    if (STDOUT.has(to)) shown.out += text;
    else if (STDERR.has(to)) shown.err += text;
    else if (text !== '') {
      const complaint = writeTo(machine, to, text, true);
      shown.err += complaint;
      shown.failed ||= complaint !== '';
    }
  }
  return shown;
}

function writeTo({ files, work }: Machine, path: string, text: string, appends: boolean): string {
  if (isDevice(path)) return '';
  const why = writeFile(files, path, appends ? (readFile(files, path) ?? '') + text : text);
  countBytes(work, files.layer.size + files.disk.size);
  if (why.startsWith(NO_SPACE) && appends) return `sh: write error: ${why}\n`;
  return why === '' ? '' : `sh: can't create ${path}: ${why}\n`;
}

function stdinOf(machine: Machine, command: Command, piped: string, substitute: Substitute): string {
  let stdin = piped;
  for (const { fd, mode, word } of command.redirects) {
    if (fd !== 0) continue;
    const text = expandWord(word, machine, substitute);
    stdin = mode === 'here' ? text : (readFile(machine.files, absolute(text, machine.cwd)) ?? '');
  }
  return stdin;
}

const SHELLS = new Set(['sh', 'bash', 'ash', 'dash']);
const WRAPPERS = new Set(['exec', 'command', 'nohup', 'sudo', 'time', 'eval', 'busybox']);

/** The script of a shell inside the shell; undefined where its file is not there. */
function scriptOf(machine: Machine, argv: readonly string[], stdin: string): string | undefined {
  const flag = argv.findIndex((word) => /^-\w*c$/.test(word));
  const path = argv.find((word, i) => i > 0 && !word.startsWith('-'));
  if (flag > 0) return argv[flag + 1];
  return path === undefined ? stdin : readFile(machine.files, absolute(path, machine.cwd));
}

function inner(machine: Machine, argv: readonly string[], stdin: string): Result {
  const source = scriptOf(machine, argv, stdin);
  const path = argv.find((word, i) => i > 0 && !word.startsWith('-'));
  if (source === undefined)
    return { err: `sh: can't open '${path}': No such file or directory\n`, status: 2 };
  const { then, ...result } = runInside(machine, source);
  return then === undefined ? result : { ...result, then };
}

/** What a command is when it stands alone: a shell that this one waits for needs no step of its own. */
function entered(machine: Machine, command: Command, argv: readonly string[], inPlace: boolean): boolean {
  const { assignments, redirects } = command;
  if (machine.nested > 0 || assignments.length + redirects.length > 0) return false;
  if (machine.frames.length >= NEST_MAX) return false;
  const name = (argv[0] ?? '').split('/').pop() ?? '';
  if (!SHELLS.has(name) || !machine.around.has(name)) return false;
  const source = scriptOf(machine, argv, '');
  if (source === undefined) return false;
  const { code, at, loops, env, cwd, onTerm } = machine;
  if (!inPlace)
    machine.frames = [...machine.frames, { code, at, loops: [...loops], env, cwd, onTerm, isTrap: false }];
  const { code: own } = shellOf(source, env, cwd);
  Object.assign(machine, { code: own, at: 0, loops: [], onTerm: null, status: 0 });
  return true;
}

/** A shell that another one waits for is over. False: there is no other. */
function left(machine: Machine, isExit: boolean): boolean {
  for (let frame = machine.frames.at(-1); frame !== undefined; frame = machine.frames.at(-1)) {
    machine.frames = machine.frames.slice(0, -1);
    const { code, at, loops, env, cwd, onTerm, isTrap } = frame;
    machine.code = code;
    machine.at = at;
    machine.loops = [...loops];
    machine.onTerm = onTerm;
    if (isTrap && isExit) continue;
    if (!isTrap) {
      machine.env = env;
      machine.cwd = cwd;
    }
    return true;
  }
  return false;
}

/** A process that does first what it set for a signal, and then goes on. */
export function interrupted(process: Process): Process {
  const { code, at, loops, env, cwd, onTerm, frames } = process;
  const frame: Frame = { code, at, loops, env, cwd, onTerm: null, isTrap: true };
  const trap = shellOf(onTerm ?? '', env, cwd);
  return { ...trap, jobsUntilUs: process.jobsUntilUs, frames: [...frames, frame] };
}

/** The answer of a program that talks to others; without one the step is taken back until there is. */
function call(machine: Machine, argv: readonly string[], stdin: string): Result {
  const { calls, files, cwd } = machine;
  const answer = calls.answers[calls.used];
  if (calls.used === LIMITS.shellCallsPerCommand)
    throw new ShellLimitError(`a subshell or pipe exceeds ${describeLimit(calls.used, 'network calls')}`);
  if (answer === undefined) throw new Calling({ argv, stdin, afterInUs: 0, isShown: machine.isShown });
  calls.used += 1;
  let { err, status } = answer;
  for (const [path, text] of answer.files) {
    const why = writeFile(files, absolute(path, cwd), text);
    if (why === '') continue;
    err += `${argv[0]}: can't open '${path}': ${why}\n`;
    status = 1;
  }
  return { out: answer.out, err, status };
}

/** `timeout 5 command`, and `timeout -t 5 command` of an older busybox. What comes too late is ended by SIGTERM. */
function timed(machine: Machine, argv: readonly string[], stdin: string): Result | undefined {
  let at = 1;
  while (argv[at]?.startsWith('-')) at += /^-[sk]$/.test(argv[at] as string) ? 2 : 1;
  const [time = '', ...command] = argv.slice(at);
  const limitInUs = durationInUs(time);
  if (Number.isNaN(limitInUs) || command.length === 0)
    return { err: `timeout: invalid number '${time}'\n`, status: 1 };
  let result: Result | undefined;
  try {
    result = execute(machine, command, stdin);
  } catch (thrown) {
    if (thrown instanceof Calling) thrown.call = { ...thrown.call, limitInUs };
    throw thrown;
  }
  const isLate = (result?.sleepInUs ?? 0) > limitInUs;
  if (result === undefined || !(isLate || result.status === TERMINATED)) return result;
  // The timeout of coreutils, which come with bash, has a code of its own.
  const status = machine.around.has('bash') ? TIMED_OUT : TERMINATED;
  return isLate ? { ...result, sleepInUs: limitInUs, status } : { ...result, status };
}

const TERMINATED = 143;
const TIMED_OUT = 124;

/** Runs one command of a pipe; undefined when it is a program of its own. */
function execute(machine: Machine, argv: readonly string[], stdin: string): Result | undefined {
  const name = (argv[0] ?? '').split('/').pop() ?? '';
  if (SHELLS.has(name) && machine.around.has(name)) return inner(machine, argv, stdin);
  if (name === 'timeout') return timed(machine, argv, stdin);
  if (name === 'nginx' && argv.includes('-s')) return argv.includes('reload') ? {} : { then: 'stop-main' };
  if (isScript(machine, argv[0] ?? '')) return inner(machine, ['sh', argv[0] as string], stdin);
  if (!machine.around.has(name) && !isInstalled(machine.files, name))
    return { err: `sh: ${argv[0]}: not found\n`, status: 127 };
  if (machine.around.canCall && CLIENT_PROGRAMS.has(name)) return call(machine, argv, stdin);
  return TOOLS.get(name)?.(argv.slice(1), stdin, machine);
}

const isScript = ({ files, cwd }: Machine, path: string): boolean =>
  path.includes('/') && (readScript(files, absolute(path, cwd)) ?? '') !== '';

interface Flow {
  isFirst: boolean;
  stdin: string;
  sleepInUs: number;
  isWait: boolean;
}

/** `NAME=value command` sets a variable for this command alone; without a command it stays set. */
function withVariables(
  machine: Machine,
  { assignments }: Command,
  isForCommand: boolean,
  substitute: Substitute,
  act: () => Result | undefined,
): Result | undefined {
  const before = machine.env;
  for (const [name, word] of assignments) setVariable(machine, name, expandWord(word, machine, substitute));
  const result = act();
  if (isForCommand && assignments.length > 0) machine.env = before;
  return result;
}

/** One command with its redirections. True when nothing more of this pipe is to be run. */
function runCommand(
  machine: Machine,
  command: Command,
  flow: Flow,
  isLast: boolean,
  background: boolean,
): boolean {
  const substitute = substituteIn(machine);
  const words = expandArguments(command.words, machine, substitute);
  const inPlace = words[0] === 'exec' && words.length > 1;
  const own = words.findIndex((word) => !WRAPPERS.has(word));
  const argv = own < 0 ? [] : words.slice(own);
  const isAlone = isLast && !background && flow.isFirst;
  if (isAlone && entered(machine, command, argv, inPlace)) return true;
  machine.isShown = isAlone && machine.nested === 0 && command.redirects.length === 0;
  const stdin = stdinOf(machine, command, flow.stdin, substitute);
  const result = withVariables(machine, command, argv.length > 0, substitute, () =>
    argv.length === 0 ? { status: 0 } : execute(machine, argv, stdin),
  );
  flow.isFirst = false;
  if (result === undefined) return runProgram(machine, argv, inPlace, background);
  take(machine, command, result, flow, isLast);
  return after(machine, result, inPlace);
}

/** What a command wrote goes to the next one, to files or to the shell's own output. */
function take(machine: Machine, command: Command, result: Result, flow: Flow, isLast: boolean): void {
  countBytes(machine.work, (result.out?.length ?? 0) + (result.err?.length ?? 0));
  const { out, err, failed } = redirect(machine, command, result, substituteIn(machine));
  if (result.leftOut !== undefined) machine.leftOut.push(result.leftOut);
  machine.status = failed ? 1 : (result.status ?? 0);
  if (err !== '') machine.output.push({ stream: 'stderr', text: err });
  if (isLast && out !== '') machine.output.push({ stream: 'stdout', text: out });
  flow.stdin = out;
  flow.sleepInUs += result.sleepInUs ?? 0;
  flow.isWait = result.isWait ?? false;
}

function after(machine: Machine, { then }: Result, inPlace: boolean): boolean {
  if (then === 'stop-main') machine.stopsMain = true;
  else if (then === 'hog') machine.pause = { do: 'hog' };
  else if (then === 'exit') machine.pause = { do: 'exit', code: machine.status, isEnd: false };
  else if (inPlace) machine.at = machine.code.length;
  return machine.pause !== null;
}

/**
 * A program that the model knows by name only. The last command of a script is what the container is there for and runs on; those before it
 * (a migration, a build) are taken to succeed at once.
 */
function runProgram(
  machine: Machine,
  argv: readonly string[],
  inPlace: boolean,
  background: boolean,
): boolean {
  machine.status = 0;
  const isLast =
    machine.nested === 0 && [machine, ...machine.frames].every(({ at, code }) => at >= code.length);
  if (background) machine.jobsUntilUs = Number.POSITIVE_INFINITY;
  if (background || !(isLast || inPlace)) return false;
  machine.pause = { do: 'program', argv };
  return true;
}

function runPipe(machine: Machine, op: Extract<Op, { do: 'run' }>): void {
  const flow: Flow = { isFirst: true, stdin: '', sleepInUs: 0, isWait: false };
  for (const [i, command] of op.commands.entries())
    if (runCommand(machine, command, flow, i === op.commands.length - 1, op.background)) return;
  const { sleepInUs, isWait } = flow;
  if (op.background) machine.jobsUntilUs = Math.max(machine.jobsUntilUs, machine.around.nowUs + sleepInUs);
  else if (sleepInUs > 0) machine.pause = { do: 'sleep', inUs: sleepInUs, isWait };
}

function step(machine: Machine, op: Op): void {
  countSteps(machine.work, 1);
  const substitute = substituteIn(machine);
  switch (op.do) {
    case 'run':
      return runPipe(machine, op);
    case 'not':
      machine.status = machine.status === 0 ? 1 : 0;
      return;
    case 'status':
      machine.status = op.value;
      return;
    case 'jump':
      machine.at = op.to;
      return;
    case 'jump-if':
      if ((machine.status !== 0) === op.failed) machine.at = op.to;
      return;
    case 'for':
      machine.loops.push(expandArguments(op.words, machine, substitute));
      return;
    case 'next':
      return next(machine, op);
    case 'leave-for':
      machine.loops.pop();
      return;
    case 'unless-match': {
      const text = expandWord(op.word, machine, substitute);
      if (!op.patterns.some((pattern) => matchesGlob(text, expandWord(pattern, machine, substitute))))
        machine.at = op.to;
      return;
    }
    default:
  }
}

function next(machine: Machine, { name, to }: Extract<Op, { do: 'next' }>): void {
  const items = machine.loops.pop() ?? [];
  const [item] = items;
  if (item === undefined) machine.at = to;
  else {
    setVariable(machine, name, item);
    countBytes(machine.work, items.length / 8);
    machine.loops.push(items.slice(1));
  }
}

/** The sleeps of a whole step come behind it, but for what has passed between its calls. */
function restFor(machine: Machine): void {
  const { pause, insideInUs, sleptInUs, calls } = machine;
  if (insideInUs + sleptInUs > 0 && (pause === null || pause.do === 'sleep')) {
    const inUs = (pause?.inUs ?? 0) + insideInUs - sleptInUs;
    machine.pause = inUs > 0 ? { do: 'sleep', inUs, isWait: pause?.isWait ?? false } : null;
  }
  machine.insideInUs = 0;
  machine.sleptInUs = 0;
  if (calls.answers.length > 0) machine.calls = { answers: [], used: 0 };
}

function abort(machine: Machine, message: string): void {
  machine.output.push({ stream: 'stderr', text: `sh: ${message}\n` });
  machine.status = 2;
  machine.pause = { do: 'exit', code: 2, isEnd: false };
  restFor(machine);
}

/** Carries a step out, or takes it back whole when it calls a program whose answer is not there yet. */
function attempt(machine: Machine, op: Op): void {
  const { files, at, env, cwd, status, onTerm, jobsUntilUs, stopsMain } = machine;
  const { layer, disk } = files;
  const [outputs, leftOuts] = [machine.output.length, machine.leftOut.length];
  try {
    step(machine, op);
    restFor(machine);
  } catch (thrown) {
    if (thrown instanceof ShellLimitError) return abort(machine, thrown.message);
    if (!(thrown instanceof Calling)) throw thrown;
    Object.assign(machine, { at: at - 1, env, cwd, status, onTerm, jobsUntilUs, stopsMain });
    Object.assign(files, { layer, disk });
    machine.output.length = outputs;
    machine.leftOut.length = leftOuts;
    const { call: wanted } = thrown;
    const afterInUs = Math.max(0, wanted.afterInUs + machine.insideInUs - machine.sleptInUs);
    machine.insideInUs = 0;
    machine.calls.used = 0;
    machine.sleptInUs += afterInUs;
    machine.pause = { do: 'call', call: { ...wanted, afterInUs } };
  }
}

function runUntilPause(machine: Machine): void {
  machine.pause = null;
  for (let commands = 0; machine.pause === null; commands += 1) {
    const op = machine.code[machine.at];
    if (op === undefined) {
      if (!left(machine, false)) machine.pause = { do: 'exit', code: machine.status, isEnd: true };
    } else if (
      commands >= COMMANDS_MAX ||
      machine.output.length >= OUTPUT_MAX ||
      (machine.nested === 0 && machine.work.steps >= STEPS_MAX)
    ) {
      machine.pause = { do: 'sleep', inUs: 1_000_000, isWait: false, isBusy: true };
    } else {
      machine.at += 1;
      if (machine.nested > 0) step(machine, op);
      else attempt(machine, op);
      if (hasExited(machine) && left(machine, true)) machine.pause = null;
    }
  }
}

const hasExited = ({ pause }: Machine) => pause?.do === 'exit';

function machineOf(process: Process, files: Files, around: ProcessEnv, work: Work, nested = 0): Machine {
  const { code, at, status, env, cwd, loops, onTerm, jobsUntilUs, frames, answers, sleptInUs } = process;
  return {
    code,
    at,
    status,
    env,
    cwd,
    loops: [...loops],
    onTerm,
    jobsUntilUs,
    frames,
    calls: { answers, used: 0 },
    sleptInUs,
    insideInUs: 0,
    isShown: false,
    files,
    around,
    work,
    output: [],
    pause: null,
    stopsMain: false,
    leftOut: [],
    nested,
  };
}

/** Runs a process until it sleeps, ends, calls or becomes another program. `files` is changed in place. */
export function runShell(process: Process, files: Files, around: ProcessEnv): ShellRunResult {
  const machine = machineOf(process, files, around, { steps: 0 });
  runUntilPause(machine);
  const { code, at, status, env, cwd, loops, onTerm, jobsUntilUs, frames, calls, sleptInUs } = machine;
  const { output, pause, stopsMain, leftOut } = machine;
  const { answers } = calls;
  return {
    process: { code, at, status, env, cwd, loops, onTerm, jobsUntilUs, frames, answers, sleptInUs },
    output,
    pause: pause ?? { do: 'exit', code: status, isEnd: true },
    stopsMain,
    leftOut,
    steps: machine.work.steps,
  };
}

/** The process goes on with what the program answered that it called. */
export function withAnswer(process: Process, answer: ProgramResult): Process {
  return { ...process, answers: [...process.answers, answer] };
}

/** What a command has done so far. */
export interface CommandProgress {
  readonly process: Process;
  readonly output: readonly Output[];
  readonly tookInUs: number;
  readonly stopsMain: boolean;
  readonly leftOut: readonly string[];
  /** Its exit code, the program that it waits for, or null when it was cut off. */
  readonly end: { readonly code: number; readonly isEnd: boolean } | { readonly call: ProgramCall } | null;
}

/** Runs a process ahead of time, as `kubectl exec` and probes do, to its end or to the next program that it calls: how long it takes, and what it leaves. Cut off at `limitInUs`. */
export function runToEnd(
  process: Process,
  files: Files,
  around: ProcessEnv,
  limitInUs: number,
): CommandProgress {
  const output: Output[] = [];
  const leftOut: string[] = [];
  let [now, tookInUs, stopsMain, steps] = [process, 0, false, 0];
  for (
    let rounds = 0;
    rounds < 1000 && output.length < 5 * OUTPUT_MAX && steps < LIMITS.shellSteps;
    rounds += 1
  ) {
    const ran = runShell(now, files, { ...around, nowUs: around.nowUs + tookInUs });
    const { pause } = ran;
    now = ran.process;
    steps += ran.steps;
    output.push(...ran.output);
    leftOut.push(...new Set(ran.leftOut));
    stopsMain ||= ran.stopsMain;
    const done = { process: now, output, tookInUs, stopsMain, leftOut };
    if (pause.do === 'exit') return { ...done, end: { code: pause.code, isEnd: pause.isEnd } };
    if (pause.do === 'call') return { ...done, end: { call: pause.call } };
    if (pause.do === 'program') {
      leftOut.push(notKnown(pause.argv[0] ?? ''));
      return { ...done, end: { code: 0, isEnd: true } };
    }
    tookInUs += pause.do === 'sleep' ? pause.inUs : Number.POSITIVE_INFINITY;
    if (tookInUs > limitInUs) break;
  }
  return { process: now, output, tookInUs: Math.min(tookInUs, limitInUs), stopsMain, leftOut, end: null };
}
