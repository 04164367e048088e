import { saveFile } from '../../ui/kit/save-file.ts';
import { currentMomentRecord } from '../../ui/session/current-moment.ts';
import type { Session } from '../../ui/session/session.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { encodeMomentFile } from '../../ui/storage/link/url-hash.ts';

const FILE_NAME = 'kube-orrery-private-copy.json';

/** Saves the current branch with all its files and credentials. For a run that is past a limit, the share dialog opens and says which. */
export async function savePrivateCopy(session: Session): Promise<void> {
  try {
    saveFile(FILE_NAME, encodeMomentFile(await currentMomentRecord(session)), 'application/json');
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    session.set({ overlay: 'share' });
  }
}
