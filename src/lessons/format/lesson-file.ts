import { hasLookalikes, normalizeLines, normalizeText } from '../../base/encoding/user-text.ts';
import { normalizeYaml } from '../../base/encoding/user-yaml.ts';
import type { FileProblem } from '../../base/schema/file-problem.ts';
import type { LessonLocale } from './lesson.ts';
import { type ReadLesson, readLesson } from './read-lesson.ts';

/** Far more than a lesson of ten minutes needs, and little enough to be read at once. */
export const LESSON_FILE_MAX = 100_000;
/** Stands where something is still to be written. */
export const UNWRITTEN_TEXT = '…';
const LOCALES: readonly LessonLocale[] = ['en', 'zh-CN'];
const PLAN = 'lesson.yaml';

/** The parts of a lesson's one file. Each has blank lines for all that stands before it, so that its lines have the numbers of the file. */
export interface FileParts {
  readonly plan: string;
  /** `firstLine` is that of the mark `--- en`. */
  readonly texts: Readonly<
    Partial<Record<LessonLocale, { readonly text: string; readonly firstLine: number }>>
  >;
  readonly problems: readonly FileProblem[];
}

export interface ReadLessonFile extends ReadLesson {
  /** Languages that it is written in. In the other one it speaks the first of these. */
  readonly locales: readonly LessonLocale[];
}

const isLocale = (word: string): word is LessonLocale => LOCALES.some((locale) => locale === word);

/**
 * Whether a web page put no-break spaces into the markers and headings. The lesson editor writes them on
 * purpose where a paragraph would look like one, so a line counts only where a marker or heading is expected.
 */
function isPastedFromWeb(content: string): boolean {
  const [plan = ''] = content.split(/^--- /m, 1);
  const words = new Set(plan.match(/[\w-]+/g));
  const openings = [...content.matchAll(/^\p{Cf}?---\s+\S+\s+\p{Cf}?#\s/gmu)];
  const headings = [...content.matchAll(/^##[^\S\n ]+([\w-]+)/gm)];
  return (
    openings.some(([opening]) => hasLookalikes(opening)) || headings.some(([, id = '']) => words.has(id))
  );
}

/** Splits a lesson file into its plan and the texts after `--- en` and `--- zh-CN`. */
export function splitLessonFile(name: string, content: string): FileParts {
  const whole = normalizeLines(content);
  const rawLines = whole.split('\n');
  const lines = isPastedFromWeb(whole) ? normalizeText(whole).split('\n') : rawLines;
  const problems: FileProblem[] = [];
  const complain = (line: number, text: string) => problems.push({ file: name, line, text });
  const texts: Partial<Record<LessonLocale, { text: string; firstLine: number }>> = {};
  const marks = lines.flatMap((line, at) => {
    const locale = /^--- +(\S+) *$/.exec(line)?.[1];
    return locale === undefined ? [] : [{ locale, at }];
  });
  marks.forEach(({ locale, at }, i) => {
    const firstLine = at + 1;
    if (!isLocale(locale))
      return complain(firstLine, `there is no language "${locale}"; write ${LOCALES.join(' or ')}`);
    if (texts[locale] !== undefined) return complain(firstLine, `the file has two parts "--- ${locale}"`);
    const own = lines.slice(at + 1, marks[i + 1]?.at);
    texts[locale] = { text: '\n'.repeat(firstLine) + own.join('\n'), firstLine };
  });
  if (content.length > LESSON_FILE_MAX)
    complain(1, `the file has ${content.length} characters; a lesson needs no more than ${LESSON_FILE_MAX}`);
  else if (marks.length === 0)
    complain(lines.length, 'the texts are missing: they stand behind a line "--- en" or "--- zh-CN"');
  return { plan: normalizeYaml(rawLines.slice(0, marks[0]?.at).join('\n')), texts, problems };
}

/** Reads a lesson that is one file, and holds it to the same contract as one of three. One language will do. */
export function readLessonFile(id: string, name: string, content: string): ReadLessonFile {
  const { plan, texts, problems } = splitLessonFile(name, content);
  const locales = LOCALES.filter((locale) => texts[locale] !== undefined);
  const [first = 'en'] = locales;
  const textOf = (locale: LessonLocale): string => (texts[locale] ?? texts[first])?.text ?? '';
  const isBroken = problems.length > 0;
  const read = readLesson({
    id,
    yaml: isBroken ? '' : plan,
    en: isBroken ? '' : textOf('en'),
    chinese: isBroken ? '' : textOf('zh-CN'),
  });
  const locate: ReadLesson['locate'] = (...path) => ({ ...read.locate(...path), file: name });
  if (isBroken) return { lesson: read.lesson, problems, locate, locales };
  const firstLineOf = (file: string): number | undefined => {
    if (file === `${id}/${PLAN}`) return 1;
    const locale = locales.find((one) => file === `${id}/${one}.md`);
    return locale === undefined ? undefined : texts[locale]?.firstLine;
  };
  const found = read.problems.flatMap(({ file, line, text }): readonly FileProblem[] => {
    const firstLine = firstLineOf(file);
    // What is said of a language that the file does not have was said of the other one.
    return firstLine === undefined ? [] : [{ file: name, line: Math.max(line, firstLine), text }];
  });
  const unwritten = locales.flatMap((locale) =>
    Object.entries(read.lesson.texts[locale].said)
      .filter(([, { what }]) => what === UNWRITTEN_TEXT)
      .map(([text]) => ({
        file: name,
        line: lineOf(texts[locale]?.text ?? '', text),
        text: `"${text}" is still to be written`,
      })),
  );
  return { lesson: read.lesson, problems: [...found, ...unwritten], locate, locales };
}

const lineOf = (markdown: string, id: string): number =>
  markdown.split('\n').findIndex((line) => line.trimEnd() === `## ${id}`) + 1;
