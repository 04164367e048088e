/**
 * A tool reads all of its input at once, which would never work for `yes | head` or `kubectl get -w | grep web`.
 * When a filter's input is incomplete, the shell therefore runs the filter repeatedly on what has arrived.
 */
import { TOOLS } from '../tools/tools.ts';
import { checkLength } from './errors.ts';
import { baseNameOf } from './paths.ts';
import { once } from './replay.ts';
import type { Process, StreamFrame } from './state.ts';
import { consumeInput, type Input, moreInput, peekInput, print, printAll, readAll } from './streams.ts';
import { type InstantProgram, runTool, type ToolRun } from './tool-runner.ts';

interface Filter {
  /** It does not need whole lines. */
  readonly takesBytes?: boolean;
  /** Its output depends on earlier input, so it gets all input again and only its new output is printed. */
  readonly hasState?: boolean;
  /** Whether it needs no more input. `extended` runs it with one more line. */
  readonly isSatisfied?: (run: ToolRun, extended: () => ToolRun) => boolean;
}

const stdoutOf = ({ output }: ToolRun) =>
  output.map(({ stream, text }) => (stream === 'stdout' ? text : '')).join('');

function grepFilter(args: readonly string[]): Filter | undefined {
  const flags = args.filter((arg) => arg.startsWith('-')).join(' ');
  const has = (pattern: RegExp) => pattern.test(flags);
  if (has(/(^| )-\w*q|--quiet|--silent/)) return { isSatisfied: ({ exitCode }) => exitCode !== 1 };
  if (has(/(^| )-\w*[clLz]|--count|--files-with/)) return undefined;
  const limit = /(?:^| )(?:-[a-zA-Z]*m ?|--max-count[= ])(\d+)/.exec(args.join(' '))?.[1];
  if (limit !== undefined && !has(/(^| )-\w*[ABCo]|context/))
    return { hasState: true, isSatisfied: (run) => stdoutOf(run).split('\n').length > Number(limit) };
  return { hasState: has(/(^| )-\w*[nbmABC\d]|context|number|count/) };
}

/** Undefined if the output for part of the input is not the start of the output for all of it. */
function filterOf([typed = '', ...args]: readonly string[]): Filter | undefined {
  const all = args.join(' ');
  switch (baseNameOf(typed).replace(/^[ef]grep$/, 'grep')) {
    case 'cat':
      return all === '' || all === '-' ? { takesBytes: true } : undefined;
    case 'tr':
    case 'tee':
      return { takesBytes: true };
    case 'cut':
    case 'rev':
      return {};
    case 'grep':
      return grepFilter(args);
    case 'head':
      return /[nc=] ?-\d/.test(all)
        ? undefined
        : {
            takesBytes: true,
            hasState: true,
            isSatisfied: (run, extended) => stdoutOf(run) === stdoutOf(extended()),
          };
    case 'fold':
    case 'base64':
    case 'uniq':
    case 'nl':
    case 'sed':
    case 'awk':
      return otherFilter(baseNameOf(typed), all);
    default:
      return undefined;
  }
}

function otherFilter(name: string, all: string): Filter | undefined {
  if (name === 'sed' && /^(?:-[Erue] )*s([/|#,])(?:(?!\1).)*\1(?:(?!\1).)*\1g?$/.test(all)) return {};
  const needsEnd = {
    fold: /-\w*s/,
    base64: /^/,
    uniq: /-/,
    sed: /\$ *[!{a-z=]|\b[Nnw]\b(?<!-n)|-\w*[fiz]/,
    awk: /END|getline|system|[>|] *["$a-z]|RS|-f/,
  }[name];
  return needsEnd?.test(all) ? undefined : { hasState: true, takesBytes: name === 'fold' };
}

class StartsStreaming extends Error {}

/** Runs a tool on the process's standard input, and prints its output. */
export function startTool(process: Process, tool: InstantProgram, argv: readonly string[]): void {
  const mayStream = tool === TOOLS[baseNameOf(argv[0] ?? '')];
  const readStdin = () =>
    once(process, () => {
      const isWaiting = process.descriptors.get(0)?.kind === 'device' || !peekInput(process).isComplete;
      if (isWaiting && mayStream && filterOf(argv)) throw new StartsStreaming();
      return readAll(process);
    });
  try {
    const { output, exitCode, durationInUs } = runTool(process, tool, argv, readStdin);
    printAll(process, output);
    process.status = exitCode;
    if (durationInUs > 0)
      process.frames.push({
        kind: 'sleep',
        untilUs: process.machine.host.nowUs + durationInUs,
        status: exitCode,
      });
  } catch (error) {
    if (!(error instanceof StartsStreaming)) throw error;
    process.frames.push({ kind: 'stream', argv, seen: '', written: 0, status: undefined });
  }
}

function runOn(process: Process, argv: readonly string[], input: string): ToolRun {
  const unread = [input];
  return runTool(process, TOOLS[baseNameOf(argv[0] ?? '')] as InstantProgram, argv, () => unread.pop() ?? '');
}

/** A block of an endless producer counts as this many commands, which keeps a busy pipeline cheap to simulate. */
const COMMANDS_PER_BLOCK = 50;

function yieldToReader(process: Process): void {
  process.machine.commands += COMMANDS_PER_BLOCK;
  process.yields = true;
}

/** Consumes the input that the filter can work on now, or waits for some. */
function takeInput(process: Process, { takesBytes }: Filter): Input {
  const { text, isComplete } = peekInput(process);
  const isDevice = process.descriptors.get(0)?.kind === 'device';
  const part = isComplete || isDevice || takesBytes ? text : text.slice(0, text.lastIndexOf('\n') + 1);
  if (part === '' && !isComplete) throw moreInput(process, text.length);
  consumeInput(process, part.length);
  if (isDevice) yieldToReader(process);
  return { text: part, isComplete };
}

export function continueStream(process: Process, frame: StreamFrame): void {
  const filter = filterOf(frame.argv) ?? {};
  const { text: part, isComplete } = takeInput(process, filter);
  const input = frame.seen + part;
  checkLength(input.length);
  const run = runOn(process, frame.argv, input);
  const stdout = stdoutOf(run);
  const errors = run.output.filter(({ stream }) => stream === 'stderr');
  print(process, stdout.slice(frame.written));
  printAll(process, errors);
  process.status = errors.length > 0 ? run.exitCode : Math.min(run.exitCode, frame.status ?? run.exitCode);
  if (
    isComplete ||
    errors.length > 0 ||
    filter.isSatisfied?.(run, () => runOn(process, frame.argv, `${input}x\n`))
  )
    return;
  const [name = '', ...args] = frame.argv;
  process.frames.push({
    kind: 'stream',
    argv: baseNameOf(name) === 'tee' && frame.status === undefined ? [name, '-a', ...args] : frame.argv,
    seen: filter.hasState ? input : '',
    written: filter.hasState ? stdout.length : 0,
    status: process.status,
  });
}

/** `yes` */
export function continueRepeating(process: Process, text: string): void {
  yieldToReader(process);
  print(process, text.repeat(Math.ceil(1024 / text.length)));
  process.frames.push({ kind: 'repeat', text });
}
