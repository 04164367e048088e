import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import type { Tool } from '../../tool.ts';
import { compareText } from '../support/bytes.ts';
import { defineTool, type Invocation, ToolError } from '../support/invocation.ts';

interface Position {
  /** Counts from 1. */
  readonly field: number;
  /** Counts from 1; 0 is the whole field. */
  readonly character: number;
  readonly skipsBlanks: boolean;
}

interface Key {
  readonly from?: Position;
  readonly to?: Position | undefined;
  readonly letters: string;
}

/** Compared item by item. */
type SortValue = readonly (string | number)[];

const ORDERINGS = 'bdfghMnrV';
const MONTHS = 'JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC'.split(' ');

function parseKey(typed: string, globalLetters: string): Key {
  const found = /^([1-9]\d*)(?:\.([1-9]\d*))?([bdfghMnrV]*)(?:,([1-9]\d*)(?:\.(\d+))?([bdfghMnrV]*))?$/.exec(
    typed,
  );
  if (found === null) throw new ToolError(`invalid field specification '${typed}'`);
  const [, field, character = 0, startLetters = '', endField, endCharacter = 0, endLetters = ''] = found;
  const inherits = startLetters + endLetters === '';
  const position = (number: string | undefined, offset: string | number, own: string) => ({
    field: Number(number),
    character: Number(offset),
    skipsBlanks: (inherits ? globalLetters : own).includes('b'),
  });
  return {
    from: position(field, character, startLetters),
    to: endField === undefined ? undefined : position(endField, endCharacter, endLetters),
    letters: inherits ? globalLetters : startLetters + endLetters,
  };
}

/** The part of a line that a key names. Without a separator, a field includes the blanks before it. */
function keyText(line: string, { from, to, letters }: Key, separator: string | undefined): string {
  if (from === undefined) return letters.includes('b') ? line.replace(/^[ \t]+/, '') : line;
  const fields = separator === undefined ? (line.match(/[ \t]*[^ \t]*/g) ?? []) : line.split(separator);
  const endOf = (field: number) => fields.slice(0, field).join(separator ?? '').length;
  const startOf = ({ field, skipsBlanks }: Position) => {
    const start = field === 1 ? 0 : endOf(field - 1) + (separator?.length ?? 0);
    return start + (skipsBlanks ? line.slice(start).search(/[^ \t]|$/) : 0);
  };
  const end = to && (to.character === 0 ? endOf(to.field) : startOf(to) + to.character);
  return line.slice(startOf(from) + Math.max(0, from.character - 1), end);
}

/** Text and numbers in turn. In the text, `~` sorts before the end, and letters before other characters. */
function versionValue(text: string): SortValue {
  const rank = (character: string) =>
    character === '~' ? '\0' : /[A-Za-z]/.test(character) ? character : `\x7f${character}`;
  return [...text.matchAll(/(\D*)(\d*)/g)].flatMap(([, word = '', digits]) => [
    `${word.replace(/[^]/g, rank)}\x01`,
    Number(digits),
  ]);
}

function sortValue(text: string, letters: string): SortValue {
  const [, digits = '', unit = ''] = /^[ \t]*(-?\d*\.?\d*)([kKMGTPE]?)/.exec(text) ?? [];
  const number = Number(digits) || 0;
  if (letters.includes('n')) return [number];
  if (letters.includes('h'))
    return [Math.sign(number) * ['', ...'KMGTPE'.split('')].indexOf(unit.toUpperCase()), number];
  if (letters.includes('g'))
    return Number.isNaN(Number.parseFloat(text)) ? [0] : [1, Number.parseFloat(text)];
  if (letters.includes('M')) return [MONTHS.indexOf(text.trimStart().slice(0, 3).toUpperCase())];
  const kept = letters.includes('d') ? text.replace(/[^A-Za-z0-9 \t]/g, '') : text;
  const folded = letters.includes('f') ? kept.toUpperCase() : kept;
  return letters.includes('V') ? versionValue(folded) : [folded];
}

function compareValues(a: SortValue, b: SortValue): number {
  for (let i = 0; i < a.length && i < b.length; i += 1)
    if (a[i] !== b[i]) return (a[i] as string) < (b[i] as string) ? -1 : 1;
  return a.length - b.length;
}

function separatorOf(call: Invocation): string | undefined {
  const separator = call.value('t');
  if (separator === undefined || separator.length === 1) return separator;
  throw new ToolError(separator === '' ? 'empty tab' : `multi-character tab '${separator}'`);
}

/** `orderAt` compares a line with the one before it. */
function checkOrder(call: Invocation, lines: readonly string[], orderAt: (i: number) => number): number {
  const at = lines.findIndex((_, i) => orderAt(i) > (call.has('u') ? -1 : 0));
  if (at >= 0 && call.has('c')) call.warn(`${call.operands[0] ?? '-'}:${at + 1}: disorder: ${lines[at]}`);
  return Number(at >= 0);
}

export const sort: Tool = defineTool(
  {
    short: `k:t:o:suczC${ORDERINGS}`,
    long: `key=k field-separator=t output=o stable=s unique=u check=c zero-terminated=z ignore-leading-blanks=b
      dictionary-order=d ignore-case=f general-numeric-sort=g human-numeric-sort=h month-sort=M numeric-sort=n
      reverse=r version-sort=V`,
    notSimulated: 'imRST',
    gnuOnly: 'C-',
    failureCode: 2,
  },
  (call) => {
    const letters = Array.from(ORDERINGS)
      .filter((letter) => call.has(letter))
      .join('');
    const keys: readonly Key[] = call.has('k')
      ? call.values('k').map((typed) => parseKey(typed, letters))
      : [{ letters }];
    const [separator, end] = [separatorOf(call), call.has('z') ? '\0' : '\n'];
    const lines = [...call.inputs(call.operands, 'cannot read: %s')].flatMap(({ text }) =>
      call.lines(text, end),
    );
    if (call.exitCode !== 0) return;
    const rows = lines.map((line) => {
      call.spendBytes(keys.length * (32 + line.length));
      return { line, values: keys.map((key) => sortValue(keyText(line, key, separator), key.letters)) };
    });
    const tieBreak = call.has('s', 'u') ? 0 : call.has('r') ? -1 : 1;
    const compare = (a: (typeof rows)[number], b: typeof a) => {
      for (const [i, key] of keys.entries()) {
        const order = compareValues(a.values[i] as SortValue, b.values[i] as SortValue);
        if (order !== 0) return key.letters.includes('r') ? -order : order;
      }
      return tieBreak * compareText(a.line, b.line);
    };
    const orderAt = (i: number) =>
      i === 0 ? -1 : compare(rows[i - 1] as (typeof rows)[number], rows[i] as (typeof rows)[number]);
    if (call.has('c', 'C')) return checkOrder(call, lines, orderAt);
    const sorted = rows.sort(compare).filter((_, i) => !call.has('u') || orderAt(i) !== 0);
    const output = call.value('o') ?? '/dev/stdout';
    return call.attempt(`open failed: ${output}`, () =>
      call.write(output, sorted.map(({ line }) => line + end).join('')),
    );
  },
);

function linesToShuffle(call: Invocation): readonly string[] {
  if (call.has('e', 'i')) return call.operands;
  return call.lines(call.tryRead(call.expectOperands(0, 1)[0] ?? '-') ?? '');
}

function parseRange(typed: string): readonly [low: number, size: number] {
  const [, low = Number.NaN, high = Number.NaN] = /^(\d{1,15})-(\d{1,15})$/.exec(typed)?.map(Number) ?? [];
  if (!(high + 1 >= low)) throw new ToolError(`invalid input range: '${typed}'`);
  return [low, high - low + 1];
}

export const shuf: Tool = defineTool(
  { short: 'ei:n:r', long: 'echo=e input-range=i head-count=n repeat=r', notSimulated: 'oz' },
  (call) => {
    const lines = linesToShuffle(call);
    const range = call.value('i');
    const [low, size] = range === undefined ? [0, lines.length] : parseRange(range);
    const count = Math.min(
      call.count('n') ?? Number.POSITIVE_INFINITY,
      call.has('r') && size > 0 ? Number.POSITIVE_INFINITY : size,
    );
    if (count > Math.max(lines.length, LIMITS.seqLines))
      throw new ToolError(`the output exceeds ${describeLimit(LIMITS.seqLines, 'lines')}`);
    // A Fisher-Yates shuffle that stores only the swaps, so that one number from a huge range is cheap.
    const swapped = new Map<number, number>();
    for (let i = 0; i < count; i += 1) {
      const from = call.has('r') ? 0 : i;
      const at = from + Math.floor(call.context.random() * (size - from));
      const index = swapped.get(at) ?? at;
      if (!call.has('r')) swapped.set(at, swapped.get(i) ?? i);
      call.out(`${range === undefined ? lines[index] : low + index}\n`);
    }
  },
);
