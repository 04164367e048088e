/** The working copy that ex commands change. Line numbers start at 1, as in Vim. */
import { Unsupported } from './errors.ts';
import type { Options } from './options.ts';

/** An object, so that marks and `:global` can follow a line when it moves. */
export interface Line {
  text: string;
}

export interface Range {
  readonly first: number;
  readonly last: number;
}

/** What a command asks of the editor, apart from changing the text. */
export type Effect =
  { readonly kind: 'yank' | 'delete'; readonly register: string; readonly text: string } | FileEffect;

export type FileEffect =
  | {
      readonly kind: 'write' | 'wq' | 'xit' | 'quit' | 'edit';
      readonly isForced: boolean;
      readonly path?: string;
    }
  /** A command that the Vim keymap runs itself. */
  | { readonly kind: 'keymap'; readonly command: string };

/** What one command line remembers for the next. */
export interface Memory {
  options: Options;
  lastPattern?: string | undefined;
  lastSubstitute?:
    | { readonly pattern: string; readonly replacement: string; readonly flags: string }
    | undefined;
}

export interface ExState extends Memory {
  readonly path: string;
  lines: Line[];
  /** The cursor. Without a column, it is on the first non-blank character. */
  line: number;
  column?: number | undefined;
  readonly marks: Map<string, Line>;
  /** Whole lines end with a newline. */
  readonly registers: Map<string, string>;
  /** The lines that a running `:global` has yet to visit. */
  pending?: Set<Line> | undefined;
  /** The unused answers to the questions of `:s///c`. */
  readonly answers: string[];
  readonly effects: Effect[];
  message: string;
}

/** A few `:g/^/t.` or `:g/^/%t$` would otherwise fill the tab's memory. */
const MAX_LINES = 100_000;

export const textAt = (state: ExState, line: number): string => state.lines[line - 1]?.text ?? '';

export const textsIn = (state: ExState, { first, last }: Range): string[] =>
  state.lines.slice(first - 1, last).map(({ text }) => text);

export const joinLines = ({ lines }: ExState): string => lines.map(({ text }) => text).join('\n');

export const indentOf = (text: string): string => /^[ \t]*/.exec(text)?.[0] ?? '';

export function moveCursor(state: ExState, line: number, column?: number): void {
  state.line = Math.max(1, Math.min(line, state.lines.length));
  state.column = column;
}

export function setText(state: ExState, line: number, text: string): void {
  const target = state.lines[line - 1];
  if (target !== undefined) target.text = text;
}

export function insertLines(state: ExState, after: number, texts: readonly string[]): void {
  if (state.lines.length + texts.length > MAX_LINES) throw new Unsupported(`> ${MAX_LINES} lines`);
  state.lines.splice(after, 0, ...texts.map((text) => ({ text })));
}

export function removeLines(state: ExState, { first, last }: Range): void {
  for (const line of state.lines.splice(first - 1, last - first + 1)) state.pending?.delete(line);
  if (state.lines.length === 0) state.lines.push({ text: '' });
}

export function storeInRegister(
  state: ExState,
  kind: 'yank' | 'delete',
  register: string,
  text: string,
): void {
  if (register === '_') return;
  const name = register.toLowerCase();
  const before = name === register ? '' : (state.registers.get(name) ?? '').replace(/[^\n]$/, '$&\n');
  state.registers.set(name || (kind === 'yank' ? '0' : '"'), before + text).set('"', before + text);
  state.effects.push({ kind, register, text });
}
