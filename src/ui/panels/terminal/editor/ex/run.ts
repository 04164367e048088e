/**
 * Runs a line of ex commands on a working copy of the text. The Vim keymap has ex commands too, but they differ from
 * Vim's without a warning: its `:m` only moves the cursor, and its `:s` cuts a pattern at the first slash.
 */
import type { Call } from './command.ts';
import { Unsupported, VimError } from './errors.ts';
import { fileCommand, keymapCommand } from './file-commands.ts';
import { copy, join, move, put, sort, yank } from './line-commands.ts';
import { normal } from './normal.ts';
import { setOptions } from './options.ts';
import { compilePattern, matchIn, readPattern } from './pattern.ts';
import { invalidRange, readRange, type TypedRange } from './range.ts';
import { Scanner } from './scanner.ts';
import { type ExState, moveCursor, type Range } from './state.ts';
import { Question, repeatSubstitute, substitute } from './substitute.ts';
import { retab, shift } from './whitespace.ts';

interface Command {
  /** As in Vim's help: the part in brackets is optional. */
  readonly name: string;
  readonly run: (call: Call) => void;
  readonly takesBang?: boolean;
  /** Without a range, it works on the whole file and not on the current line. */
  readonly isForFile?: boolean;
  /** It leaves the text alone, so it may follow a `:w` on the same line. */
  readonly keepsText?: boolean;
}

const FOR_FILE = { takesBang: true, isForFile: true };
const file = (name: string, run: Command['run']): Command => ({ name, run, ...FOR_FILE, keepsText: true });
const fullName = (name: string): string => name.replace(/[[\]]/g, '');
const KEYMAP_COMMANDS =
  `u[ndo] red[o] noh[lsearch] reg[isters] marks delm[arks] start[insert] map im[ap] nm[ap] vm[ap]
  om[ap] no[remap] nn[oremap] vn[oremap] ino[remap] ono[remap] unm[ap] mapc[lear]`.split(/\s+/);

const COMMANDS: readonly Command[] = [
  { name: 's[ubstitute]', run: substitute },
  { name: '&', run: repeatSubstitute },
  { name: 'g[lobal]', run: (call) => global(call, call.isForced), ...FOR_FILE },
  { name: 'v[global]', run: (call) => global(call, true), isForFile: true },
  { name: 'd[elete]', run: (call) => yank(call, 'delete') },
  { name: 'y[ank]', run: (call) => yank(call, 'yank') },
  { name: 'pu[t]', run: put, takesBang: true },
  { name: 'm[ove]', run: move },
  { name: 'co[py]', run: copy },
  { name: 't', run: copy },
  { name: 'j[oin]', run: join, takesBang: true },
  { name: '>', run: (call) => shift(call, '>') },
  { name: '<', run: (call) => shift(call, '<') },
  { name: 'norm[al]', run: normal, takesBang: true },
  { name: 'sor[t]', run: sort, ...FOR_FILE },
  { name: 'ret[ab]', run: retab, ...FOR_FILE },
  ...['se[t]', 'setl[ocal]'].map((name) => file(name, ({ state, input }) => setOptions(state, input))),
  file('w[rite]', (call) => fileCommand(call, 'write', true)),
  file('wa[ll]', (call) => fileCommand(call, 'write')),
  file('wq', (call) => fileCommand(call, 'wq', true)),
  ...['x[it]', 'wqa[ll]', 'xa[ll]'].map((name) =>
    file(name, (call) => fileCommand(call, 'xit', name === 'x[it]')),
  ),
  ...['q[uit]', 'qa[ll]'].map((name) => file(name, (call) => fileCommand(call, 'quit'))),
  file('e[dit]', (call) => fileCommand(call, 'edit')),
  ...KEYMAP_COMMANDS.map((name) => file(name, (call) => keymapCommand(call, fullName(name)))),
];

function global({ state, input, range }: Call, isInverted: boolean): void {
  const delimiter = input.token(/^[!-/:-@[\]-`{-~]/);
  if (delimiter === '' || state.pending) throw new Unsupported(`:g${delimiter}${input.rest}`);
  const pattern = compilePattern(readPattern(state, input, delimiter), state.options.ignorecase);
  const commands = input.token(/^.*/);
  if (commands === '') throw new Unsupported(':print');
  const isWanted = (line: number) =>
    line >= range.first && line <= range.last && (matchIn(state, pattern, line) === undefined) === isInverted;
  const pending = new Set(state.lines.filter((_, at) => isWanted(at + 1)));
  if (pending.size === 0)
    state.message = `${isInverted ? 'Pattern found in every line' : 'Pattern not found'}: ${pattern.text}`;
  if (state.lastSubstitute) state.lastSubstitute = { ...state.lastSubstitute, pattern: pattern.text };
  state.pending = pending;
  for (const line of pending) {
    moveCursor(state, state.lines.indexOf(line) + 1, 0);
    runCommands(state, commands);
  }
  state.pending = undefined;
}

function checkedRange(state: ExState, typed: TypedRange | undefined, command: Command): Range {
  const count = state.lines.length;
  if (typed === undefined)
    return command.isForFile ? { first: 1, last: count } : { first: state.line, last: state.line };
  // Vim offers to swap the two, except in `:global`.
  if (typed.first > typed.last)
    throw state.pending ? invalidRange() : new VimError('E493: Backwards range given');
  if (typed.first < 0 || typed.last > count) throw invalidRange();
  return { first: Math.max(1, typed.first), last: Math.max(1, typed.last) };
}

function goToLine(state: ExState, input: Scanner, range: TypedRange | undefined): void {
  if (input.rest !== '') throw new Unsupported(`:${input.rest}`);
  if (range !== undefined && range.last < 0) throw invalidRange();
  if (range !== undefined) moveCursor(state, range.last);
}

function runCommand(state: ExState, input: Scanner): void {
  input.take(/^[\s:]+/);
  const typedRange = readRange(state, input);
  const word = input.token(/^(?:[a-zA-Z]+|[&<>])/);
  if (word === '') return goToLine(state, input, typedRange);
  const command = COMMANDS.find(
    ({ name }) => word.startsWith(name.split('[')[0] ?? '') && fullName(name).startsWith(word),
  );
  const isAfterFileCommand =
    state.effects.at(-1) !== undefined && !('register' in (state.effects.at(-1) ?? {}));
  if (command === undefined || (isAfterFileCommand && !command.keepsText))
    throw new Unsupported(`:${word}${input.rest}`);
  const isForced = command.takesBang === true && input.take('!') !== '';
  command.run({ state, input, range: checkedRange(state, typedRange, command), typedRange, isForced });
  input.endCommand();
}

function runCommands(state: ExState, line: string): void {
  const input = new Scanner(line);
  do runCommand(state, input);
  while (input.take('|'));
}

export type Outcome =
  | { readonly kind: 'done' }
  /** After `unsupported`, the working copy must be discarded. After `question`, run the line again with one more answer. */
  | { readonly kind: 'error' | 'unsupported' | 'question'; readonly text: string };

export function runEx(state: ExState, line: string): Outcome {
  try {
    runCommands(state, line);
    return { kind: 'done' };
  } catch (error) {
    if (error instanceof VimError) return { kind: 'error', text: error.message };
    if (error instanceof Unsupported) return { kind: 'unsupported', text: error.message };
    if (error instanceof Question) return { kind: 'question', text: error.message };
    throw error;
  }
}
