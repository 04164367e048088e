import { mergedStepNumber } from '../../lessons/catalog.ts';
import { MERGED_LESSONS } from '../../lessons/merged-lessons.ts';
import { localValue } from '../kit/local-value.ts';

/**
 * What the browser remembers of a lesson: the branch it runs on, whether it was ever finished, and what the
 * reader said to its questions.
 */
export interface SavedLessonProgress {
  readonly branch: string;
  /** The world of that branch; empty if it was begun before this was remembered. */
  readonly world: string;
  readonly isDone: boolean;
  /** The reader left it to play on: a way back is offered. */
  readonly isLeft: boolean;
  readonly said: Readonly<Record<string, string>>;
  /** Questions to which the run's own answer was read. */
  readonly read: readonly string[];
  /** How far the reader has come: the number of the step that was told last, 0 = none. */
  readonly step: number;
  /** Whether the reader was right, by question; what was right once stays so. */
  readonly right: Readonly<Record<string, boolean>>;
}

export type ProgressByLesson = Readonly<Record<string, SavedLessonProgress>>;

/** Stands in `said` for a question whose answer the presenter revealed. */
export const NO_ANSWER = '';

const KEY = 'kube-orrery.demos';
export const NO_PROGRESS: SavedLessonProgress = {
  branch: '',
  world: '',
  isDone: false,
  isLeft: false,
  said: {},
  read: [],
  step: 0,
  right: {},
};

const stored = localValue<ProgressByLesson>(KEY, (value) =>
  typeof value === 'object' && value !== null
    ? withMergedLessons(
        Object.fromEntries(Object.entries(value).map(([id, entry]) => [id, progressOf(entry)])),
      )
    : {},
);

/** What was done in a merged lesson counts for the one that replaces it. The old entry stays as it is. */
export function withMergedLessons(progress: ProgressByLesson): ProgressByLesson {
  const all = { ...progress };
  for (const [id, { into }] of MERGED_LESSONS) {
    const [former, own] = [progress[id], all[into] ?? NO_PROGRESS];
    if (former === undefined) continue;
    const step = own.step === 0 && own.branch === '' ? mergedStepNumber(id, former.step) : own.step;
    all[into] = { ...own, step, isDone: own.isDone || former.isDone };
  }
  return all;
}

/** Turns any stored value into valid progress. */
function progressOf(value: unknown): SavedLessonProgress {
  if (typeof value !== 'object' || value === null) return NO_PROGRESS;
  const { branch, world, isDone, isLeft, said, read, step, right } = value as Readonly<
    Record<string, unknown>
  >;
  const entriesOf = (answers: unknown) =>
    typeof answers === 'object' && answers !== null ? Object.entries(answers) : [];
  return {
    branch: typeof branch === 'string' ? branch : '',
    world: typeof world === 'string' ? world : '',
    isDone: isDone === true,
    isLeft: isLeft === true,
    said: Object.fromEntries(entriesOf(said).map(([question, answer]) => [question, String(answer)])),
    read: Array.isArray(read) ? read.map(String) : [],
    step: Number.isSafeInteger(step) ? Math.max(0, Number(step)) : 0,
    right: Object.fromEntries(entriesOf(right).map(([question, isRight]) => [question, isRight === true])),
  };
}

export const allProgress = stored.get;
export const replaceAllProgress = stored.set;
export const useSavedProgress = stored.use;
export const useIsProgressUnsaved = stored.useIsUnsaved;

export const savedProgressOf = (id: string): SavedLessonProgress => allProgress()[id] ?? NO_PROGRESS;

export function saveProgress(id: string, change: Partial<SavedLessonProgress>): void {
  replaceAllProgress({ ...allProgress(), [id]: { ...savedProgressOf(id), ...change } });
}
