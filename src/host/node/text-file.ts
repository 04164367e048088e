import { readFileSync } from 'node:fs';
import { getSystemErrorMap } from 'node:util';
import { decodeText, EncodingError } from '../../base/encoding/decode-text.ts';

/** Reads a user's file. Throws an Error that names the file and the cause. */
export function readTextFile(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (cause) {
    if (cause instanceof EncodingError) throw new Error(`cannot read ${path}: ${cause.message}`, { cause });
    const { errno = 0 } = cause as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.[1] ?? 'it is too large';
    throw new Error(`cannot read ${path}: ${reason}`, { cause });
  }
}
