/** Tools that take lines apart or put them side by side. */
import type { Tool } from '../../tool.ts';
import { compareText, fromByteString, toByteString, unescapeText } from '../support/bytes.ts';
import { checkLength, defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';

/** Parses `1,3`, `2-4` or `3-` into a test of an index that counts from 0. */
function parseList(call: Invocation, list: string): (index: number) => boolean {
  const ranges = list.split(',').map((range) => {
    const [whole, first = '', dash, last = ''] = /^(\d*)(-?)(\d*)$/.exec(range) ?? [];
    if (whole === undefined || first + last === '') throw new ToolError(`invalid field value '${range}'`);
    const [from, to] = [Number(first || 1), Number((dash === '' ? first : last) || Number.POSITIVE_INFINITY)];
    if (from === 0) throw new ToolError('fields are numbered from 1');
    if (to < from) throw new ToolError('invalid decreasing range');
    return [from, to] as const;
  });
  const isComplement = call.has('complement');
  return (index) => {
    call.spendBytes(ranges.length >> 2);
    return ranges.some(([from, to]) => index + 1 >= from && index < to) !== isComplement;
  };
}

export const cut: Tool = defineTool(
  {
    short: 'b:c:f:d:sn',
    long: 'bytes=b characters=c fields=f delimiter=d only-delimited=s complement output-delimiter:',
    notSimulated: 'zFDOM',
  },
  (call) => {
    const [mode, ...others] = ['b', 'c', 'f'].filter((letter) => call.has(letter));
    if (mode === undefined)
      throw new ToolError(
        `${call.wording('you must specify', 'expected')} a list of bytes, characters, or fields`,
      );
    if (others.length > 0) throw new ToolError('only one list may be specified');
    if (mode !== 'f' && call.has('d', 's'))
      throw new ToolError('an input delimiter may be specified only when operating on fields');
    if (mode !== 'f' && call.has('output-delimiter')) throw notSimulated('--output-delimiter without -f');
    const typed = call.value('d') ?? '\t';
    if (typed.length > 1 && call.isGnu) throw new ToolError('the delimiter must be a single character');
    const delimiter = typed[0] ?? '\0';
    const isWanted = parseList(call, call.value(mode) as string);
    const pick = (items: readonly string[]) => items.filter((_, i) => isWanted(i));
    const cutLine = (line: string) => {
      if (mode !== 'f') return [fromByteString(pick(toByteString(line).split('')).join(''))];
      if (!line.includes(delimiter)) return call.has('s') ? [] : [line];
      const [fields, joiner] = [pick(line.split(delimiter)), call.value('output-delimiter') ?? delimiter];
      checkLength(fields.length * joiner.length);
      return [fields.join(joiner)];
    };
    for (const { text } of call.inputs()) for (const line of call.lines(text)) call.outLines(cutLine(line));
  },
);

export const paste: Tool = defineTool(
  { short: 'd:s', long: 'delimiters=d serial=s', notSimulated: 'z' },
  (call) => {
    const delimiters = Array.from(unescapeText(call.value('d') ?? '\t'), (mark) => mark.replace('\0', ''));
    const join = (cells: readonly string[]) =>
      cells
        .map((cell, i) => (i === 0 ? '' : (delimiters[(i - 1) % delimiters.length] ?? '')) + cell)
        .join('');
    const inputs = [...call.inputs()];
    if (call.has('s'))
      return call.outLines(
        inputs.filter(({ text }) => call.isGnu || text !== '').map(({ text }) => join(call.lines(text))),
      );
    if (call.exitCode !== 0) return;
    // Every `-` takes its next line from the same queue.
    const queues = inputs.map(({ text }) => call.lines(text).reverse());
    const stdin = queues[inputs.findIndex(({ name }) => name === '-')];
    const columns = queues.map((queue, i) => (inputs[i]?.name === '-' ? (stdin ?? queue) : queue));
    while (columns.some((queue) => queue.length > 0))
      call.out(`${join(columns.map((queue) => queue.pop() ?? ''))}\n`);
  },
);

export const column: Tool = defineTool(
  { short: 'ts:o:', long: 'table=t separator=s output-separator=o', notSimulated: 'cdeEHiJlLnNOprRTWx' },
  (call) => {
    if (!call.has('t')) throw notSimulated('filling columns without -t');
    const separators = call.value('s');
    const split = (line: string) =>
      separators === undefined
        ? line.trim().split(/[ \t]+/)
        : Array.from(line, (character) => (separators.includes(character) ? '\n' : character))
            .join('')
            .split('\n');
    const rows = [...call.inputs()].flatMap(({ text }) =>
      call
        .lines(text)
        .filter((line) => line.trim() !== '')
        .map(split),
    );
    const widths: number[] = [];
    for (const row of rows)
      for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
    const gap = call.value('o') ?? '  ';
    checkLength(widths.length * gap.length);
    for (const row of rows)
      call.out(
        `${widths.map((width, i) => (row[i] ?? '').padEnd(i + 1 < widths.length ? width : 0)).join(gap)}\n`,
      );
  },
);

export const fold: Tool = defineTool(
  { short: 'w:sb', long: 'width=w spaces=s bytes=b', numeric: 'w' },
  (call) => {
    const width = call.count('w') ?? 80;
    if (width === 0) throw new ToolError("invalid number of columns: '0'");
    const columnAfter = (at: number, character: string) =>
      character === '\t' && !call.has('b') ? at + 8 - (at % 8) : at + 1;
    for (const { text } of call.inputs()) {
      let [row, at] = ['', 0];
      for (const character of text) {
        while (character !== '\n' && row !== '' && columnAfter(at, character) > width) {
          const end =
            (call.has('s') && Math.max(row.lastIndexOf(' '), row.lastIndexOf('\t')) + 1) || row.length;
          call.out(`${row.slice(0, end)}\n`);
          row = row.slice(end);
          at = Array.from(row).reduce(columnAfter, 0);
        }
        row += character;
        at = columnAfter(at, character);
        if (character !== '\n') continue;
        call.out(row);
        [row, at] = ['', 0];
      }
      call.out(row);
    }
  },
);

export const comm: Tool = defineTool({ short: '123', notSimulated: 'z' }, (call) => {
  const [left, right] = [...call.inputs(call.expectOperands(2, 2))].map(({ text }) =>
    call.lines(text).reverse(),
  );
  if (left === undefined || right === undefined) return;
  const isSorted = (lines: readonly string[]) =>
    lines.every((line, i) => i === 0 || line <= (lines[i - 1] as string));
  const isInOrder = isSorted(left) && isSorted(right);
  let hasUnpaired = false;
  while (left.length + right.length > 0) {
    const [a = '', b = ''] = [left.at(-1), right.at(-1)];
    const order = left.length * right.length === 0 ? right.length - left.length : compareText(a, b);
    const place = '132'.charAt(Math.sign(order) + 1);
    hasUnpaired ||= order !== 0;
    if (order <= 0) left.pop();
    if (order >= 0) right.pop();
    const indent = ['1', '2'].filter((before) => before < place && !call.has(before)).length;
    if (!call.has(place)) call.out(`${'\t'.repeat(indent)}${order > 0 ? b : a}\n`);
  }
  if (call.isGnu && hasUnpaired && !isInOrder) call.warn('input is not in sorted order');
});
