/** The running lesson, and the step that it is at. */
import { useEffect, useState } from 'react';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { useSession, useSessionState, useStoryStep } from '../session/hooks.ts';
import { isPlaceReady, lessonOf } from '../session/place.ts';
import type { Session } from '../session/session.ts';
import { loadAnyLesson } from './custom-lessons.ts';
import { lessonMomentAt, type LessonNarration, lessonNarrationOf } from './lesson-narration.ts';

/** A built-in or imported lesson; null until it has loaded, and if there is none with this ID. */
export function useLesson(id: string | null): Lesson | null {
  const [lesson, setLesson] = useState<Lesson | null>(null);
  useEffect(() => {
    if (id === null) return undefined;
    let isWanted = true;
    void loadAnyLesson(id).then((found) => isWanted && setLesson(found ?? null));
    return () => {
      isWanted = false;
    };
  }, [id]);
  return lesson?.id === id ? lesson : null;
}

export const useCurrentLesson = (): Lesson | null =>
  useLesson(useSessionState((state) => (isPlaceReady(state) ? lessonOf(state) : null)));

/** A narration caches its progress in one trace. */
const narrations = new WeakMap<object, { readonly lesson: Lesson; readonly narration: LessonNarration }>();

/** The lesson's steps so far, and the one at the playhead. */
export function lessonPosition(
  { wholeTrace, playhead }: Session,
  lesson: Lesson,
): {
  readonly moments: readonly LessonMoment[];
  readonly moment: LessonMoment | undefined;
  readonly index: number;
} {
  const known = narrations.get(wholeTrace);
  const narration = known?.lesson === lesson ? known.narration : lessonNarrationOf(lesson);
  narrations.set(wholeTrace, { lesson, narration });
  const { moments } = narration.progress(wholeTrace);
  const moment = lessonMomentAt(moments, playhead.us);
  return { moments, moment, index: moment === undefined ? -1 : lesson.steps.indexOf(moment.step) };
}

/** The index of the lesson's step at the playhead; -1 without a lesson. */
export function useStepIndex(lesson: Lesson | null): number {
  const session = useSession();
  // A step begins with its motion, before its event.
  const step = useStoryStep();
  if (lesson === null) return -1;
  return step?.kind === 'lesson' ? step.position.step - 1 : lessonPosition(session, lesson).index;
}
