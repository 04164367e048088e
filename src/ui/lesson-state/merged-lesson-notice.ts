/** The run of a merged lesson opens as an ordinary run, with a way into the lesson that replaces it. */
import { lessonCardOf } from '../../lessons/catalog.ts';
import { MERGED_LESSONS } from '../../lessons/merged-lessons.ts';
import type { Session } from '../session/session.ts';
import { isBranchOfLesson } from './lesson-branches.ts';
import { resumeLesson } from './lesson-lifecycle.ts';
import { savedProgressOf } from './progress.ts';

const ID = 'merged-lesson';

/** A lesson may have taken over the title of the one it replaces. Then only the saved progress tells their runs apart. */
function isRunOfMerged(session: Session, id: string, into: string): boolean {
  const { branch } = session.state;
  if (!isBranchOfLesson(session, branch, id)) return false;
  if (!isBranchOfLesson(session, branch, into)) return true;
  return savedProgressOf(id).branch === branch && savedProgressOf(into).branch !== branch;
}

export function updateMergedLessonNotice(session: Session): void {
  const [former] = [...MERGED_LESSONS].find(([id, { into }]) => isRunOfMerged(session, id, into)) ?? [];
  const card = lessonCardOf(former ?? '');
  if (card === undefined) return session.unsay(ID);
  session.say({
    id: ID,
    tone: 'note',
    text: { code: 'lessons.merged', params: { title: card.title[session.state.locale] } },
    back: { label: { code: 'lessons.merged.open' }, go: () => void resumeLesson(session, card.id) },
  });
}
