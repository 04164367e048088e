import { LAB_FILE_LENGTH_MAX, splitLabFile } from '../../../labs/format/lab-file.ts';
import { readUserFile } from '../../session/read-user-file.ts';
import type { Session } from '../../session/session.ts';
import { showError, startLab } from '../state/actions.ts';

/** Starts a random variant of a `.lab` file, or lists the file's problems. */
export async function openLabFile(session: Session, file: File): Promise<void> {
  // A character takes at most four bytes, so a file over the limit is still recognized.
  const content = await readUserFile(session, file, LAB_FILE_LENGTH_MAX * 4 + 4);
  if (content === null) return;
  const { source, problems } = splitLabFile(file.name, content);
  if (problems.length === 0) return startLab(session, { id: source.id, source });
  showError(session, { text: { code: 'lab.error.invalid', params: { id: source.id } }, problems });
}
