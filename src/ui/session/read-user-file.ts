import { EncodingError, readTextUpTo } from '../../base/encoding/decode-text.ts';
import type { Session } from './session.ts';

/** Reads a file that the user chose or dropped. Null, with a notice that says why, if it cannot be decoded. */
export async function readUserFile(
  session: Session,
  file: Blob,
  bytesMax = file.size,
): Promise<string | null> {
  try {
    return await readTextUpTo(file, bytesMax);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    session.say({ id: 'file', tone: 'problem', text: error.text });
    return null;
  }
}
