import { Gunzip, gzipSync } from 'fflate';
import type { Tool } from '../../tool.ts';
import { bytesOf, byteStringOf, fromByteString, toByteString } from '../support/bytes.ts';
import { checkLength, defineTool, type Invocation, ToolError } from '../support/invocation.ts';

/** Small enough that one chunk cannot expand far past the size limit. */
const CHUNK_IN_BYTES = 1024;

export const isCompressed = (bytes: string): boolean => bytes.startsWith('\x1f\x8b');

/** Without `mtime`, the library would store the host's clock. */
export const compress = (bytes: string): string => byteStringOf(gzipSync(bytesOf(bytes), { mtime: 0 }));

export function decompress(call: Invocation, bytes: string, name: string): string {
  if (!isCompressed(bytes)) throw new ToolError(call.wording(`${name}: not in gzip format`, 'invalid magic'));
  let out = '';
  const stream = new Gunzip((chunk) => {
    out += byteStringOf(chunk);
  });
  for (let at = 0; at < bytes.length; at += CHUNK_IN_BYTES) {
    try {
      stream.push(bytesOf(bytes.slice(at, at + CHUNK_IN_BYTES)), at + CHUNK_IN_BYTES >= bytes.length);
    } catch {
      throw new ToolError(`${name}: invalid compressed data`);
    }
    checkLength(out.length);
  }
  call.spendBytes(out.length);
  return out;
}

/** Also `gunzip` and `zcat`. */
export const gzip: Tool = defineTool(
  {
    short: 'cdfkn',
    long: 'stdout=c decompress=d force=f keep=k no-name=n',
    notSimulated: 'lNqrStv123456789',
  },
  (call) => {
    const expands = call.has('d') || call.context.name !== 'gzip';
    for (const { name, text } of call.inputs()) {
      const bytes = toByteString(text);
      const result = fromByteString(
        expands ? decompress(call, bytes, name === '-' ? 'stdin' : name) : compress(bytes),
      );
      if (name === '-' || call.has('c') || call.context.name === 'zcat') call.out(result);
      else
        replaceFile(
          call,
          name,
          expands ? name.replace(/\.gz$/, '').replace(/\.tgz$/, '.tar') : `${name}.gz`,
          result,
        );
    }
  },
);

function replaceFile(call: Invocation, name: string, target: string, text: string): void {
  const { files } = call;
  if (target === name) return call.warn(`${name}: unknown suffix -- ignored`);
  if (files.lstat(call.path(target)) !== undefined && !call.has('f'))
    return call.warn(`${target} already exists; not overwritten`);
  call.attempt(target, () => {
    call.write(target, text);
    files.chmod(call.path(target), call.stat(name).mode);
    if (!call.has('k')) files.remove(call.path(name));
  });
}
