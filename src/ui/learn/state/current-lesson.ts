/** The running lesson, and the step that it is at. */
import { useEffect, useState } from 'react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { useSessionState } from '../../session/hooks.ts';
import { loadAnyLesson } from './custom-lessons.ts';
import { lessonTextCode } from './lesson-narration.ts';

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

export const useCurrentLesson = (): Lesson | null => useLesson(useSessionState((state) => state.lesson));

export const isLessonStep = ({ what }: StoryStep): boolean => what.code.startsWith('lesson.');

/** The index of the lesson's step at `us`; -1 before the first. */
export function stepIndexAt(lesson: Lesson, storySteps: readonly StoryStep[], us: number): number {
  const current = storySteps.findLast((step) => step.atUs <= us && isLessonStep(step));
  return lesson.steps.findIndex(({ text }) => lessonTextCode(lesson, text) === current?.what.code);
}
