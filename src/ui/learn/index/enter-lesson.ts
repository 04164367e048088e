/** Every way from Learn's home into a lesson. */
import { FIRST_PAGE } from '../../../lessons/course.ts';
import { resumeLesson, startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { savedProgressOf } from '../../lesson-state/progress.ts';
import { goTo } from '../../session/places/navigator.ts';
import type { Session } from '../../session/session.ts';
import { isInProgress } from './next-lesson.ts';

export function startFromBeginning(session: Session, id: string): void {
  void startLesson(session, id);
}

export function startOrContinue(session: Session, id: string): void {
  if (id === FIRST_PAGE) return void goTo(session, { kind: 'first-page' });
  if (!isInProgress(savedProgressOf(id))) return startFromBeginning(session, id);
  void resumeLesson(session, id);
}
