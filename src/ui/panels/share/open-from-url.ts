/** Opens the state in the page's URL, or shows why it is invalid. */
import { showLinkError } from '../../session/open-moment.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import type { Session } from '../../session/session.ts';
import { openSharedState } from './open-state.ts';

/** Opens what stands in the page's address, and says why where it is nothing. */
export async function openStateFromUrl(session: Session, text: string): Promise<void> {
  try {
    await openSharedState(session, text);
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    showLinkError(session, error);
  }
}
