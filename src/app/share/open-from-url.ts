/** Opens the link in the page's address, or shows why it is invalid. */
import { fetchLesson } from '../../ui/learn/editor/open-lesson.ts';
import { startLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { showLinkError } from '../../ui/session/open-moment.ts';
import type { Loader } from '../../ui/session/places/loader.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { decodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { openMoment } from './open-moment.ts';
import { readSharedState } from './open-state.ts';

/** `?lesson=` names a lesson file beside the page, which the fragment may then refer to. */
export async function openLink(loader: Loader, { searchParams, hash }: URL): Promise<void> {
  const { session } = loader;
  const from = searchParams.get('lesson');
  const lesson = from === null ? null : await loader.wait(() => fetchLesson(session, from));
  if (from !== null && lesson === null) return;
  if (lesson !== null && /^#?(?:map)?$/.test(hash)) return void startLesson(session, lesson.id);
  try {
    const moment = await loader.wait(() => (/^#v\d/.test(hash) ? decodeMomentHash(hash) : null));
    if (moment !== null) return void openMoment(session, moment);
    const open = await loader.wait(() => readSharedState(session, hash));
    void open();
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    showLinkError(session, error);
  }
}
