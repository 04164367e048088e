/** Released lessons that are now part of another. Their addresses, playlists and progress lead there. */
import table from './merged-lessons.json' with { type: 'json' };

interface MergedLesson {
  readonly into: string;
  /** Each of its steps, in order, with the step that now covers it. */
  readonly steps: Readonly<Record<string, string>>;
  /** Steps that `lesson@5` did not count. */
  readonly unnumbered: readonly string[];
  /** Steps that the page no longer showed, and so did not count. */
  readonly replaced: readonly string[];
}

export const MERGED_LESSONS: ReadonlyMap<string, MergedLesson> = new Map(Object.entries(table));

export const currentLessonId = (id: string): string => MERGED_LESSONS.get(id)?.into ?? id;

/** An unknown step stays as it is, so that an error can name it. */
export const currentStepId = (lesson: string, step: string): string =>
  new Map(Object.entries(MERGED_LESSONS.get(lesson)?.steps ?? {})).get(step) ?? step;

/** The step that each number of a merged lesson leads to: a permanent number, or else the one that was on screen. */
export function mergedStepsOf(id: string, isPermanent: boolean): readonly string[] {
  const { steps = {}, unnumbered = [], replaced = [] } = MERGED_LESSONS.get(id) ?? {};
  const skipped = isPermanent ? unnumbered : replaced;
  return Object.entries(steps).flatMap(([former, step]) => (skipped.includes(former) ? [] : step));
}
