import type { TranslatableText } from '../../kit/i18n.ts';
import { type ProgressByLesson, type SavedLessonProgress, NO_PROGRESS } from '../state/progress.ts';
import { findJsonError } from './json-error-position.ts';

export const PROGRESS_FILE_NAME = 'kube-orrery-lessons.json';
/** Far more than the progress of all lessons takes. */
export const PROGRESS_FILE_BYTES_MAX = 1_000_000;
const KIND = 'kube-orrery.lessons';
const VERSION = 1;

/** What is wrong with a file, and where. */
export class ProgressFileError extends Error {
  readonly text: TranslatableText;
  constructor(text: TranslatableText) {
    super(text.code);
    this.text = text;
  }
}

/** What was done and answered, as a file. Branches stay behind: another browser has none of them. */
export function serializeProgress(progress: ProgressByLesson): string {
  const lessons = Object.entries(progress).map(([id, { isDone, step, right }]) => [
    id,
    { done: isDone, step, right },
  ]);
  const file = { kind: KIND, version: VERSION, lessons: Object.fromEntries(lessons) as unknown };
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** `code` names a text under `index.file`. */
export const refuse = (code: string, params: TranslatableText['params'] = {}): never => {
  throw new ProgressFileError({ code: `index.file.${code}`, params });
};

type Fields = Readonly<Record<string, unknown>>;

export function fieldsOf(value: unknown, place: string): Fields {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Fields;
  return refuse('noFields', { place });
}

/** Checks the size, syntax, kind and version of a file of lesson or lab progress, and returns its fields. */
export function openProgressFile(text: string, kind: string): Fields {
  if (text.length > PROGRESS_FILE_BYTES_MAX) refuse('tooLarge');
  const fault = findJsonError(text);
  if (fault !== null) refuse('noJson', { ...fault });
  const parsed = JSON.parse(text) as unknown;
  const file = typeof parsed === 'object' && parsed !== null ? (parsed as Fields) : {};
  if (file['kind'] !== kind) refuse('otherKind', { kind });
  if (file['version'] !== VERSION) refuse('otherVersion', { version: JSON.stringify(file['version']) ?? '' });
  return file;
}

/** Throws a `ProgressFileError` that names the first invalid field. */
export function readProgressFile(text: string): ProgressByLesson {
  const { lessons } = openProgressFile(text, KIND);
  return Object.fromEntries(
    Object.entries(fieldsOf(lessons, 'lessons')).map(([id, value]) => [id, lessonOf(value, `lessons.${id}`)]),
  );
}

function lessonOf(value: unknown, place: string): SavedLessonProgress {
  const { done = false, step = 0, right = {} } = fieldsOf(value, place);
  if (typeof done !== 'boolean') return refuse('noBoolean', { place: `${place}.done` });
  if (typeof step !== 'number' || !Number.isSafeInteger(step) || step < 0)
    return refuse('noNumber', { place: `${place}.step` });
  const answers = Object.entries(fieldsOf(right, `${place}.right`)).map(([question, isRight]) =>
    typeof isRight === 'boolean'
      ? [question, isRight]
      : refuse('noBoolean', { place: `${place}.right.${question}` }),
  );
  return {
    ...NO_PROGRESS,
    isDone: done,
    step,
    right: Object.fromEntries(answers) as Record<string, boolean>,
  };
}

/** Both together: what was done in one of them is done, and what was right stays right. */
export function mergeProgress(mine: ProgressByLesson, read: ProgressByLesson): ProgressByLesson {
  const all: Record<string, SavedLessonProgress> = { ...mine };
  for (const [id, other] of Object.entries(read)) {
    const own = mine[id] ?? NO_PROGRESS;
    const right = { ...own.right };
    for (const [question, isRight] of Object.entries(other.right))
      right[question] = isRight || right[question] === true;
    all[id] = {
      ...own,
      isDone: own.isDone || other.isDone,
      // Where a lesson stands here, it stands on its branch.
      step: own.branch === '' ? Math.max(own.step, other.step) : own.step,
      right,
    };
  }
  return all;
}
