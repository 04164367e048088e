/** The commands that delete, copy, move, join and sort whole lines. */
import type { Call } from './command.ts';
import { Unsupported, VimError } from './errors.ts';
import { invalidRange, readAddress, withCount } from './range.ts';
import {
  type ExState,
  insertLines,
  moveCursor,
  type Range,
  removeLines,
  setText,
  storeInRegister,
  textsIn,
} from './state.ts';

export function yankLines(state: ExState, kind: 'yank' | 'delete', register: string, range: Range): void {
  storeInRegister(state, kind, register, `${textsIn(state, range).join('\n')}\n`);
  if (kind === 'yank') return;
  removeLines(state, range);
  moveCursor(state, range.first);
}

export function yank({ state, input, range }: Call, kind: 'yank' | 'delete'): void {
  const register = input.token(/^[a-zA-Z_+]/);
  const lines = withCount(state, input, range);
  input.endCommand();
  yankLines(state, kind, register, lines);
}

export function put({ state, input, range, typedRange, isForced }: Call): void {
  const register = input.token(/^[^\s|"]/).toLowerCase() || '"';
  if (!/[a-z0"]/.test(register)) throw new Unsupported(`:put ${register}`);
  input.endCommand();
  const text = state.registers.get(register);
  if (!text) throw new VimError(`E353: Nothing in register ${register}`);
  const texts = text.replace(/\n$/, '').split('\n');
  const after = isForced || typedRange?.last === 0 ? range.last - 1 : range.last;
  insertLines(state, after, texts);
  moveCursor(state, after + texts.length);
}

function readTarget({ state, input }: Call): number {
  const target = readAddress(state, input);
  if (target === undefined || target < 0 || target > state.lines.length) throw invalidRange();
  input.endCommand();
  return target;
}

export function copy(call: Call): void {
  const target = readTarget(call);
  const texts = textsIn(call.state, call.range);
  insertLines(call.state, target, texts);
  moveCursor(call.state, target + texts.length);
}

export function move(call: Call): void {
  const { state, range } = call;
  const target = readTarget(call);
  if (target >= range.first && target < range.last)
    throw new VimError('E134: Cannot move a range of lines into itself');
  const moved = state.lines.splice(range.first - 1, range.last - range.first + 1);
  const after = target >= range.last ? target - moved.length : target;
  state.lines.splice(after, 0, ...moved);
  if (after !== range.first - 1) for (const line of moved) state.pending?.delete(line);
  moveCursor(state, after + moved.length);
}

/** Vim's `joinspaces` is on by default, so two spaces follow the end of a sentence. */
function joinWithSpaces(texts: readonly string[]): string {
  let result = texts[0] ?? '';
  let previous = result;
  for (const text of texts.slice(1)) {
    const next = text.replace(/^[ \t]+/, '');
    const isSpaced = next !== '' && !next.startsWith(')') && result !== '' && !previous.endsWith('\t');
    if (isSpaced) result += (previous.endsWith(' ') ? '' : ' ') + (/[.?!] ?$/.test(previous) ? ' ' : '');
    result += next;
    previous = next;
  }
  return result;
}

export function join({ state, input, range, typedRange, isForced }: Call): void {
  const counted = withCount(state, input, range);
  input.endCommand();
  const { first } = counted;
  const isSingle = counted.last === first && (typedRange?.isSingle ?? true) && counted === range;
  const last = isSingle ? Math.min(first + 1, state.lines.length) : counted.last;
  const texts = textsIn(state, { first, last });
  setText(state, first, isForced ? texts.join('') : joinWithSpaces(texts));
  const joined = state.lines.slice(first - 1, last);
  for (const [name, line] of state.marks) if (joined.includes(line)) state.marks.set(name, joined[0] ?? line);
  removeLines(state, { first: first + 1, last });
  moveCursor(state, first);
}

/** Lines without a number come first. Vim reads a final `-` as zero. */
const numberIn = (text: string): number =>
  Number(/-?\d+/.exec(text)?.[0] ?? (text.endsWith('-') ? 0 : -Infinity));

export function sort({ state, input, range, isForced }: Call): void {
  const flags = input.token(/^[^|"]*/);
  if (/[^inu\s]/.test(flags) || state.pending) throw new Unsupported(`:sort ${flags}`);
  if (range.first === range.last) return;
  const fold = (text: string) =>
    flags.includes('i') ? text.replace(/[A-Z]/g, (c) => c.toLowerCase()) : text;
  const keyOf = (text: string) => (flags.includes('n') ? numberIn(text) : fold(text));
  const sorted = textsIn(state, range).toSorted(
    (a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)),
  );
  if (isForced) sorted.reverse();
  const kept = sorted.filter(
    (text, at) => !flags.includes('u') || at === 0 || fold(text) !== fold(sorted[at - 1] ?? ''),
  );
  kept.forEach((text, at) => setText(state, range.first + at, text));
  removeLines(state, { first: range.first + kept.length, last: range.last });
  moveCursor(state, range.first);
}
