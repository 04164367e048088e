import type { Lesson } from '../../../lessons/format/lesson.ts';

/** The files of all of a lesson's actions, by name. */
export const filesOf = (lesson: Lesson | null): ReadonlyMap<string, string> =>
  new Map(
    [...(lesson?.setup ?? []), ...(lesson?.steps ?? [])]
      .flatMap(({ acts }) => acts)
      .flatMap((action) => (action.kind === 'kubectl' ? Object.entries(action.files) : [])),
  );
