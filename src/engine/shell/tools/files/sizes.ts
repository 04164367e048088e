/** Tools that make files of a given size. Large files of zeros take no memory; see `FileSystem.allocate`. */
import type { Tool } from '../../tool.ts';
import { fromByteString, parseSize, toByteString } from '../support/bytes.ts';
import { checkLength, defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';

/** Beyond this size, `dd` stores only the length of what it reads from an endless device. */
const STORED_MAX_IN_BYTES = 2 ** 16;
const HARMLESS_FLAGS = ['fsync', 'fdatasync', 'notrunc', 'noerror', 'direct', 'dsync', 'fullblock'];

function sizeOf(call: Invocation, typed: string): number {
  const size = parseSize(typed);
  if (size === undefined) throw new ToolError(`invalid number${call.wording(':', '')} '${typed}'`);
  return size;
}

export const truncate: Tool = defineTool(
  { short: 's:c', long: 'size=s no-create=c', notSimulated: 'or', gnuOnly: '-' },
  (call) => {
    const typed = call.value('s');
    if (typed === undefined) throw new ToolError("you must specify either '--size' or '--reference'");
    const sign = call.isGnu && /^[+-]/.test(typed) ? Number(`${typed[0]}1`) : 0;
    const size = sizeOf(call, typed.slice(Math.abs(sign)));
    for (const name of call.expectOperands(1)) {
      const old = call.files.stat(call.path(name))?.sizeInBytes;
      if (old === undefined && call.has('c')) continue;
      const wanted = sign === 0 ? size : Math.max(0, (old ?? 0) + sign * size);
      call.attempt(
        `cannot open '${name}' for writing`,
        () => call.files.allocate(call.path(name), wanted),
        `${name}: open`,
      );
    }
  },
);

export const fallocate: Tool = defineTool(
  { short: 'l:o:', long: 'length=l offset=o', notSimulated: 'cdinpxz' },
  (call) => {
    const [name = ''] = call.expectOperands(1, 1);
    const typed = call.value('l');
    if (typed === undefined) throw new ToolError('no length argument specified');
    const size = Math.max(
      sizeOf(call, typed) + sizeOf(call, call.value('o') ?? '0'),
      call.files.stat(call.path(name))?.sizeInBytes ?? 0,
    );
    call.attempt(
      `cannot open ${name}`,
      () => call.files.allocate(call.path(name), size),
      `can't open '${name}'`,
    );
  },
);

function ddSettings(call: Invocation): ReadonlyMap<string, string> {
  return new Map(
    call.operands.map((operand) => {
      const [, name = '', value = ''] = /^(\w+)=([^]*)$/.exec(operand) ?? [];
      const isFlagList = ['conv', 'iflag', 'oflag'].includes(name);
      if (
        ['ibs', 'obs', 'cbs'].includes(name) ||
        (isFlagList && !value.split(',').every((flag) => HARMLESS_FLAGS.includes(flag)))
      )
        throw notSimulated(operand);
      if (!isFlagList && !['if', 'of', 'bs', 'count', 'skip', 'seek', 'status'].includes(name))
        throw new ToolError(`unrecognized operand '${operand}'`);
      return [name, value];
    }),
  );
}

/** Writes bytes at an offset. Without `keepsRest`, the file ends after them. */
function writeAt(call: Invocation, name: string, bytes: string, offset: number, keepsRest: boolean): void {
  const isKept = (offset > 0 || keepsRest) && call.files.stat(call.path(name))?.type === 'file';
  if (bytes === '' && offset > 0 && !keepsRest) return call.files.allocate(call.path(name), offset);
  checkLength(offset);
  const old = isKept ? toByteString(call.read(call.path(name))) : '';
  call.write(
    name,
    fromByteString(
      old.slice(0, offset).padEnd(offset, '\0') + bytes + (keepsRest ? old.slice(offset + bytes.length) : ''),
    ),
  );
}

/** Returns the number of bytes copied, or undefined after an error. */
function copyBlocks(
  call: Invocation,
  settings: ReadonlyMap<string, string>,
  blockSize: number,
): number | undefined {
  const [input, output] = [settings.get('if') ?? '-', settings.get('of') ?? '/dev/stdout'];
  const [wanted, skip = 0, seek = 0] = ['count', 'skip', 'seek'].map((name) =>
    settings.has(name) ? sizeOf(call, settings.get(name) as string) * blockSize : undefined,
  );
  const isEndless = /^\/dev\/(?:zero|u?random)$/.test(call.path(input));
  if (isEndless && wanted === undefined) throw notSimulated(`reading ${input} without count=`);
  const tryWrite = (write: () => void) =>
    call.succeeds(`failed to open '${output}'`, write, `can't open '${output}'`);
  if (isEndless && (wanted ?? 0) > STORED_MAX_IN_BYTES && call.path(output) !== '/dev/stdout') {
    if (!tryWrite(() => writeAt(call, output, '', seek, false))) return undefined;
    return call.succeeds(`error writing '${output}'`, () =>
      call.files.allocate(call.path(output), seek + (wanted ?? 0)),
    )
      ? wanted
      : undefined;
  }
  const text = call.tryRead(input, "failed to open '%s'", wanted);
  if (text === undefined) return undefined;
  const bytes = toByteString(text)
    .slice(isEndless ? 0 : skip)
    .slice(0, wanted);
  return tryWrite(() =>
    writeAt(call, output, bytes, seek, settings.get('conv')?.includes('notrunc') === true),
  )
    ? bytes.length
    : undefined;
}

export const dd: Tool = defineTool({ short: '' }, (call) => {
  const settings = ddSettings(call);
  const blockSize = sizeOf(call, settings.get('bs') ?? '512');
  if (blockSize === 0) throw new ToolError("invalid number: '0'");
  const size = copyBlocks(call, settings, blockSize);
  if (size === undefined || settings.get('status') === 'none') return;
  const records = `${Math.floor(size / blockSize)}+${Number(size % blockSize > 0)} records`;
  // The real tool adds the time and the speed, which the model does not have.
  call.context.err(
    `${records} in\n${records} out\n${settings.get('status') === 'noxfer' ? '' : `${size} bytes copied\n`}`,
  );
});
