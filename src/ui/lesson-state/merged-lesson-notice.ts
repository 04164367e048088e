/** The run of a merged lesson opens as an ordinary run, with a way into the lesson that replaces it. */
import { lessonCardOf } from '../../lessons/catalog.ts';
import { MERGED_LESSONS } from '../../lessons/merged-lessons.ts';
import type { Session } from '../session/session.ts';
import { isBranchOfLesson, resumeLesson } from './lesson-lifecycle.ts';

const ID = 'merged-lesson';

export function updateMergedLessonNotice(session: Session): void {
  const former = [...MERGED_LESSONS.keys()].find((id) => isBranchOfLesson(session, session.state.branch, id));
  const card = lessonCardOf(former ?? '');
  if (card === undefined) return session.unsay(ID);
  session.say({
    id: ID,
    tone: 'note',
    text: { code: 'lessons.merged', params: { title: card.title[session.state.locale] } },
    back: { label: { code: 'lessons.merged.open' }, go: () => void resumeLesson(session, card.id) },
  });
}
