/** Every way from Learn's home into a lesson. */
import { FIRST_PAGE } from '../../../lessons/course.ts';
import { resumeLesson, startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { savedProgressOf } from '../../lesson-state/progress.ts';
import type { Session } from '../../session/session.ts';
import { isInProgress } from './next-lesson.ts';

export function startFromBeginning(session: Session, id: string): void {
  session.set({ isOnLearnHome: false });
  void startLesson(session, id);
}

export function startOrContinue(session: Session, id: string): void {
  if (id === FIRST_PAGE) return session.set({ isOnFirstPage: true });
  if (!isInProgress(savedProgressOf(id))) return startFromBeginning(session, id);
  session.set({ isOnLearnHome: false });
  void resumeLesson(session, id);
}
