/** Tools that copy, count, number or reorder lines. */
import type { Tool } from '../../tool.ts';
import { fromByteString, parseSize, toByteString } from '../support/bytes.ts';
import { checkLength, defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';

/** Lines with their terminators. */
export const wholeLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** `^M` and `M-x`, as `cat -v` shows bytes that do not print. */
function visible(byte: string): string {
  const code = byte.charCodeAt(0) & 127;
  const shown = code < 32 || code === 127 ? `^${String.fromCharCode(code ^ 64)}` : String.fromCharCode(code);
  return byte > '\x7f' ? `M-${shown}` : shown;
}

function decorate(call: Invocation, whole: string): string {
  let text = call.has('s') ? whole.replace(/^\n+/, '\n').replace(/\n{3,}/g, '\n\n') : whole;
  if (call.has('v', 'A', 'e', 't')) text = toByteString(text).replace(/[^\t\n -~]/g, visible);
  if (call.has('T', 'A', 't')) text = text.replaceAll('\t', '^I');
  let number = 0;
  const lines = wholeLines(text).map((line) => {
    const isNumbered = call.has('b') ? line !== '\n' : call.has('n');
    const shown = call.has('E', 'A', 'e') ? line.replace('\n', '$\n') : line;
    return isNumbered ? `${String((number += 1)).padStart(6)}\t${shown}` : shown;
  });
  return lines.join('');
}

export const cat: Tool = defineTool(
  {
    short: 'nbsvAeEtTu',
    long: 'number=n number-nonblank=b squeeze-blank=s show-all=A show-ends=E show-tabs=T show-nonprinting=v',
    gnuOnly: 'sET-',
  },
  (call) => {
    let whole = '';
    for (const { text } of call.inputs()) {
      if (call.flags.values.size === 0) call.out(text);
      else checkLength((whole += text).length);
    }
    call.out(decorate(call, whole));
  },
);

/** `less` and `more`. The terminal scrolls, so they print everything; their display options change nothing. */
export const pager: Tool = defineTool({ short: 'RrSFXEe', notSimulated: 'NiImMsdflpcun' }, (call) => {
  for (const { text } of call.inputs()) call.out(text);
});

export const tee: Tool = defineTool(
  { short: 'ai', long: 'append=a ignore-interrupts=i', notSimulated: 'p' },
  (call) => {
    const text = call.read('-');
    call.out(text);
    for (const name of call.operands) call.attempt(name, () => call.write(name, text, call.has('a')));
  },
);

export const tac: Tool = defineTool({ short: '', notSimulated: 'brs' }, (call) => {
  for (const { text } of call.inputs(call.operands, "failed to open '%s' for reading"))
    call.outLines(wholeLines(text).reverse(), '');
});

export const rev: Tool = defineTool({ short: '' }, (call) => {
  for (const { text } of call.inputs(call.operands, 'cannot open %s'))
    call.out(text.replace(/[^\n]+/g, (line) => Array.from(line).reverse().join('')));
});

function numberingOf(call: Invocation): readonly [style: string, format: string] {
  const [style, format] = [call.value('b') ?? 't', call.value('n') ?? 'rn'];
  if (!['a', 't', 'n'].includes(style)) throw notSimulated(`numbering style '${style}'`);
  if (!['ln', 'rn', 'rz'].includes(format)) throw new ToolError(`invalid line numbering format: '${format}'`);
  return [style, format];
}

export const nl: Tool = defineTool(
  {
    short: 'b:n:s:w:v:i:',
    long: 'body-numbering=b number-format=n number-separator=s number-width=w starting-line-number=v line-increment=i',
    notSimulated: 'dfhlp',
  },
  (call) => {
    const [style, format] = numberingOf(call);
    const separator = call.value('s') ?? '\t';
    const [width = 6, first = 1, step = 1] = ['w', 'v', 'i'].map((name) => call.count(name));
    checkLength(width);
    let number = first - step;
    for (const { text } of call.inputs())
      for (const line of call.lines(text)) {
        const isNumbered = style === 'a' || (style === 't' && line !== '');
        const digits = isNumbered ? String((number += step)) : '';
        const label =
          format === 'ln' ? digits.padEnd(width) : digits.padStart(width, format === 'rz' ? '0' : ' ');
        call.out(`${isNumbered ? label + separator : ' '.repeat(width + separator.length)}${line}\n`);
      }
  },
);

type Cut = <T extends string | string[]>(items: T, count: number, sign: string) => T;

/** `head` and `tail`: they differ in the part that they keep. */
function printPart(call: Invocation, cut: Cut): void {
  const unit = call.lastOf('nc') ?? 'n';
  const typed = call.value(unit) ?? '10';
  const count = parseSize(typed.replace(/^[+-]/, ''));
  if (count === undefined)
    throw new ToolError(
      `invalid number${call.wording(unit === 'n' ? ' of lines:' : ' of bytes:', '')} '${typed}'`,
    );
  const names = call.operands.length === 0 ? ['-'] : call.operands;
  const hasHeaders = call.has('v') || (names.length > 1 && !call.has('q'));
  let gap = '';
  for (const name of names) {
    const text = call.tryRead(name, "cannot open '%s' for reading", unit === 'c' ? count : undefined);
    if (text === undefined) continue;
    if (hasHeaders) call.out(`${gap}==> ${name === '-' ? 'standard input' : name} <==\n`);
    gap = '\n';
    const sign = typed.charAt(0);
    if (unit === 'c') call.out(fromByteString(cut(toByteString(text), count, sign)));
    else call.outLines(cut(wholeLines(text), count, sign), '');
  }
}

const PART_OPTIONS = { long: 'lines=n bytes=c quiet=q silent=q verbose=v', numeric: 'n', notSimulated: 'z' };

export const head: Tool = defineTool({ ...PART_OPTIONS, short: 'n:c:qv' }, (call) =>
  printPart(
    call,
    (items, count, sign) =>
      items.slice(0, sign === '-' ? Math.max(0, items.length - count) : count) as typeof items,
  ),
);

/** With `-f` or `-F` this prints what is there now; the shell does the waiting. */
export const tail: Tool = defineTool(
  { ...PART_OPTIONS, short: 'n:c:s:qvfF', long: `${PART_OPTIONS.long} follow:: retry sleep-interval=s` },
  (call) => {
    const [first = '', ...rest] = call.operands;
    if (/^\+\d+$/.test(first) && !call.has('n', 'c'))
      call.flags = { ...call.flags, operands: rest, values: new Map(call.flags.values).set('n', [first]) };
    printPart(
      call,
      (items, count, sign) =>
        items.slice(Math.max(0, sign === '+' ? count - 1 : items.length - count)) as typeof items,
    );
  },
);

const COUNTERS: readonly (readonly [string, (text: string) => number])[] = [
  ['l', (text) => text.split('\n').length - 1],
  ['w', (text) => text.match(/[^ \t-\r]+/g)?.length ?? 0],
  ['m', (text) => Array.from(text).length],
  ['c', (text) => toByteString(text).length],
  ['L', (text) => text.split('\n').reduce((most, line) => Math.max(most, displayWidth(line)), 0)],
];

const displayWidth = (line: string): number =>
  Array.from(line).reduce(
    (width, character) => (character === '\t' ? width + 8 - (width % 8) : width + 1),
    0,
  );

export const wc: Tool = defineTool(
  { short: 'lwmcL', long: 'lines=l words=w chars=m bytes=c max-line-length=L', gnuOnly: '-' },
  (call) => {
    const counters = COUNTERS.filter(([letter]) =>
      call.flags.values.size === 0 ? 'lwc'.includes(letter) : call.has(letter),
    );
    const inputs = [...call.inputs()];
    const rows = inputs.map(({ name, text }) => ({ name, counts: counters.map(([, count]) => count(text)) }));
    if (call.operands.length > 1) {
      const total = (letter: string, i: number) =>
        rows.reduce(
          (sum, { counts }) => (letter === 'L' ? Math.max(sum, counts[i] ?? 0) : sum + (counts[i] ?? 0)),
          0,
        );
      rows.push({ name: 'total', counts: counters.map(([letter], i) => total(letter, i)) });
    }
    // GNU sizes the columns by the files, which it cannot do for a pipe.
    const size = inputs.reduce((sum, { text }) => sum + toByteString(text).length, 0);
    const gnuWidth = inputs.some(({ name }) => name === '-') ? 7 : String(size).length;
    const width = counters.length === 1 && call.operands.length < 2 ? 0 : call.wording(gnuWidth, 9);
    for (const { name, counts } of rows) {
      const columns = counts.map((count) => String(count).padStart(width));
      call.out(`${[...columns, ...(call.operands.length === 0 ? [] : [name])].join(' ')}\n`);
    }
  },
);

export const uniq: Tool = defineTool(
  {
    short: 'cduif:s:w:',
    long: 'count=c repeated=d unique=u ignore-case=i skip-fields=f skip-chars=s check-chars=w',
    notSimulated: 'Dz',
    gnuOnly: '-',
  },
  (call) => {
    const [input = '-', output = '/dev/stdout'] = call.expectOperands(0, 2);
    const [fields = 0, skipped = 0, width] = ['f', 's', 'w'].map((name) => call.count(name));
    const keyOf = (line: string) => {
      const rest = fields === 0 ? line : (line.match(/[ \t]*[^ \t]*/g) ?? []).slice(fields).join('');
      const key = rest.slice(skipped).slice(0, width);
      return call.has('i') ? key.toLowerCase() : key;
    };
    const runs: { readonly line: string; readonly key: string; count: number }[] = [];
    for (const line of call.lines(call.tryRead(input) ?? '')) {
      const [last, key] = [runs.at(-1), keyOf(line)];
      if (last?.key === key) last.count += 1;
      else runs.push({ line, key, count: 1 });
    }
    const shown = runs
      .filter(({ count }) => !call.has(count > 1 ? 'u' : 'd'))
      .map(({ line, count }) => `${call.has('c') ? `${String(count).padStart(7)} ` : ''}${line}\n`);
    call.attempt(output, () => call.write(output, shown.join('')));
  },
);
