/** Line addresses and ranges (`:help cmdline-ranges`). */
import { Unsupported, VimError } from './errors.ts';
import { compilePattern, matchIn, readPattern } from './pattern.ts';
import type { Scanner } from './scanner.ts';
import type { ExState, Range } from './state.ts';

export const invalidRange = (): VimError => new VimError('E16: Invalid range');

function search(state: ExState, input: Scanner, delimiter: string, start: number): number {
  const pattern = compilePattern(readPattern(state, input, delimiter), state.options.ignorecase);
  const count = state.lines.length;
  const origin = delimiter === '/' ? Math.min(start, count) : Math.max(1, Math.min(start, count));
  for (let step = 1; step <= count; step += 1) {
    const line = ((origin - 1 + (delimiter === '/' ? step : count - step)) % count) + 1;
    if (matchIn(state, pattern, line) !== undefined) return line;
  }
  throw new VimError(`E486: Pattern not found: ${pattern.text}`);
}

function markedLine(state: ExState, name: string): number {
  if (!/[a-z<>]/.test(name)) throw new Unsupported(`'${name}`);
  const line = state.lines.findIndex((candidate) => candidate === state.marks.get(name)) + 1;
  if (line === 0) throw new VimError('E20: Mark not set');
  return line;
}

function readBase(state: ExState, input: Scanner): number | undefined {
  const base = input.token(/^(?:\d+|[.$]|'.?)/);
  if (base === '') return undefined;
  if (base === '.') return state.line;
  if (base === '$') return state.lines.length;
  return base.startsWith("'") ? markedLine(state, base.slice(1)) : Number(base);
}

export function readAddress(state: ExState, input: Scanner): number | undefined {
  let line = readBase(state, input);
  for (;;) {
    const step = input.token(/^(?:[/?]|[-+]\d*|\d+)/);
    if (step === '') return line;
    line ??= state.line;
    if (step === '/' || step === '?') line = search(state, input, step, line);
    else line += Number(/\d/.test(step) ? step : `${step}1`);
  }
}

export interface TypedRange extends Range {
  readonly isSingle: boolean;
}

/** The range as typed. It may be backwards or lie outside the file. */
export function readRange(state: ExState, input: Scanner): TypedRange | undefined {
  if (input.token('%')) return { first: 1, last: state.lines.length, isSingle: false };
  if (input.token('*'))
    return { first: markedLine(state, '<'), last: markedLine(state, '>'), isSingle: false };
  let last = readAddress(state, input);
  let first: number | undefined;
  for (let separator = input.token(/^[,;]/); separator !== ''; separator = input.token(/^[,;]/)) {
    first = last ?? state.line;
    if (separator === ';') state.line = Math.max(0, Math.min(first, state.lines.length));
    last = readAddress(state, input) ?? state.line;
  }
  state.line ||= 1;
  return last === undefined ? undefined : { first: first ?? last, last, isSingle: first === undefined };
}

/** A count after a command, as in `:d 3`, starts at the last line of the range. */
export function withCount(state: ExState, input: Scanner, range: Range): Range {
  const count = input.token(/^\d+/);
  if (count === '') return range;
  if (Number(count) === 0) throw new VimError('E939: Positive count required');
  return { first: range.last, last: Math.min(range.last + Number(count) - 1, state.lines.length) };
}
