/** Runs a tool as one step of a process. */
import { type ErrorCode, FileError, type FileSystem, OMITTED_FILE } from '../../os/files/file-system.ts';
import type { Output, ProgramContext } from '../host.ts';
import type { CommandResult, RunOptions } from '../tool.ts';
import { checkLength, countSteps } from './errors.ts';
import { observeResult } from './observed.ts';
import { baseNameOf } from './paths.ts';
import { capture, fork, isTested, setDescriptor } from './processes.ts';
import { nextRandom, type RandomSource } from './random.ts';
import { once } from './replay.ts';
import type { Process } from './state.ts';
import { isTerminal, printAll, readerOf } from './streams.ts';
import { exportedEnv, newScope } from './variables.ts';

export type InstantProgram = (context: ProgramContext) => number;

type Recorded = { readonly value: unknown } | { readonly code: ErrorCode; readonly message: string };

function record(operation: () => unknown): Recorded {
  try {
    return { value: operation() };
  } catch (error) {
    if (error instanceof FileError) return { code: error.code, message: error.message };
    throw error;
  }
}

/** The files of `<(…)` can only be read. */
function onInputFile(method: string | symbol, text: string): unknown {
  if (method === 'read') return text;
  if (method === 'can') return true;
  if (method !== 'stat' && method !== 'lstat') throw new FileError('EACCES');
  return { type: 'file', mode: 0o400, uid: 0, gid: 0, sizeInBytes: text.length, modifiedAtEpochSeconds: 0 };
}

/** A listing of /proc must not look complete, and `2>/dev/null` must not hide a gap. */
function noticeOmittedFile(
  { machine, descriptors }: Process,
  method: string | symbol,
  path: string,
  result: Recorded,
): void {
  if (!('value' in result)) {
    if (result.message === OMITTED_FILE && descriptors.get(2)?.kind !== 'host')
      machine.notices.add(`${path} is not simulated`);
  } else if (method === 'list' && machine.host.files.stat(path)?.isPartial)
    machine.notices.add(`a real ${path} has entries that are not simulated`);
}

const isMiss = (method: string | symbol, result: Recorded): boolean =>
  'value' in result
    ? result.value === undefined && (method === 'stat' || method === 'lstat')
    : result.code === 'ENOENT' && result.message !== OMITTED_FILE;

/**
 * A file system whose operations go through the journal, so a tool that is run again sees the same files. After each,
 * `onUse` gets the path if it does not exist.
 */
function journaledFiles(process: Process, onUse: (missing: string | undefined) => void): FileSystem {
  const { inputFiles } = process.scope;
  return new Proxy(process.machine.host.files, {
    get(files, method) {
      const member: unknown = Reflect.get(files, method);
      if (typeof member !== 'function') return member;
      return (...args: readonly string[]) => {
        const input = inputFiles?.get(args[method === 'can' ? 1 : 0] ?? '');
        if (input !== undefined) return onInputFile(method, input);
        const result = once(process, () => record(() => Reflect.apply(member, files, args)));
        noticeOmittedFile(process, method, args[0] ?? '', result);
        onUse(isMiss(method, result) ? args[0] : undefined);
        if ('value' in result) return result.value;
        throw Object.assign(new FileError(result.code), { message: result.message });
      };
    },
  });
}

function runForTool(
  process: Process,
  caller: string,
  argv: readonly string[],
  options: RunOptions,
): CommandResult {
  const { machine, scope } = process;
  countSteps(machine, 1);
  return capture(process, [1, 2], () => {
    const child = fork(process, { kind: 'run', argv, lookup: 'programs', caller });
    child.scope = newScope(machine.host.shDialect, options.env ?? exportedEnv(scope), scope.cwd, child.pid);
    setDescriptor(
      child,
      0,
      options.stdin === undefined ? { kind: 'null' } : readerOf(machine, options.stdin),
    );
    return child;
  });
}

export interface ToolRun {
  /** What the tool has printed and `flush` has not yet written. */
  readonly output: readonly Output[];
  readonly exitCode: number;
  readonly durationInUs: number;
}

/**
 * Output is collected, because a file is cheaper to write at once. It is written early only before the tool
 * runs another command. `readStdin` must go through the journal.
 */
export function runTool(
  process: Process,
  tool: InstantProgram,
  [typed = '', ...args]: readonly string[],
  readStdin: () => string,
): ToolRun {
  const { machine, scope } = process;
  const { host } = machine;
  const name = baseNameOf(typed);
  const output: Output[] = [];
  let [length, durationInUs] = [0, 0];
  let env: ReadonlyMap<string, string> | undefined;
  let random: RandomSource | undefined;
  let justMissed: string | undefined;
  /** The file that the tool had just missed when it complained. */
  let missing: string | undefined;
  const write = (stream: Output['stream'], text: string) => {
    if (stream === 'stderr') missing ??= justMissed;
    checkLength((length += text.length));
    const last = output.at(-1);
    if (last?.stream === stream) output[output.length - 1] = { stream, text: last.text + text };
    else if (text !== '') output.push({ stream, text });
  };
  const exitCode = tool({
    name,
    args,
    get env() {
      return (env ??= exportedEnv(scope));
    },
    cwd: scope.cwd,
    files: journaledFiles(process, (path) => {
      justMissed = path;
    }),
    onParsed: (flags) => host.observer?.parsed(process.command, flags, scope.cwd),
    onNotSimulated: () => observeResult(process, { kind: 'not-simulated' }),
    flavor: host.flavor,
    hostname: host.hostname,
    nowEpochSeconds: once(process, () => host.epochSeconds + host.nowUs / 1e6),
    isStdoutTerminal: isTerminal(process, 1),
    readStdin,
    out: (text) => write('stdout', text),
    err: (text) => write('stderr', text),
    random: () =>
      nextRandom((random ??= { randomState: once(process, () => nextRandom(machine)) })) / 2 ** 32,
    spend: (steps) => countSteps(machine, steps),
    run: (argv, options = {}) => {
      const earlier = output.splice(0);
      once(process, () => printAll(process, earlier));
      return runForTool(process, name, argv, options);
    },
    linger: (inUs) => {
      durationInUs += inUs;
    },
    notice: (text) => void machine.notices.add(text),
    get isTested() {
      return isTested(process);
    },
  });
  if (exitCode !== 0 && missing !== undefined)
    observeResult(process, { kind: 'missing-file', path: missing });
  return { output, exitCode, durationInUs };
}
