import { skimFile } from '../../../base/encoding/decode-text.ts';
import { LIMITS } from '../../../base/limits.ts';
import { LAB_FILE_LENGTH_MAX, splitLabFile } from '../../../labs/format/lab-file.ts';
import { readUserFile } from '../../session/read-user-file.ts';
import type { Session } from '../../session/session.ts';
import { openRunFile } from '../assignments/open-run-file.ts';
import { isRunFile } from '../assignments/run-file.ts';
import { showError, startLab } from '../state/actions.ts';

/** Starts a random variant of a `.lab` file, or lists the file's problems. A run's file is continued. */
export async function openLabFile(session: Session, file: File): Promise<void> {
  if (isRunFile(await skimFile(file))) {
    const text = await readUserFile(session, file, LIMITS.classFileInBytes);
    return text === null ? undefined : openRunFile(session, text);
  }
  // A character takes at most four bytes, so a file over the limit is still recognized.
  const content = await readUserFile(session, file, LAB_FILE_LENGTH_MAX * 4 + 4);
  if (content === null) return;
  const { source, problems } = splitLabFile(file.name, content);
  if (problems.length === 0) return startLab(session, { id: source.id, source });
  showError(session, { text: { code: 'lab.error.invalid', params: { id: source.id } }, problems });
}
