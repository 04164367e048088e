/** Runs the user's JavaScript. A call is a pure function of its arguments. This is the package's only entry. */
import type { QuickJSHandle } from 'quickjs-emscripten-core';
import {
  type CodeError,
  type CodeLog,
  MEMORY_LIMIT_IN_MIB,
  STEP_LIMIT,
} from '../../protocol/addons/extensions.ts';
import { createMachine, type Machine } from './machine.ts';
import { SOURCE_NAME } from './prelude.ts';
import { looksLikeTypeScript } from './typescript.ts';

export interface SandboxCall {
  /** The user's code: one ECMAScript module. */
  readonly source: string;
  /**
   * Our code that calls it: the text of a function `(exports, input, sandbox) => result`, which may be async.
   * `sandbox.line()` is the user's line that is running, and `sandbox.finish(result)` ends the call at once.
   */
  readonly driver: string;
  /** JSON data. */
  readonly input: unknown;
  /** What `Date.now()` returns. */
  readonly nowInMs: number;
  /** Seeds `Math.random()`. */
  readonly seed: number;
}

/** The user's code can change what a driver returns, so `value` must be validated like any other input. */
export type SandboxResult = {
  readonly logs: readonly CodeLog[];
  /** Zero for ordinary code. The caller must wait this long, so that slow code cannot make the simulation fall behind. */
  readonly delayInUs: number;
} & ({ readonly value: unknown; readonly error?: undefined } | { readonly error: CodeError });

/** Parsing and copying a large input must not use up the steps of the user's code. */
const STEPS_PER_INPUT_CHARACTER = 20;
/** Left for QuickJS to reach its next check, and then for describing the error. */
const RESERVE_STEPS = 1_000_000;
const FREE_STEPS = 1_000_000;
const STEPS_PER_US = 10;
const LOGS_MAX = 100;
const TEXT_LENGTH_MAX = 1_000;
const RESULT_LENGTH_MAX = 2 ** 20;

const LIMIT_MESSAGES = {
  steps: `the call was stopped after ${STEP_LIMIT / 1e6} million steps; look for an endless loop`,
  memory: `the call ran out of memory (${MEMORY_LIMIT_IN_MIB} MiB)`,
  stack: 'the call stack overflowed; look for endless recursion',
} as const;

interface Progress {
  readonly nowInMs: number;
  readonly logs: CodeLog[];
  result?: string;
  limit?: 'steps' | 'memory';
}

let machine: Machine | undefined;
let progress: Progress = { nowInMs: 0, logs: [] };

const shorten = (text: string): string =>
  text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;

type Position = Pick<CodeError, 'line' | 'column'>;

/** The innermost frame in the user's file. */
function positionIn(stack: string): Position {
  const [, line = 0, column = 0] =
    /^(\d{1,6}):(\d{1,6})/.exec(stack.split(`${SOURCE_NAME}:`, 2)[1] ?? '') ?? [];
  return { line: Number(line), column: Number(column) };
}

function freshMachine(nowInMs: number): Machine {
  progress = { nowInMs: 0, logs: [] };
  machine ??= createMachine({
    nowInMs: () => progress.nowInMs,
    onOutOfMemory() {
      progress.limit ??= 'memory';
    },
    log(text, stack) {
      if (progress.logs.length < LOGS_MAX)
        progress.logs.push({ line: positionIn(stack).line, text: shorten(text) });
    },
    finish(json) {
      progress.result ??= json;
    },
    shouldInterrupt() {
      if ((machine as Machine).steps.value < RESERVE_STEPS) progress.limit ??= 'steps';
      return progress.limit !== undefined || progress.result !== undefined;
    },
  });
  machine.reset();
  progress = { nowInMs, logs: [] };
  return machine;
}

/** Returns what was thrown, or 'pending' if the code waits for something that cannot happen. */
function execute({ context, prelude }: Machine, call: SandboxCall, input: string): QuickJSHandle | 'pending' {
  const settle = (handle: QuickJSHandle) => {
    const jobs = context.runtime.executePendingJobs();
    if (jobs.error !== undefined) return { type: 'rejected', error: jobs.error } as const;
    return context.getPromiseState(handle);
  };
  context.callFunction(prelude.begin, context.undefined, context.newNumber(call.seed | 0));
  const driver = context.evalCode(call.driver, 'driver', { type: 'global' });
  if (driver.error !== undefined) return driver.error;
  const evaluated = context.evalCode(call.source, SOURCE_NAME, { type: 'module' });
  if (evaluated.error !== undefined) return evaluated.error;
  const exports = settle(evaluated.value);
  if (exports.type !== 'fulfilled') return exports.type === 'rejected' ? exports.error : 'pending';
  const values = [driver.value, exports.value, context.newString(input)];
  const running = context.callFunction(prelude.run, context.undefined, values);
  if (running.error !== undefined) return running.error;
  const ended = settle(running.value);
  return ended.type === 'rejected' ? ended.error : 'pending';
}

/** Empty if the runtime is too damaged to tell, or if the user's own `toString` does not return. */
function ask(
  { context, prelude, steps }: Machine,
  name: 'messageOf' | 'stackOf',
  thrown: QuickJSHandle | undefined,
): string {
  steps.value = 2 * RESERVE_STEPS;
  progress = { ...progress, limit: undefined };
  try {
    return context.getString(
      context.callFunction(prelude[name], context.undefined, thrown ?? context.undefined).unwrap(),
    );
  } catch {
    return '';
  }
}

/** Stopped at the top of a loop, QuickJS names an earlier statement. Simple declarations have no position. */
function atLoop(source: string, position: Position): Position {
  const lines = source.split('\n');
  const isLoop = (index: number) => /\b(?:while|for)\s*\(|\bdo\s*\{/.test(lines[index] ?? '');
  if (position.line === 0 || isLoop(position.line - 1)) return position;
  const next = lines.findIndex(
    (text, i) => i >= position.line && !/^[\s;)}\]]*(?:\/\/.*|(?:let|const|var) [^(]*)?$/.test(text),
  );
  return isLoop(next) ? { line: next + 1, column: (lines[next] ?? '').search(/\S/) + 1 } : position;
}

function describeFailure(current: Machine, source: string, thrown: QuickJSHandle | 'trapped'): CodeError {
  const limit = progress.limit ?? (current.steps.value < RESERVE_STEPS ? 'steps' : undefined);
  // After a trap, the frames that were running are still on QuickJS's stack.
  const position = positionIn(ask(current, 'stackOf', thrown === 'trapped' ? undefined : thrown));
  if (limit !== undefined)
    return {
      kind: limit,
      message: LIMIT_MESSAGES[limit],
      ...(limit === 'steps' ? atLoop(source, position) : position),
    };
  const message = thrown === 'trapped' ? '' : ask(current, 'messageOf', thrown);
  if (thrown === 'trapped' || /^\w+Error: .*stack overflow$/.test(message))
    return { kind: 'stack', message: LIMIT_MESSAGES.stack, ...position };
  if (/^InternalError: (?:out of memory|string too long)$/.test(message))
    return { kind: 'memory', message: LIMIT_MESSAGES.memory, ...position };
  return { kind: 'exception', message: shorten(withAdvice(message, source, position)), ...position };
}

function withAdvice(message: string, source: string, { line }: Position): string {
  if (message.startsWith('SyntaxError') && looksLikeTypeScript(source.split('\n')[line - 1] ?? ''))
    return `${message}; this looks like TypeScript. Only JavaScript runs here, so remove the types`;
  if (message.startsWith('ReferenceError: could not load module'))
    return 'import is not available; put all code in one file';
  const isMissing =
    /^ReferenceError: '(?:fetch|set(?:Timeout|Interval)|require|process|window|document)' is not/;
  return isMissing.test(message)
    ? `${message}; the code has no network, timers or page`
    : message || 'Uncaught exception';
}

const problem = (message: string): CodeError => ({ kind: 'exception', message, line: 0, column: 0 });

function parseResult(json: string): { readonly value: unknown } | { readonly error: CodeError } {
  if (json.length > RESULT_LENGTH_MAX) return { error: problem('the result is larger than 1 MiB') };
  return { value: JSON.parse(json) };
}

export function runInSandbox(call: SandboxCall): SandboxResult {
  const input = JSON.stringify(call.input) ?? 'null';
  const current = freshMachine(call.nowInMs);
  const allowance = Math.min(2 ** 30, STEPS_PER_INPUT_CHARACTER * input.length);
  current.steps.value = STEP_LIMIT + RESERVE_STEPS + allowance;
  let outcome: QuickJSHandle | 'pending' | 'trapped';
  try {
    outcome = execute(current, call, input);
  } catch {
    outcome = 'trapped';
  }
  const usedSteps = Math.min(STEP_LIMIT, STEP_LIMIT + RESERVE_STEPS - current.steps.value);
  const delayInUs = Math.floor(Math.max(0, usedSteps - FREE_STEPS) / STEPS_PER_US);
  const { result, limit } = progress;
  const common = { logs: [...progress.logs], delayInUs };
  if (result !== undefined && limit === undefined) return { ...common, ...parseResult(result) };
  if (outcome !== 'pending') return { ...common, error: describeFailure(current, call.source, outcome) };
  const error =
    limit === undefined
      ? problem('the code awaits a promise that never settles')
      : { ...problem(LIMIT_MESSAGES[limit]), kind: limit };
  return { ...common, error };
}
