/** Hex dumps, in the formats that people use to look for a stray newline or into etcd. */
import type { Tool } from '../../tool.ts';
import { fromByteString, toByteString } from '../support/bytes.ts';
import { defineTool, type Invocation, notSimulated } from '../support/invocation.ts';

const digits = (value: number, radix: number, width: number) => value.toString(radix).padStart(width, '0');
const hexBytes = (bytes: string) => Array.from(bytes, (byte) => digits(byte.charCodeAt(0), 16, 2));
const printable = (bytes: string) => bytes.replace(/[^ -~]/g, '.');

function readBytes(call: Invocation, limitOption: string): string {
  const limit = call.count(limitOption);
  return toByteString(call.tryRead(call.expectOperands(0, 1)[0] ?? '-', '%s', limit) ?? '').slice(0, limit);
}

/** With `squeezes`, one `*` stands for the rows that repeat the one before. */
function printRows(
  call: Invocation,
  bytes: string,
  size: number,
  squeezes: boolean,
  format: (row: string, offset: number) => string,
): void {
  const rowAt = (offset: number) => (offset < 0 ? '' : bytes.slice(offset, offset + size));
  const repeats = (offset: number) => squeezes && rowAt(offset) === rowAt(offset - size);
  for (let offset = 0; offset < bytes.length; offset += size) {
    if (!repeats(offset)) call.out(`${format(rowAt(offset), offset)}\n`);
    else if (!repeats(offset - size)) call.out('*\n');
  }
}

export const hexdump: Tool = defineTool({ short: 'Cvn:', notSimulated: 'bcdefLosx' }, (call) => {
  if (!call.has('C')) throw notSimulated('a format other than -C');
  const bytes = readBytes(call, 'n');
  printRows(call, bytes, 16, !call.has('v'), (row, offset) => {
    const halves = [row.slice(0, 8), row.slice(8)].map((half) => hexBytes(half).join(' ').padEnd(23));
    return `${digits(offset, 16, 8)}  ${halves.join('  ')}  |${printable(row)}|`;
  });
  if (bytes !== '') call.out(`${digits(bytes.length, 16, 8)}\n`);
});

export const xxd: Tool = defineTool({ short: 'prl:', notSimulated: 'abcCdeEginosu' }, (call) => {
  const bytes = readBytes(call, 'l');
  if (call.has('r')) {
    if (!call.has('p')) throw notSimulated('-r without -p');
    const decoded = bytes
      .replace(/[^\da-f]/gi, '')
      .replace(/..?/g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));
    call.out(fromByteString(decoded));
  } else if (call.has('p')) printRows(call, bytes, 30, false, (row) => hexBytes(row).join(''));
  else
    printRows(
      call,
      bytes,
      16,
      false,
      (row, offset) =>
        `${digits(offset, 16, 8)}: ${hexBytes(row).join('').replace(/.{4}/g, '$& ').padEnd(40)} ${printable(row)}`,
    );
});

function characterName(byte: string): string {
  const code = byte.charCodeAt(0);
  const letter = code === 0 ? '0' : 'abtnvfr'[code - 7];
  return letter === undefined ? byte.replace(/[^ -~]/, digits(code, 8, 3)) : `\\${letter}`;
}

export const od: Tool = defineTool({ short: 'cvA:t:N:', notSimulated: 'abdfijlosSwx' }, (call) => {
  const [type, ...others] = [...call.values('t'), ...call.values('c').map(() => 'c')];
  if ((type !== 'c' && type !== 'x1') || others.length > 0)
    throw notSimulated('a format other than -c or -t x1');
  const base = call.value('A') ?? 'o';
  const address = (offset: number) =>
    base === 'n' ? '' : base === 'x' ? digits(offset, 16, 6) : digits(offset, base === 'd' ? 10 : 8, 7);
  const bytes = readBytes(call, 'N');
  printRows(call, bytes, 16, !call.has('v'), (row, offset) => {
    const cells = type === 'c' ? Array.from(row, (byte) => characterName(byte).padStart(3)) : hexBytes(row);
    return `${address(offset)} ${cells.join(' ')}`;
  });
  if (base !== 'n') call.out(`${address(bytes.length)}\n`);
});
