import { skimFile } from '../../base/encoding/decode-text.ts';
import { LESSON_FILE_MAX } from '../../lessons/format/lesson-file.ts';
import { readUserFile } from '../../ui/session/read-user-file.ts';
import type { Session } from '../../ui/session/session.ts';
import { openLessonFile } from '../../ui/learn/editor/open-lesson.ts';

/** Opens any file that the page writes: a playlist, a lesson, or a moment or trace, which are JSON. */
export async function openFile(session: Session, file: File): Promise<void> {
  const start = await skimFile(file);
  if (/\.playlist\b/.test(file.name) || /^playlist:/m.test(start)) {
    const { openPlaylistFile } = await import('../../ui/lecture/playlist/open-playlist.ts');
    return openPlaylistFile(session, file);
  }
  if (!/^\s*(?:\[\s*)?\{/.test(start)) {
    // One byte more than is allowed, so that its length can be told.
    const content = await readUserFile(session, file, LESSON_FILE_MAX * 4);
    return content === null ? undefined : openLessonFile(session, file.name, content);
  }
  const [{ readMomentFile }, { openAsBranch }, { showLinkError }, { UnreadableLinkError }] =
    await Promise.all([
      import('./read-moment-file.ts'),
      import('./open-moment.ts'),
      import('../../ui/session/open-moment.ts'),
      import('../../ui/storage/link/unreadable-link-error.ts'),
    ]);
  try {
    await openAsBranch(session, await readMomentFile(file));
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    showLinkError(session, error);
  }
}
