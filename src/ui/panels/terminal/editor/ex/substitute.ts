/** `:substitute` and `:&`. Models ex_substitute in Vim's ex_cmds.c. */
import type { Call } from './command.ts';
import { Unsupported, VimError } from './errors.ts';
import { compilePattern, type Match, matchIn, type Pattern, readPattern } from './pattern.ts';
import { withCount } from './range.ts';
import type { Scanner } from './scanner.ts';
import { type ExState, insertLines, moveCursor, removeLines, setText, textAt, textsIn } from './state.ts';

/** `:s///c` has reached a match for which it has no answer yet. The cursor is on the match. */
export class Question extends Error {}

interface Job {
  readonly pattern: Pattern;
  readonly replacement: string;
  readonly isGlobal: boolean;
  readonly onlyCounts: boolean;
  asks: boolean;
  /** The end of the range, which moves as lines are split and joined. */
  last: number;
  matches: number;
  isStopped: boolean;
}

const ESCAPES: Readonly<Record<string, string>> = { '\\r': '\n', '\\t': '\t' };

function expand(replacement: string, { groups }: Match): string {
  let result = '';
  let nextCase = '';
  let restCase = '';
  const inCase = (text: string, mode: string) =>
    /u/i.test(mode) ? text.toUpperCase() : /l/i.test(mode) ? text.toLowerCase() : text;
  for (const token of replacement.match(/\\?./gsu) ?? []) {
    if (/^\\[ul]$/.test(token)) nextCase = token;
    else if (/^\\[UL]$/.test(token)) restCase = token;
    else if (/^\\[eE]$/.test(token)) nextCase = restCase = '';
    else {
      const group = /^(?:&|\\\d)$/.test(token) ? groups[Number(token.slice(1))] : undefined;
      const text = group ?? ESCAPES[token] ?? token.replace(/^\\(?=.)/su, '');
      result += inCase(text.slice(0, 1), nextCase || restCase) + inCase(text.slice(1), restCase);
      if (text !== '') nextCase = '';
    }
  }
  return result;
}

function readReplacement(state: ExState, input: Scanner, delimiter: string): string {
  let text = '';
  while (input.rest !== '' && input.take(delimiter) === '') {
    const token = input.take(/^\\?./su);
    // In a replacement, `\n` is a NUL byte and `\b` a backspace.
    if (/^\\[nb]$/.test(token) || (token === '\\=' && text === '')) throw new Unsupported(token);
    text += token === '~' ? (state.lastSubstitute?.replacement ?? '') : token;
  }
  return text;
}

function isAccepted(state: ExState, job: Job, line: number, column: number): boolean {
  if (!job.asks) return !job.onlyCounts;
  const answer = state.answers.shift();
  moveCursor(state, line, column);
  if (answer === undefined) throw new Question(job.replacement);
  job.asks = answer !== 'a';
  job.isStopped = answer === 'q' || answer === 'l';
  return 'yal'.includes(answer);
}

/** Replaces lines with a text that may have newlines, and returns the number of its last line. */
function rewrite(state: ExState, job: Job, line: number, joined: number, text: string): number {
  const [first = '', ...added] = text.split('\n');
  const [original] = state.lines.slice(line - 1, line);
  removeLines(state, { first: line + 1, last: line + joined });
  setText(state, line, first);
  insertLines(state, line, added);
  // Marks stay on the last part of a split line.
  for (const [name, marked] of state.marks)
    if (marked === original) state.marks.set(name, state.lines[line + added.length - 1] ?? marked);
  job.last += added.length - joined;
  moveCursor(state, line + added.length);
  return line + added.length;
}

/** The matches that start in a line. Only the last of them can reach into the next line. */
function* matchesIn(state: ExState, job: Job, line: number, start: number | undefined): Generator<Match> {
  const text = textAt(state, line);
  let column = start ?? 0;
  let previousEnd = start;
  for (;;) {
    const match = matchIn(state, job.pattern, line, column);
    if (match === undefined) return;
    // An empty match right after the previous match does not count.
    if (column === previousEnd && match.to === column)
      column += (text.codePointAt(column) ?? 0) > 0xffff ? 2 : 1;
    else {
      yield match;
      if (!job.isGlobal || job.isStopped) return;
      column = previousEnd = match.to;
    }
    if (column >= text.length + Number(job.pattern.spansLines)) return;
  }
}

/** Returns the line to search next, and the column if that line has been searched in part. */
function substituteIn(state: ExState, job: Job, line: number, start?: number): [number, number?] {
  const text = textAt(state, line);
  let head = '';
  let copied: number | undefined;
  try {
    for (const match of matchesIn(state, job, line, start)) {
      job.matches += 1;
      const before = head + text.slice(copied, match.from);
      if (!isAccepted(state, job, line, before.length)) continue;
      head = before + expand(job.replacement, match);
      copied = match.to;
    }
  } catch (error) {
    if (error instanceof Question) setText(state, line, head + text.slice(copied));
    throw error;
  }
  if (copied === undefined) return [line + 1];
  if (copied <= text.length) return [rewrite(state, job, line, 0, head + text.slice(copied)) + 1];
  const source = textsIn(state, { first: line, last: state.lines.length }).join('\n');
  const joined = source.slice(0, copied).split('\n').length - 1;
  const tail = source.slice(copied).split('\n', 1)[0] ?? '';
  const end = rewrite(state, job, line, joined, head + tail);
  return copied > source.length ? [end + 1] : [end, textAt(state, end).length - tail.length];
}

function readFlags(state: ExState, input: Scanner): string {
  const flags = (input.take('&') ? (state.lastSubstitute?.flags ?? '') : '') + input.token(/^[cegiInp#lr]*/);
  if (/[p#lr]/.test(flags)) throw new Unsupported(`:s///${flags}`);
  return flags;
}

function run({ state, input, range }: Call, text: string, replacement: string): void {
  const flags = readFlags(state, input);
  const { first, last } = withCount(state, input, range);
  input.endCommand();
  state.lastSubstitute = { pattern: text, replacement, flags };
  const has = (flag: string) => flags.split(flag).length % 2 === 0;
  const caseFlag = flags.match(/i/gi)?.at(-1);
  const pattern = compilePattern(text, caseFlag === undefined ? state.options.ignorecase : caseFlag === 'i');
  const onlyCounts = flags.includes('n');
  const asks = has('c') && !onlyCounts;
  if (asks && (pattern.spansLines || state.pending)) throw new Unsupported(`:s/${text}//c`);
  const job = {
    pattern,
    replacement,
    isGlobal: has('g'),
    onlyCounts,
    asks,
    last,
    matches: 0,
    isStopped: false,
  };
  for (let next: [number, number?] = [first]; next[0] <= job.last && !job.isStopped;)
    next = substituteIn(state, job, ...next);
  if (job.matches === 0 && !has('e') && !state.pending)
    throw new VimError(`E486: Pattern not found: ${text}`);
  if (onlyCounts) state.message = `${job.matches} ${job.matches === 1 ? 'match' : 'matches'}`;
}

export function repeatSubstitute(call: Call): void {
  const last = call.state.lastSubstitute;
  if (last === undefined) throw new VimError('E33: No previous substitute regular expression');
  run(call, last.pattern, last.replacement);
}

export function substitute(call: Call): void {
  const { state, input } = call;
  const delimiter = input.token(/^[^\dcegriIp|"]/u);
  if (delimiter === '') return repeatSubstitute(call);
  if (/[a-z]/i.test(delimiter)) throw new VimError("E146: Regular expressions can't be delimited by letters");
  if (!/[!-[\]-~]/.test(delimiter)) throw new Unsupported(`:s${delimiter}`);
  const pattern = readPattern(state, input, delimiter);
  run(call, pattern, readReplacement(state, input, delimiter));
}
