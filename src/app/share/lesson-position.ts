/** The session's current position in its lesson. */
import { lessonOf } from '../../ui/session/place.ts';
import type { Session } from '../../ui/session/session.ts';
import { loadAnyLesson, customLessons } from '../../ui/lesson-state/custom-lessons.ts';
import { lessonNarrationOf } from '../../ui/lesson-state/lesson-narration.ts';
import type { StepReference } from './step-reference.ts';

interface InLesson {
  /** The step that is told at the playhead; null without a lesson. */
  readonly place: StepReference | null;
  /** What its branch has to be called where it goes on; empty without a lesson. */
  readonly branch: string;
  /** Address of the page that knows this lesson. */
  readonly page: string;
  /** The lesson came as a file, which no address leads to. */
  readonly needsFile: boolean;
}

/** Where in a lesson the session stands, if it tells one. */
export async function currentLessonPosition(session: Session): Promise<InLesson> {
  const page = location.href.replace(/#.*$/s, '');
  const id = lessonOf(session.state);
  const lesson = id === null ? undefined : await loadAnyLesson(id);
  if (lesson === undefined) return { place: null, branch: '', page, needsFile: false };
  const { moments } = lessonNarrationOf(lesson).progress(session.wholeTrace);
  const step = moments.filter(({ atUs }) => atUs <= session.playhead.us).length;
  const from = customLessons().find(({ card }) => card.id === lesson.id)?.from;
  return {
    place: step === 0 ? null : { lesson: lesson.id, step, isPermanent: false },
    branch: lesson.texts[session.state.locale].title,
    // One that came as a file is fetched first, where it lies beside the page.
    page: from ? `${page.replace(/\?.*$/s, '')}?lesson=${encodeURIComponent(from)}` : page,
    needsFile: from === '',
  };
}
