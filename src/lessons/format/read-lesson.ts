import type { FileProblem } from '../../base/schema/file-problem.ts';
import type { Path, Schema } from '../../base/schema/issue.ts';
import { openYaml } from '../../base/schema/yaml-file.ts';
import { checkCounterexample, checkLesson } from './check-lesson.ts';
import { EMPTY_PLAN, lessonSchema, type Plan, sceneSchema } from './lesson-schema.ts';
import type { Lesson } from './lesson.ts';
import { readTexts } from './read-texts.ts';

/** The three files of a lesson's folder, as text. */
export interface LessonFiles {
  readonly id: string;
  readonly yaml: string;
  readonly en: string;
  readonly chinese: string;
}

export interface ReadLesson {
  readonly lesson: Lesson;
  readonly problems: readonly FileProblem[];
  /** Where a value of the plan is written. */
  readonly locate: (...path: Path) => Omit<FileProblem, 'text'>;
}

/** Reads a lesson and holds it to the contract; whoever shows it must look at the problems first. */
export const readLesson = (files: LessonFiles): ReadLesson =>
  readFiles(files, { name: 'lesson.yaml', schema: lessonSchema, check: checkLesson });

/** Reads the short run that answers a misconception: sentences only, in whatever world the lesson has. */
export const readCounterexample = (files: LessonFiles): ReadLesson =>
  readFiles(files, { name: 'scene.yaml', schema: sceneSchema, check: checkCounterexample });

function readFiles(
  files: LessonFiles,
  as: {
    readonly name: string;
    readonly schema: Schema<Plan>;
    readonly check: typeof checkLesson;
  },
): ReadLesson {
  const problems: FileProblem[] = [];
  const { id } = files;
  const en = readTexts(`${id}/en.md`, files.en, problems);
  const chinese = readTexts(`${id}/zh-CN.md`, files.chinese, problems);
  const texts = { en: en.texts, 'zh-CN': chinese.texts };
  const file = `${id}/${as.name}`;
  const yaml = openYaml(file, files.yaml, problems, 'the lesson');
  const plan = yaml?.read(as.schema);
  const lesson: Lesson = { id, texts, ...(plan ?? EMPTY_PLAN) };
  // A file that cannot be read would bring complaints about everything that is not in it.
  if (problems.length === 0) problems.push(...as.check(lesson, { en: en.lines, 'zh-CN': chinese.lines }));
  return { lesson, problems, locate: (...path) => ({ file, line: yaml?.lineOf(...path) ?? 1 }) };
}
