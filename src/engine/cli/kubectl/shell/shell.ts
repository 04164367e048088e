/** The small shell around kubectl: pipes, lists, variables, aliases, and a few programs. A line is one script, whatever stands in it. */
import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import { lookupTable, ownValue } from '../../../../base/lookup.ts';
import { commandOf } from '../../../../kube/cli/kubectl-grammar.ts';
import { scriptOf } from '../commands/commands.ts';
import { positionalArgs } from '../command-line.ts';
import { runContainerShellLine } from './container-shell.ts';
import { withRequestFields } from '../impersonation.ts';
import { SERVER, serverOf } from '../kubeconfig.ts';
import { print, sleep } from '../script.ts';
import { NO_CUSTOM_RESOURCES } from '../served-kinds.ts';
import { filesOf, HOME, isMachine, leaveMachine, runMachineProgram, readSsh } from './ssh-shell.ts';
import { parseLine, type Pipeline, type SimpleCommand, type Word } from './shell-line.ts';
import { PROGRAMS, runProgram } from './shell-programs.ts';
import type { Environment, KubectlConfig, MachineLogin, Script, Shell, Step, Yield } from '../types.ts';

const WATCH_EVERY_IN_S = 2;
/** As in procps. */
const WATCH_EVERY_MIN_IN_S = 0.1;

/** Ends the whole line. */
class LineLimitError extends Error {}

function checkLength(length: number): void {
  if (length > LIMITS.shellTextInBytes)
    throw new LineLimitError(`a text exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`);
}

/** What the commands of a line leave to those behind them. */
interface Running {
  shell: Shell;
  status: number;
  /** How many lines are running inside each other. */
  depth: number;
  /** Where programs run, if not here. */
  machine?: MachineLogin | undefined;
  readonly machineAt: KubectlConfig['machineAt'];
}

interface Done {
  readonly code: number;
  /** What it printed, where somebody reads it; null: it went to the terminal. */
  readonly out: string | null;
}

/** `-v=8`, `-v 8`, `-v8`, `--v=8`, `--v 8`. */
function verbosityOf(words: readonly string[]): number {
  const at = words.findIndex((w) => w === '-v' || w === '--v' || w.startsWith('--v=') || w.startsWith('-v'));
  const word = words[at];
  if (word === undefined) return 0;
  const value = word === '-v' || word === '--v' ? words[at + 1] : word.replace(/^--?v=?/, '');
  return Number(value) || 0;
}

/** The shell with what a command found out about its server. */
function knowing(shell: Shell, { custom, server }: Extract<Yield, { do: 'discovered' }>): Shell {
  return server === undefined
    ? { ...shell, discovered: true, custom }
    : { ...shell, servers: { ...shell.servers, [server]: custom } };
}

/** Notes what a step changes for the commands that follow. */
function note(running: Running, todo: Yield): void {
  if (todo.do === 'discovered') running.shell = knowing(running.shell, todo);
  if (todo.do === 'environment') running.shell = { ...running.shell, environment: todo.environment };
}

/** What cannot go through a pipe: a stream that prints as it goes, perhaps for ever, and a shell that waits for lines. */
function obstacleOf(todo: Yield): string | undefined {
  if (todo.do === 'enter') return 'a shell that waits for lines cannot stand in a pipe';
  return todo.do === 'follow' && ['table', 'log'].includes(todo.follow.kind)
    ? 'what goes on printing cannot go through a pipe yet'
    : undefined;
}

/** A rollout comes to its end: what is told of it can wait for that. */
function keeping(todo: Yield): Yield {
  if (todo.do === 'run there') return { ...todo, isKept: true };
  return todo.do === 'follow' && todo.follow.kind === 'rollout'
    ? { ...todo, follow: { ...todo.follow, kept: '' } }
    : todo;
}

/** Runs a script to its end. With `keeps` its output is kept for whoever reads it. */
function* runScript(running: Running, script: Script, keeps: boolean): Step<Done> {
  let out = '';
  let step = script.next();
  while (!step.done) {
    const todo = step.value;
    note(running, todo);
    const obstacle = keeps ? obstacleOf(todo) : undefined;
    if (obstacle !== undefined) {
      yield* print(`kube-orrery: ${obstacle}`, 'stderr');
      return { code: 1, out };
    }
    if (keeps && todo.do === 'print' && todo.stream === 'stdout') {
      out += `${todo.text}\n`;
      step = script.next(undefined);
    } else {
      const answer = yield keeps ? keeping(todo) : todo;
      out += answer?.told ?? '';
      step = script.next(answer);
    }
  }
  return { code: step.value, out: keeps ? out : null };
}

/** Where kubectl looks for a server when its context names none. */
const NO_SERVER =
  'The connection to the server localhost:8080 was refused - did you specify the right host or port?';

/** What kubectl knows of the server that its context leads to. */
function aimedAt(shell: Shell, server: string | undefined): Shell {
  if (server === undefined) return shell;
  const custom = shell.servers?.[server];
  return { ...shell, discovered: custom !== undefined, custom: custom ?? NO_CUSTOM_RESOURCES };
}

/** A step with the server that it goes to, or was learnt from. */
function withServer(todo: Yield, server: string): Yield {
  return todo.do === 'discovered' ? { ...todo, server } : withRequestFields(todo, { server });
}

/** What is said of a kind that was not there when kubectl last looked. */
const UNKNOWN = /doesn't have a resource type|no matches for kind/;

/** kubectl, with its name and `-v` on every request. When it does not know a kind, it looks again what there is before it says so. */
function* kubectlScript(given: Shell): Script {
  const address = serverOf(given.words, given.environment.kubeconfig);
  const server = address === SERVER ? undefined : address;
  const shell = aimedAt(given, server);
  const command = commandOf(positionalArgs(shell.words))?.name ?? '';
  const verbosity = verbosityOf(shell.words);
  let script = scriptOf(shell);
  let step = script.next();
  let mayLookAgain = shell.discovered;
  while (!step.done) {
    const todo = step.value;
    const isAsking = todo.do === 'request' || todo.do === 'follow';
    if (mayLookAgain && todo.do === 'print' && todo.stream === 'stderr' && UNKNOWN.test(todo.text)) {
      mayLookAgain = false;
      script = scriptOf({ ...shell, discovered: false });
      step = script.next();
      continue;
    }
    mayLookAgain &&= !isAsking;
    if (isAsking && address === undefined) {
      yield* print(NO_SERVER, 'stderr');
      return 1;
    }
    const marked = isAsking ? { ...todo, ask: { ...todo.ask, command, verbosity } } : todo;
    step = script.next(yield server === undefined ? marked : withServer(marked, server));
  }
  return step.value;
}

/** The words of a command, with variables and `$(…)` put in. Unquoted ones fall apart at blanks, or to nothing. */
function* expand(running: Running, words: readonly Word[]): Step<readonly string[]> {
  const out: string[] = [];
  let length = 0;
  for (const word of words) {
    let open: string | undefined;
    for (const piece of word) {
      if (piece.kind === 'text') {
        open = (open ?? '') + piece.text;
        continue;
      }
      const value: string =
        piece.kind === 'variable'
          ? variableOf(running, piece.name)
          : ((yield* runLine(running, piece.line, true)).out ?? '').replace(/\n+$/, '');
      checkLength((length += value.length));
      if (piece.isQuoted) {
        open = (open ?? '') + value;
        continue;
      }
      const parts = value.split(/\s+/);
      const [first = '', ...more] = parts;
      if (first !== '') open = (open ?? '') + first;
      for (const part of more) {
        if (open !== undefined) out.push(open);
        open = part === '' ? undefined : part;
      }
    }
    if (open !== undefined) out.push(open);
  }
  return out;
}

function variableOf({ shell, status }: Running, name: string): string {
  return name === '?' ? String(status) : (ownValue(shell.environment.variables, name) ?? '');
}

function* setEnvironment(running: Running, change: Partial<Environment>): Step<void> {
  const environment = { ...running.shell.environment, ...change };
  running.shell = { ...running.shell, environment };
  yield { do: 'environment', environment };
}

const ASSIGNMENT = /^([A-Za-z_]\w*)=([^]*)$/;

function* assign(running: Running, words: readonly string[]): Step<void> {
  const pairs = words.flatMap((word) => {
    const [, name, value = ''] = ASSIGNMENT.exec(word) ?? [];
    return name === undefined ? [] : [[name, value] as const];
  });
  if (pairs.length > 0)
    yield* setEnvironment(running, {
      variables: { ...running.shell.environment.variables, ...Object.fromEntries(pairs) },
    });
}

/** A program of the shell itself: a step, or what it says at once. */
type BuiltIn = (running: Running, args: readonly string[], input: string | undefined) => Step<Done> | Done;

const said = (text: string, code = 0): Done => ({ code, out: text });
const silent: Done = { code: 0, out: '' };

function without<T>(
  record: Readonly<Record<string, T>>,
  names: readonly string[],
): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(record).filter(([name]) => !names.includes(name)));
}

function* alias(running: Running, args: readonly string[]): Step<Done> {
  const { aliases } = running.shell.environment;
  if (args.length === 0)
    return said(
      Object.entries(aliases)
        .map(([name, text]) => `alias ${name}='${text}'\n`)
        .join(''),
    );
  const pairs = args.map((word) => {
    const equals = word.indexOf('=');
    return [word.slice(0, equals), word.slice(equals + 1)] as const;
  });
  yield* setEnvironment(running, { aliases: { ...aliases, ...Object.fromEntries(pairs) } });
  return silent;
}

function* cat(running: Running, args: readonly string[], input: string | undefined): Step<Done> {
  const files = args.filter((name) => name !== '-');
  const missing = files.find((name) => !Object.hasOwn(running.shell.files, name));
  if (missing !== undefined) {
    yield* print(`cat: ${missing}: No such file or directory`, 'stderr');
    return said('', 1);
  }
  const texts = files.map((name) => running.shell.files[name] as string);
  checkLength(texts.reduce((length, text) => length + text.length, 0));
  return said(files.length === 0 ? (input ?? '') : texts.join(''));
}

function* pause(_: Running, args: readonly string[]): Step<Done> {
  const [, amount, unit = 's'] = /^(\d+(?:\.\d+)?)([smh]?)$/.exec(args[0] ?? '') ?? [];
  if (amount === undefined) {
    yield* print(`sleep: invalid time interval '${args[0] ?? ''}'`, 'stderr');
    return said('', 1);
  }
  const seconds = Number(amount) * (unit === 'h' ? 3600 : unit === 'm' ? 60 : 1);
  yield* sleep(Math.round(seconds * 1_000_000));
  return silent;
}

/** Words for a line that is read again. */
const quoted = (word: string) =>
  /^[\w./:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

/** `watch kubectl get pods`: the same again every two seconds, shown when it has changed, until Ctrl-C. */
function* watch(running: Running, args: readonly string[]): Step<Done> {
  const at = args[0] === '-n' ? 2 : args[0]?.startsWith('-n') ? 1 : 0;
  const given = at === 0 ? WATCH_EVERY_IN_S : Number(at === 2 ? args[1] : args[0]?.slice(2));
  const every = Math.max(given, WATCH_EVERY_MIN_IN_S);
  const words = args.slice(at);
  if (words.length === 0 || !(given > 0 && Number.isFinite(given))) {
    yield* print('Usage: watch [-n SECONDS] COMMAND', 'stderr');
    return said('', 1);
  }
  const line = words.length === 1 ? (words[0] as string) : words.map(quoted).join(' ');
  const { out } = yield* runLine(running, line, true);
  if (out !== running.shell.memory)
    yield* print(`Every ${every.toFixed(1)}s: ${words.join(' ')}\n\n${out ?? ''}`);
  yield { do: 'again', inUs: Math.round(every * 1_000_000), memory: out ?? '' };
  return silent;
}

/** The commands that `xargs` makes of its input. */
function xargsCommands(args: readonly string[], input: string): readonly (readonly string[])[] {
  const [, flag = '', attached = ''] = /^-([In])(.*)$/.exec(args[0] ?? '') ?? [];
  const value = attached || (args[1] ?? '');
  const command = args.slice(flag === '' ? 0 : attached === '' ? 2 : 1);
  if (flag === 'I') {
    const lines = input.split('\n').filter((line) => line !== '');
    checkLength(input.length * (command.join('').split(value).length - 1));
    return lines.map((line) => command.map((word) => word.replaceAll(value, line)));
  }
  const words = input.match(/\S+/g) ?? [];
  const size = flag === 'n' ? Math.max(1, Number(value) || 1) : Math.max(1, words.length);
  return words.flatMap((_, i) => (i % size === 0 ? [[...command, ...words.slice(i, i + size)]] : []));
}

/** Hands the words of its input to a command: all at once, `-n` at a time, or each in place of `-I`. */
function* xargs(running: Running, args: readonly string[], input = ''): Step<Done> {
  let [out, code] = ['', 0];
  for (const command of xargsCommands(args, input)) {
    const done = yield* runWords(running, command, undefined, true);
    out += done.out ?? '';
    checkLength(out.length);
    code = done.code === 0 ? code : 123;
  }
  return said(out, code);
}

function echo(_: Running, args: readonly string[]): Done {
  const bare = args[0] === '-n' || args[0] === '-e';
  return said(`${args.slice(bare ? 1 : 0).join(' ')}${args[0] === '-n' ? '' : '\n'}`);
}

function* drop(running: Running, field: 'variables' | 'aliases', names: readonly string[]): Step<Done> {
  yield* setEnvironment(running, { [field]: without(running.shell.environment[field], names) });
  return silent;
}

function* exportNames(running: Running, args: readonly string[]): Step<Done> {
  yield* assign(running, args);
  return silent;
}

const BUILT_INS: Readonly<Record<string, BuiltIn>> = lookupTable({
  alias,
  cat,
  echo,
  export: exportNames,
  false: () => said('', 1),
  sleep: pause,
  true: () => silent,
  unalias: (running, names) => drop(running, 'aliases', names),
  unset: (running, names) => drop(running, 'variables', names),
  watch,
  xargs,
});

/** Every program there is besides kubectl. */
export const SHELL_PROGRAMS: readonly string[] = [
  ...Object.keys(BUILT_INS),
  ...Object.keys(PROGRAMS),
  'ssh',
].sort();

/** An alias stands for the words it was given; one that names itself ends there. */
function withAlias({ shell }: Running, typed: readonly string[]): readonly string[] {
  const { aliases } = shell.environment;
  // The page puts kubectl in front of words that it does not know.
  const isNamed = typed[0] === 'kubectl' && Object.hasOwn(aliases, typed[1] ?? '');
  const words = isNamed ? typed.slice(1) : typed;
  const text = ownValue(aliases, words[0] ?? '');
  return text === undefined ? words : [...text.trim().split(/\s+/), ...words.slice(1)];
}

/** Runs a program on the machine that the line is typed on. */
function* runThere(
  running: Running,
  { machine, cwd }: MachineLogin,
  argv: readonly string[],
  input: string | undefined,
  keeps: boolean,
): Step<Done> {
  const { variables } = running.shell.environment;
  return yield* runScript(
    running,
    runMachineProgram({ machine, cwd, argv, stdin: input ?? null, variables }),
    keeps,
  );
}

/** A filter that is to read files of the machine: they are read first. `sed -i` writes them back. */
function* filterThere(
  running: Running,
  machine: MachineLogin,
  [name = '', ...args]: readonly string[],
  files: readonly string[],
): Step<Done> {
  const isEdit = name === 'sed' && args.some((word) => /^-[a-zA-Z]*i|^--in-place/.test(word));
  const rest = args.slice(0, args.length - files.length);
  const own = isEdit
    ? rest.flatMap((word) =>
        /^(?:-i|--in-place).*$/.test(word) ? [] : [word.replace(/^(-[a-zA-Z]*)i$/, '$1')],
      )
    : rest;
  let out = '';
  for (const file of files) {
    const read = yield* runThere(running, machine, ['cat', file], undefined, true);
    if (read.code !== 0) return said('', 2);
    const filtered = runProgram(name, own, read.out ?? '');
    if (filtered.error !== undefined) yield* print(filtered.error, 'stderr');
    if (filtered.code !== 0) return said(out + filtered.out, filtered.code);
    if (!isEdit) out += filtered.out;
    else yield* runThere(running, machine, ['tee', file], filtered.out, true);
  }
  return said(out);
}

/** A word typed on a machine; undefined when the terminal's own shell knows what to do with it. */
function* runOnMachine(
  running: Running,
  machine: MachineLogin,
  words: readonly string[],
  input: string | undefined,
  keeps: boolean,
): Step<Done | undefined> {
  const [name = '', ...args] = words;
  if (name === 'cd') {
    const done = yield* runThere(running, machine, ['cd', args[0] ?? HOME], undefined, true);
    if (done.code !== 0) return done;
    const inside = { ...machine, cwd: (done.out ?? HOME).trimEnd() };
    running.machine = inside;
    if (running.shell.inside !== null) yield { do: 'enter', inside };
    return silent;
  }
  if (Object.hasOwn(PROGRAMS, name)) {
    const files = input === undefined ? filesOf(name, args) : [];
    return files.length > 0 ? yield* filterThere(running, machine, words, files) : undefined;
  }
  if (name !== 'cat' && Object.hasOwn(BUILT_INS, name)) return undefined;
  if (name === 'cat' && args.length === 0) return undefined;
  return yield* runThere(running, machine, words, input, keeps);
}

/** `ssh MACHINE` opens a shell there; with words behind it they are a line for that shell. */
function* ssh(
  running: Running,
  args: readonly string[],
  input: string | undefined,
  keeps: boolean,
): Step<Done> {
  const words = readSsh(args);
  if (words === null) {
    yield* print('usage: ssh [-t] [user@]machine [command]', 'stderr');
    return said('', 255);
  }
  const name = running.machineAt?.(words.host);
  if (name === undefined) {
    yield* print(`ssh: Could not resolve hostname ${words.host}: Name or service not known`, 'stderr');
    return said('', 255);
  }
  const machine: MachineLogin = { machine: name, cwd: HOME };
  if (words.command.length > 0) {
    const there: Running = { ...running, status: 0, machine };
    const done = yield* runLine(there, words.command.join(' '), keeps, input);
    return keeps ? done : { ...done, out: null };
  }
  const login = yield* runThere(running, machine, ['true'], undefined, keeps);
  if (login.code === 0) yield { do: 'enter', inside: machine };
  return login;
}

const SUDO = /^-(?:[EHiks]+|-\w+)$/;

/** Whoever logs in is root already. */
function withoutSudo([name = '', ...args]: readonly string[]): readonly string[] {
  if (name !== 'sudo') return [name, ...args];
  const first = args.findIndex((word) => !SUDO.test(word));
  return first < 0 ? ['true'] : args.slice(first);
}

function* runWords(
  running: Running,
  typed: readonly string[],
  input: string | undefined,
  keeps: boolean,
): Step<Done> {
  const { machine } = running;
  const words = machine === undefined ? withAlias(running, typed) : withoutSudo(withAlias(running, typed));
  const [name = '', ...args] = words;
  if (name === 'ssh') return yield* ssh(running, args, input, keeps);
  if (machine !== undefined && name !== 'kubectl' && name !== 'k') {
    const done = yield* runOnMachine(running, machine, words, input, keeps);
    if (done !== undefined) return done;
  }
  return yield* runHere(running, words, input, keeps);
}

/** A word that the terminal's own shell knows: kubectl, what belongs to the shell, and filters. */
function* runHere(
  running: Running,
  [name = '', ...args]: readonly string[],
  input: string | undefined,
  keeps: boolean,
): Step<Done> {
  if (name === 'kubectl' || name === 'k') {
    const { shell } = running;
    const files = input === undefined ? shell.files : { ...shell.files, '-': input };
    return yield* runScript(running, kubectlScript({ ...shell, files, words: args }), keeps);
  }
  const builtIn = Object.hasOwn(BUILT_INS, name) ? BUILT_INS[name] : undefined;
  if (builtIn) {
    const done = builtIn(running, args, input);
    return 'code' in done ? done : yield* done;
  }
  if (!Object.hasOwn(PROGRAMS, name)) {
    yield* print(
      `${name}: command not found (kubectl is simulated, and: ${SHELL_PROGRAMS.join(', ')})`,
      'stderr',
    );
    return said('', 127);
  }
  if (input === undefined) {
    yield* print(
      `kube-orrery: ${name} reads what a command in front of it prints: COMMAND | ${name}`,
      'stderr',
    );
    return said('', 2);
  }
  const { out, error, code } = runProgram(name, args, input);
  if (error !== undefined) yield* print(error, 'stderr');
  return said(out, code);
}

function* runCommand(
  running: Running,
  command: SimpleCommand,
  before: string | undefined,
  keeps: boolean,
): Step<Done> {
  const words = yield* expand(running, command.words);
  const first = words.findIndex((word) => !ASSIGNMENT.test(word));
  if (words.length === 0) return silent;
  yield* assign(running, first < 0 ? words : words.slice(0, first));
  if (first < 0) return silent;
  return yield* runWords(running, words.slice(first), command.input ?? before, keeps);
}

function* runPipeline(running: Running, { commands }: Pipeline, keeps: boolean, piped?: string): Step<Done> {
  let done: Done = silent;
  let input = piped;
  for (const [i, command] of commands.entries()) {
    const isLast = i === commands.length - 1;
    done = yield* runCommand(running, command, input, keeps || !isLast);
    input = done.out ?? '';
    if (isLast && !keeps && done.out !== null) yield* print(done.out);
  }
  return done;
}

/** Runs a line; with `keeps` its output is given back instead of printed. `input` is for its first command. */
function* runLine(running: Running, text: string, keeps: boolean, input?: string): Step<Done> {
  const pipelines = parseLine(text);
  if (typeof pipelines === 'string') {
    yield* print(pipelines, 'stderr');
    running.status = 2;
    return { code: 2, out: '' };
  }
  if (running.depth === LIMITS.terminalNesting)
    throw new LineLimitError(`the line exceeds ${describeLimit(LIMITS.terminalNesting, 'nested commands')}`);
  running.depth += 1;
  let out = '';
  for (const [i, pipeline] of pipelines.entries()) {
    if (pipeline.runs === 'after success' && running.status !== 0) continue;
    if (pipeline.runs === 'after failure' && running.status === 0) continue;
    const done = yield* runPipeline(running, pipeline, keeps, i === 0 ? input : undefined);
    running.status = done.code;
    out += done.out ?? '';
  }
  running.depth -= 1;
  return { code: running.status, out };
}

/** The script of a whole line, as it was typed. */
export function* lineScript(line: string, shell: Shell, machineAt: KubectlConfig['machineAt']): Script {
  const { inside } = shell;
  if (inside !== null && !isMachine(inside)) return yield* runContainerShellLine(line, inside);
  const left = inside === null ? undefined : yield* leaveMachine(line, inside);
  if (left !== undefined) return left;
  const running: Running = { shell, status: 0, depth: 0, machine: inside ?? undefined, machineAt };
  try {
    return (yield* runLine(running, line, false)).code;
  } catch (error) {
    if (!(error instanceof LineLimitError)) throw error;
    yield* print(`kube-orrery: ${error.message}`, 'stderr');
    return 2;
  }
}
