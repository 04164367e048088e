/**
 * `:normal`, with the keys that edit one line. The Vim keymap's own version differs from Vim: it goes on after a
 * motion has failed, and reads `<Esc>` as a key.
 */
import type { Call } from './command.ts';
import { Unsupported, VimError } from './errors.ts';
import { yankLines } from './line-commands.ts';
import {
  type ExState,
  indentOf,
  insertLines,
  moveCursor,
  setText,
  storeInRegister,
  textAt,
} from './state.ts';
import { shiftLines } from './whitespace.ts';

const MOTION = String.raw`[0^$hlwW ]|[ft].`;
/** A count, and a command with its argument. A command that starts Insert mode takes all remaining keys. */
const COMMAND = new RegExp(
  String.raw`^([1-9]\d{0,2})?([iaIAoOCS].*|c(?:c|${MOTION}).*|d(?:d|${MOTION})|yy|>>|<<|r.|[xDjkpP]|${MOTION})`,
);

interface Cursor {
  readonly text: string;
  readonly column: number;
}

const WORD = /^(?:[\w\u00c0-\u1fff]+|[^\w\s\u00c0-\u1fff]+)?/;

/** The column that a motion reaches, which may be the end of the line. Undefined if the motion fails. */
function target(
  { text, column }: Cursor,
  motion: string,
  count: number,
  isChange = false,
): number | undefined {
  const [key, char = ''] = motion;
  if (key === '0') return 0;
  if (key === '^') return Math.min(indentOf(text).length, Math.max(0, text.length - 1));
  if (key === '$') return text.length;
  if (key === 'h') return Math.max(0, column - count);
  if (key === 'l' || key === ' ') return Math.min(text.length, column + count);
  let at = column;
  for (let step = 1; step <= count; step += 1) {
    if (char !== '') at = text.indexOf(char, at + 1);
    else at = afterWord(text, at, key === 'w' ? WORD : /^\S*/, isChange && step === count);
    if (at < 0) return undefined;
  }
  return key === 't' ? at - 1 : at;
}

/** `cw` stops at the end of the word, and `w` goes on to the next one. */
function afterWord(text: string, at: number, word: RegExp, stopsAtEnd: boolean): number {
  const end = at + (word.exec(text.slice(at))?.[0].length ?? 0);
  return stopsAtEnd && end > at ? end : end + indentOf(text.slice(end)).length;
}

function splice(state: ExState, from: number, to: number, inserted: string): void {
  const text = textAt(state, state.line);
  setText(state, state.line, text.slice(0, from) + inserted + text.slice(to));
  state.column = from + Math.max(0, inserted.length - 1);
}

function moveWithin(state: ExState, cursor: Cursor, motion: string, count: number): boolean {
  const to = target(cursor, motion, count);
  if (to === undefined) return false;
  // In Vim, these go on to the next line.
  if (/^[wW ]/.test(motion) && to >= cursor.text.length) throw new Unsupported(`:normal ${motion}`);
  state.column = Math.max(0, Math.min(to, cursor.text.length - 1));
  return !/^[hl]/.test(motion) || state.column !== cursor.column;
}

/** `d` or `c` with a motion. */
function operate(state: ExState, cursor: Cursor, keys: string, count: number): boolean {
  const [, motion = '', typed = ''] = /^.([ft]?.)(.*)/.exec(keys) ?? [];
  const end = target(cursor, motion, count, keys.startsWith('c'));
  if (end === undefined) return false;
  if (/^[wW]/.test(motion) && (cursor.text === '' || (count > 1 && end === cursor.text.length)))
    throw new Unsupported(`:normal ${keys}`);
  const from = Math.min(cursor.column, end);
  const to = Math.max(cursor.column, end) + Number(/^[ft]/.test(motion));
  if (to > from) storeInRegister(state, 'delete', '', cursor.text.slice(from, to));
  splice(state, from, to, typed);
  return true;
}

function insert(state: ExState, { text, column }: Cursor, keys: string, count: number): void {
  const typed = keys.slice(1).repeat(count);
  const after = Math.min(column + 1, text.length);
  const at = { i: column, a: after, I: indentOf(text).length }[keys.charAt(0)] ?? text.length;
  splice(state, at, at, typed);
}

/** `o`, `O` and `cc`. */
function writeLine(state: ExState, { text }: Cursor, keys: string): void {
  const typed = keys.replace(/^(?:cc|.)/, '');
  if (state.options.autoindent) throw new Unsupported(`:set autoindent | normal ${keys}`);
  if (keys.startsWith('c')) {
    storeInRegister(state, 'delete', '', `${text}\n`);
    return splice(state, 0, text.length, typed);
  }
  const after = keys.startsWith('o') ? state.line : state.line - 1;
  insertLines(state, after, [typed]);
  moveCursor(state, after + 1, typed.length);
}

function put(state: ExState, { text, column }: Cursor, isAfter: boolean): void {
  const content = state.registers.get('"') ?? '';
  if (content.endsWith('\n')) {
    const after = isAfter ? state.line : state.line - 1;
    insertLines(state, after, content.slice(0, -1).split('\n'));
    return moveCursor(state, after + 1);
  }
  if (content === '' || content.includes('\n')) throw new Unsupported(':normal p');
  const at = Math.min(column + Number(isAfter), text.length);
  splice(state, at, at, content);
}

/** `dd`, `yy`, `>>` and `<<`. */
function onLines(state: ExState, keys: string, count: number): boolean {
  if (count > 1 && state.line === state.lines.length) return false;
  const range = { first: state.line, last: Math.min(state.line + count - 1, state.lines.length) };
  if (keys === 'dd' || keys === 'yy') yankLines(state, keys === 'dd' ? 'delete' : 'yank', '', range);
  else {
    shiftLines(state, range, keys === '>>' ? 1 : -1);
    moveCursor(state, range.first);
  }
  return true;
}

function replace(state: ExState, { text, column }: Cursor, keys: string, count: number): boolean {
  if (column + count > text.length) return false;
  splice(state, column, column + count, keys.slice(1).repeat(count));
  return true;
}

function moveVertically(state: ExState, lines: number): boolean {
  const before = state.line;
  moveCursor(state, before + lines, 0);
  return state.line !== before;
}

/** Returns false if the command fails, which ends the whole sequence of keys. */
function runCommand(state: ExState, keys: string, count: number): boolean {
  const text = textAt(state, state.line);
  const cursor = {
    text,
    column: Math.max(0, Math.min(state.column ?? indentOf(text).length, text.length - 1)),
  };
  // Vim's columns and word classes for such characters are not modelled.
  if (/[\ud800-\udfff]/.test(text) || (/^[cd]?w/.test(keys) && /[\u2000-\uffff]/.test(text)))
    throw new Unsupported(`:normal ${keys}`);
  if (/^[iaIA]/.test(keys)) insert(state, cursor, keys, count);
  else if (/^(?:[oO]|cc)/.test(keys)) writeLine(state, cursor, keys);
  else if (/^[pP]/.test(keys)) put(state, cursor, keys === 'p');
  else if (/^(?:dd|yy|>>|<<)/.test(keys)) return onLines(state, keys, count);
  else if (/^[jk]/.test(keys)) return moveVertically(state, keys === 'j' ? count : -count);
  else if (keys.startsWith('r')) return replace(state, cursor, keys, count);
  else return (/^[cd]/.test(keys) ? operate : moveWithin)(state, cursor, keys, count);
  return true;
}

const SHORTHANDS: Readonly<Record<string, string>> = { x: 'dl', D: 'd$', C: 'c$', S: 'cc' };

function parse(typed: string): readonly (readonly [keys: string, count: number])[] {
  const commands: [string, number][] = [];
  for (let rest = typed; rest !== '';) {
    const [all = '', count, found = ''] = COMMAND.exec(rest) ?? [];
    const keys = found.replace(/^[xDCS]/, (key) => SHORTHANDS[key] ?? key);
    rest = rest.slice(all.length);
    // The column that `j` and `k` keep is not modelled, so the next command must not depend on it.
    const needsColumn = /^[jk]/.test(keys) && !/^(?:$|\d*(?:[jk0^$IAoOS]|dd|cc|>>|<<))/.test(rest);
    const spansLines = count !== undefined && /^(?:[oOpP]|cc|[cd]?\$)/.test(keys);
    if (all === '' || needsColumn || spansLines || keys.includes('\t'))
      throw new Unsupported(`:normal ${all + rest}`);
    commands.push([keys, Number(count ?? 1)]);
  }
  return commands;
}

export function normal({ state, input, range, typedRange }: Call): void {
  const commands = parse(input.token(/^.*/));
  if (commands.length === 0) throw new VimError('E471: Argument required');
  for (let line = range.first; line <= range.last; line += 1) {
    if (typedRange !== undefined) moveCursor(state, line, 0);
    commands.every(([keys, count]) => runCommand(state, keys, count));
  }
}
