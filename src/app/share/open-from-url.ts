/** Opens the state in the page's URL, or shows why it is invalid. */
import { currentLessonId } from '../../lessons/merged-lessons.ts';
import { showLinkError } from '../../ui/session/open-moment.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import type { Session } from '../../ui/session/session.ts';
import { loadAnyLesson } from '../../ui/lesson-state/custom-lessons.ts';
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

/** Reports `#lessons/ID` with an unknown ID, for which the index would silently show another lesson. */
export async function checkLessonInUrl(session: Session, id: string): Promise<void> {
  if ((await loadAnyLesson(currentLessonId(id))) === undefined)
    showLinkError(session, new UnreadableLinkError({ code: 'state.bad.lesson', params: { lesson: id } }));
}
