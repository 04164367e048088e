/** Lessons from disk: for the bundler, for `npm run lessons`, and for tests. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Plugin } from 'vite';
import type { FileProblem } from '../../src/base/schema/file-problem.ts';
import { mapping } from '../../src/base/schema/mappings.ts';
import { list, text as textSchema } from '../../src/base/schema/values.ts';
import { openYaml } from '../../src/base/schema/yaml-file.ts';
import { readTextFile } from '../../src/host/node/text-file.ts';
import { readLessonFile } from '../../src/lessons/format/lesson-file.ts';
import type { BuiltInCard, Lesson, LessonLocale, LessonOutline } from '../../src/lessons/format/lesson.ts';
import { readCounterexample, type ReadLesson, readLesson } from '../../src/lessons/format/read-lesson.ts';
import { readPicture } from '../../src/lessons/format/read-picture.ts';
import { sceneOf } from '../../src/lessons/format/scene.ts';
import { MERGED_LESSONS } from '../../src/lessons/merged-lessons.ts';

export const LESSONS = join(import.meta.dirname, '../../src/lessons/content');

/** Folders that hold a lesson, by name. */
export function lessonFolders(room = LESSONS): readonly string[] {
  return readdirSync(room, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && existsSync(join(room, entry.name, 'lesson.yaml')))
    .map((entry) => join(room, entry.name))
    .sort();
}

/** Folders of the short runs that answer misconceptions, by id. */
export const counterexampleFolders = (): readonly string[] =>
  readdirSync(join(LESSONS, 'misconceptions'))
    .sort()
    .map((id) => join(LESSONS, 'misconceptions', id));

const PICTURE = 'picture.svg';
const EXPECTED = 'expected.yaml';

function readPictureIn(folder: string): ReturnType<typeof readPicture> {
  const path = join(folder, PICTURE);
  return readPicture(`${basename(folder)}/${PICTURE}`, existsSync(path) ? readTextFile(path) : '');
}

function readAnswersIn(folder: string, problems: FileProblem[]): readonly string[] | undefined {
  const path = join(folder, EXPECTED);
  if (!existsSync(path)) return undefined;
  const file = openYaml(`${basename(folder)}/${EXPECTED}`, readTextFile(path), problems, 'the file');
  return file?.read(mapping({ answers: list(textSchema) }))?.answers;
}

/** The answers that a run must give to the lesson's questions, if it has an `expected.yaml`. For tests only. */
export function expectedAnswers(folder: string): readonly string[] | undefined {
  const problems: FileProblem[] = [];
  const answers = readAnswersIn(folder, problems);
  if (problems.length > 0) throw new Error(problems.map(problemLine).join('\n'));
  return answers;
}

/** Reads the folder of a lesson or a counter-world, and validates its optional files too. */
export function readLessonFolder(folder: string): ReadLesson {
  const id = basename(folder);
  const missing: FileProblem[] = [];
  const read = (name: string): string => {
    if (existsSync(join(folder, name))) return readTextFile(join(folder, name));
    missing.push({ file: `${id}/${name}`, line: 1, text: 'this file is missing; a lesson has three' });
    return '';
  };
  const isScene = existsSync(join(folder, 'scene.yaml'));
  const files = {
    id,
    yaml: read(isScene ? 'scene.yaml' : 'lesson.yaml'),
    en: read('en.md'),
    chinese: read('zh-CN.md'),
  };
  const { lesson, problems, locate } = isScene ? readCounterexample(files) : readLesson(files);
  const optional = [...readPictureIn(folder).problems];
  readAnswersIn(folder, optional);
  return { lesson, locate, problems: missing.length > 0 ? missing : [...problems, ...optional] };
}

/** The files of a lesson's folder; any other file is a lesson by itself. */
const FOLDER_FILES: readonly string[] = ['lesson.yaml', 'scene.yaml', 'en.md', 'zh-CN.md', PICTURE, EXPECTED];

/** Reads a lesson's folder, or its one file. */
export function readLessonAt(path: string): ReadLesson {
  if (statSync(path).isDirectory()) return readLessonFolder(path);
  const name = basename(path);
  return readLessonFile(name.replace(/\.[^.]*$/, ''), name, readTextFile(path));
}

/** Accepts `src/lessons/NAME` for `src/lessons/content/NAME`: released commands use the shorter path. */
function resolveLessonPath(path: string): string {
  const absolute = resolve(path);
  const belowPackage = relative(dirname(LESSONS), absolute);
  const inContent = join(LESSONS, belowPackage);
  if (!belowPackage.startsWith('..') && existsSync(inContent)) return inContent;
  if (!existsSync(absolute)) throw new Error(`there is no ${path}`);
  return absolute;
}

/** The lessons at a path: a lesson's folder or one of its files, a single-file lesson, or a folder of lessons. */
export function lessonPathsAt(path: string): readonly string[] {
  const absolute = resolveLessonPath(path);
  const isFolder = statSync(absolute).isDirectory();
  if (!isFolder && !FOLDER_FILES.includes(basename(absolute))) return [absolute];
  const folder = isFolder ? absolute : dirname(absolute);
  if (basename(folder) === 'misconceptions') return counterexampleFolders();
  const within = lessonFolders(folder);
  return within.length > 0 ? within : [folder];
}

export const problemLine = ({ file, line, text }: FileProblem): string => `${file}, line ${line}: ${text}`;

export function cardOf(lesson: Lesson, folder: string): BuiltInCard {
  const { shapes } = readPictureIn(folder);
  const { id, minutes, course, texts } = lesson;
  const { en, 'zh-CN': chinese } = texts;
  return {
    id,
    number: course.number,
    minutes,
    title: { en: en.title, 'zh-CN': chinese.title },
    line: { en: en.line, 'zh-CN': chinese.line },
    scene: sceneOf(lesson),
    topic: course.topic,
    keywords: course.keywords,
    ...([...MERGED_LESSONS.values()].some(({ into }) => into === id) && {
      stepIds: lesson.steps.map(({ text }) => text),
    }),
    ...(shapes.length > 0 && { picture: shapes }),
  };
}

function outlineOf({ course, steps, texts }: Lesson): LessonOutline {
  const { exams, after, asks } = course;
  const asked = (locale: LessonLocale) => asks.map((id) => texts[locale].said[id]?.what ?? '');
  return {
    exams,
    after,
    asks: { en: asked('en'), 'zh-CN': asked('zh-CN') },
    steps: steps.map((step) => step.kind),
  };
}

/**
 * Compiles a lesson's folder to JSON, so that the page needs no parser for it. `lesson.yaml?card` is what the
 * shelf shows, and `lesson.yaml?outline` is what the index adds.
 */
export const lessonPlugin: Plugin = {
  name: 'lessons',
  enforce: 'pre',
  load(id) {
    const [path = '', query = ''] = id.split('?');
    if (!['lesson.yaml', 'scene.yaml'].includes(basename(path))) return null;
    const folder = dirname(path);
    for (const name of [basename(path), 'en.md', 'zh-CN.md']) this.addWatchFile(join(folder, name));
    if (existsSync(join(folder, PICTURE))) this.addWatchFile(join(folder, PICTURE));
    const { lesson, problems } = readLessonFolder(folder);
    if (problems.length > 0) this.error(problems.map(problemLine).join('\n'));
    const wanted = query.split('&');
    const value = wanted.includes('card')
      ? cardOf(lesson, folder)
      : wanted.includes('outline')
        ? outlineOf(lesson)
        : lesson;
    return { code: `export default ${JSON.stringify(value)}`, map: null };
  },
};

/** The folder of the built-in lesson with this ID, or else the file of this name. */
export const findLesson = (name: string): string | undefined =>
  lessonFolders().find((folder) => basename(folder) === name) ?? (existsSync(name) ? name : undefined);
