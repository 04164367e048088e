import { LESSON_FILE_MAX } from '../../../lessons/lesson-file.ts';
import type { Session } from '../../session/session.ts';
import { openLessonFile } from './open-lesson.ts';

/** Opens a file of any kind that this page writes: a moment and a trace are JSON, a lesson is not. */
export async function openFile(session: Session, file: File): Promise<void> {
  const start = await file.slice(0, 100).text();
  if (!/^\s*(?:\[\s*)?\{/.test(start)) {
    // One byte more than is allowed, so that its length can be told.
    return openLessonFile(session, file.name, await file.slice(0, LESSON_FILE_MAX * 4).text());
  }
  const [{ readMomentFile }, { openBeside }, { compareRuns, showUnread }, { Unreadable }] = await Promise.all(
    [
      import('../share/read-moment-file.ts'),
      import('../share/open-beside.ts'),
      import('../../session/link/open-moment.ts'),
      import('../../session/link/unreadable.ts'),
    ],
  );
  try {
    const moment = await readMomentFile(file);
    await openBeside(session, moment);
    // Files are kept for long, and the run is computed again: a later release may come to another one.
    await compareRuns(session, moment);
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    showUnread(session, error);
  }
}
