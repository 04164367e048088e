import { EncodingError, readTextUpTo } from '../../base/encoding/decode-text.ts';
import type { Session } from './session.ts';
import { divertSnapshot } from './snapshot-files.ts';

/** Reads a file that the user chose or dropped. Null if it opens as a snapshot, or, with a notice, if it cannot be decoded. */
export async function readUserFile(
  session: Session,
  file: Blob,
  bytesMax = file.size,
): Promise<string | null> {
  if (await divertSnapshot([file instanceof File ? file : new File([file], '')])) return null;
  try {
    return await readTextUpTo(file, bytesMax);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    session.say({ id: 'file', tone: 'problem', text: error.text });
    return null;
  }
}
