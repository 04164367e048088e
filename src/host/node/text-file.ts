import { readFileSync } from 'node:fs';
import { getSystemErrorMap } from 'node:util';
import { decodeText } from '../../base/encoding/user-text.ts';

/** Reads a user's file in UTF-8 or UTF-16. Throws an Error that names the file and the cause. */
export function readTextFile(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (cause) {
    const { errno = 0 } = cause as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.[1] ?? 'it is too large';
    throw new Error(`cannot read ${path}: ${reason}`, { cause });
  }
}
