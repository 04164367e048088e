import * as v from 'valibot';
import type { Schema } from '../../../base/schema/issue.ts';
import { parseJson, validateJson } from '../../../base/schema/json-file.ts';
import { dictionary, entriesOf, openMapping } from '../../../base/schema/mappings.ts';
import { boolean, convert, integer, versionOf } from '../../../base/schema/values.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import {
  type ProgressByLesson,
  type SavedLessonProgress,
  NO_PROGRESS,
  withMergedLessons,
} from '../../lesson-state/progress.ts';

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

/** Throws a `ProgressFileError` that names the first invalid field. `source` is the text of the file. */
export function readProgress<T>(schema: Schema<T>, value: unknown, source?: string): T {
  const result = validateJson(schema, value, { name: 'progress', source });
  if ('problem' in result) throw new ProgressFileError(result.problem);
  return result.output;
}

/** Reads a file of lesson or lab progress, after checking its size, syntax, kind and version. */
export function openProgressFile<T>(text: string, kind: string, schema: Schema<T>): T {
  if (text.length > PROGRESS_FILE_BYTES_MAX) throw new ProgressFileError({ code: 'index.file.tooLarge' });
  const parsed = parseJson(text);
  if ('problem' in parsed) throw new ProgressFileError(parsed.problem);
  const fields = entriesOf(parsed.output);
  if (fields.get('kind') !== kind)
    throw new ProgressFileError({ code: 'index.file.otherKind', params: { kind } });
  if (versionOf(fields.get('version')) !== VERSION) {
    const params = { version: JSON.stringify(fields.get('version')) ?? '' };
    throw new ProgressFileError({ code: 'index.file.otherVersion', params });
  }
  return readProgress(schema, parsed.output, text);
}

const lessonProgress = convert(
  openMapping({
    done: v.optional(boolean, false),
    step: v.optional(integer(0, Number.MAX_SAFE_INTEGER), 0),
    right: v.optional(dictionary(boolean), {}),
  }),
  ({ done, step, right }): SavedLessonProgress => ({ ...NO_PROGRESS, isDone: done, step, right }),
);

const progressFile = openMapping({ lessons: dictionary(lessonProgress) });

export const readProgressFile = (text: string): ProgressByLesson =>
  withMergedLessons(openProgressFile(text, KIND, progressFile).lessons);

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
