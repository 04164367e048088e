/** Reads the link in the page's address, or shows why it is invalid. */
import { startLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { showLinkError } from '../../ui/session/open-moment.ts';
import type { Loader } from '../../ui/session/places/loader.ts';
import { goTo } from '../../ui/session/places/navigator.ts';
import { isRunLink } from '../../ui/storage/link/run-query.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { decodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { openMoment } from './open-moment.ts';
import { readSharedState } from './open-state.ts';

/**
 * Returns the function that opens the link, or null if it is invalid. `?lesson=` names a lesson file beside the
 * page, which the fragment may then refer to.
 */
export async function readLink(loader: Loader, { searchParams, hash }: URL): Promise<(() => unknown) | null> {
  const { session } = loader;
  if (await loader.wait(() => isRunLink(hash))) return () => goTo(session, { kind: 'run', hash });
  const from = searchParams.get('lesson');
  const lesson =
    from === null
      ? null
      : await loader.wait(async () =>
          (await import('../../ui/learn/editor/open-lesson.ts')).fetchLesson(session, from),
        );
  if (from !== null && lesson === null) return null;
  if (lesson !== null && /^#?(?:map)?$/.test(hash)) return () => startLesson(session, lesson.id);
  try {
    const moment = await loader.wait(() => (/^#v\d/.test(hash) ? decodeMomentHash(hash) : null));
    if (moment !== null) return () => openMoment(session, moment);
    return await loader.wait(() => readSharedState(session, hash));
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    showLinkError(session, error);
    return null;
  }
}
