/** Starts each kind of command, and continues lists and loops. */
import { ArithmeticError } from '../expansion/arithmetic.ts';
import { compileGlob, matchesGlob } from '../expansion/patterns.ts';
import { expandArithmetic, expandPattern, expandText, expandWords } from '../expansion/words.ts';
import type { Command, CommandOf } from '../syntax/ast.ts';
import { testCondition } from './conditions.ts';
import { CommandError, countSteps } from './errors.ts';
import { fork, isInteractiveShell, setDescriptor } from './processes.ts';
import { redirect } from './redirections.ts';
import { startSimpleCommand } from './simple-command.ts';
import type { Frame, LoopFrame, Process } from './state.ts';
import { createPipe, printError } from './streams.ts';
import { setVariable, updateScope, withEntry } from './variables.ts';

export const commandFrame = (command: Command): Frame => ({ kind: 'command', command });

/** The frame of a list is gone while its last command runs, so that this command can replace the shell. */
export function continueList(process: Process, commands: readonly Command[], at: number): void {
  const command = commands[at];
  if (at + 1 < commands.length) process.frames.push({ kind: 'list', commands, at: at + 1 });
  if (command) process.frames.push(commandFrame(command));
  else process.status = 0;
}

export function continueAndOr(process: Process, command: CommandOf<'and-or'>, from: number): void {
  const { commands, operators } = command;
  let at = from;
  while (operators[at - 1] === (process.status === 0 ? '||' : '&&')) at += 1;
  const next = commands[at];
  if (at + 1 < commands.length) process.frames.push({ kind: 'and-or', command, at: at + 1 });
  if (next) process.frames.push(commandFrame(next));
}

function continueWhile(process: Process, frame: LoopFrame & { kind: 'while' }): void {
  const { command, isAfterCondition } = frame;
  if (!isAfterCondition)
    process.frames.push(
      { ...frame, isAfterCondition: true, status: process.status },
      commandFrame(command.condition),
    );
  else if ((process.status === 0) === command.isUntil) process.status = frame.status;
  else process.frames.push({ ...frame, isAfterCondition: false }, commandFrame(command.body));
}

export function continueLoop(process: Process, frame: LoopFrame): void {
  process.machine.commands += 1;
  countSteps(process.machine, 1);
  if (frame.kind === 'while') return continueWhile(process, frame);
  if (frame.kind === 'for') {
    const item = frame.items[frame.at];
    if (item === undefined) return;
    setVariable(process, frame.command.name, item);
    process.frames.push({ ...frame, at: frame.at + 1 }, commandFrame(frame.command.body));
    return;
  }
  const { start, step, condition, body } = frame.command;
  expandArithmetic(process, frame.isFirst ? start : step);
  const isEndless = condition.every((part) => part.kind === 'text' && part.text.trim() === '');
  if (isEndless || expandArithmetic(process, condition) !== 0n)
    process.frames.push({ ...frame, isFirst: false }, commandFrame(body));
  else if (frame.isFirst) process.status = 0;
}

function startFor(process: Process, command: CommandOf<'for'>): void {
  const items = expandWords(process, command.words);
  if (items.length === 0) process.status = 0;
  process.frames.push({ kind: 'for', command, items, at: 0 });
}

function startCase(process: Process, { word, clauses }: CommandOf<'case'>): void {
  const text = expandText(process, word);
  const first = clauses.findIndex(({ patterns }) =>
    patterns.some((pattern) =>
      matchesGlob(process.machine, compileGlob(expandPattern(process, pattern)), text),
    ),
  );
  const last = clauses.findIndex((clause, i) => i >= first && !clause.fallsThrough);
  const chosen = first < 0 ? [] : clauses.slice(first, last < 0 ? undefined : last + 1);
  continueList(
    process,
    chosen.map(({ body }) => body),
    0,
  );
}

function startPipeline(process: Process, commands: readonly Command[]): void {
  let pipe: number | undefined;
  const pids = commands.map((command, i) => {
    const child = fork(process, commandFrame(command));
    if (pipe !== undefined) setDescriptor(child, 0, { kind: 'reader', pipe });
    pipe = i < commands.length - 1 ? createPipe(process.machine) : undefined;
    if (pipe !== undefined) setDescriptor(child, 1, { kind: 'writer', pipe });
    return child.pid;
  });
  process.frames.push({ kind: 'check' }, { kind: 'children', pids });
}

function startJob(process: Process, { body, source }: CommandOf<'background'>): void {
  const running = process.machine.processes.filter(({ parent, isDone }) => parent === process.pid && !isDone);
  const number = 1 + Math.max(0, ...running.map(({ job }) => job?.number ?? 0));
  const child = fork(process, commandFrame(body));
  child.job = { number, source };
  child.isBackground = true;
  child.jobOrigin ||= process.machine.host.observer?.origin ?? 0;
  setDescriptor(child, 0, { kind: 'null' });
  updateScope(process, { lastJobPid: child.pid });
  if (isInteractiveShell(process) && process.scope.dialect === 'bash')
    printError(process, `[${number}] ${child.pid}\n`);
  process.status = 0;
}

/** An error in `(( … ))` or `[[ … ]]` fails only that command. */
function runTest(process: Process, test: () => boolean): void {
  process.machine.commands += 1;
  countSteps(process.machine, 1);
  process.frames.push({ kind: 'check' });
  try {
    process.status = test() ? 0 : 1;
  } catch (error) {
    throw error instanceof ArithmeticError ? new CommandError(error.message) : error;
  }
}

type Starters = {
  readonly [Kind in Command['kind']]: (process: Process, command: CommandOf<Kind>) => unknown;
};

const STARTERS: Starters = {
  simple: startSimpleCommand,
  list: (process, { commands }) => continueList(process, commands, 0),
  'and-or': (process, command) => continueAndOr(process, command, 0),
  pipeline: (process, { commands }) => startPipeline(process, commands),
  background: startJob,
  not: ({ frames }, { body }) => frames.push({ kind: 'not' }, commandFrame(body)),
  time: ({ frames, machine }, { body }) =>
    frames.push({ kind: 'time', startedUs: machine.host.nowUs }, commandFrame(body)),
  subshell: (process, { body }) => startPipeline(process, [body]),
  redirected: (process, { body, redirects }) => {
    redirect(process, redirects);
    process.frames.push(commandFrame(body));
  },
  if: ({ frames }, command) => frames.push({ kind: 'if', command }, commandFrame(command.condition)),
  while: ({ frames }, command) =>
    frames.push(
      { kind: 'while', command, isAfterCondition: true, status: 0 },
      commandFrame(command.condition),
    ),
  for: startFor,
  'arithmetic-for': ({ frames }, command) => frames.push({ kind: 'arithmetic-for', command, isFirst: true }),
  case: startCase,
  function: (process, { name, body }) => {
    countSteps(process.machine, 1 + (process.scope.functions.size >> 4));
    updateScope(process, { functions: withEntry(process.scope.functions, name, body) });
    process.status = 0;
  },
  arithmetic: (process, { expression }) =>
    runTest(process, () => expandArithmetic(process, expression) !== 0n),
  conditional: (process, { condition }) => runTest(process, () => testCondition(process, condition)),
};

export function startCommand(process: Process, command: Command): void {
  // What `eval` or `source` runs is not their own work.
  process.command = 0;
  (STARTERS[command.kind] as (process: Process, command: Command) => unknown)(process, command);
}
