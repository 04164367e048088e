import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PASTES } from '../../base/testing/encodings.ts';
import { lessonFolders, problemLine, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import { readDraft, writeDraft } from './lesson-draft.ts';
import { readLessonFile } from './lesson-file.ts';

const read = (folder: string, name: string) => readFileSync(join(folder, name), 'utf8');
const oneFileOf = (folder: string) =>
  `${read(folder, 'lesson.yaml')}\n--- en\n${read(folder, 'en.md')}\n--- zh-CN\n${read(folder, 'zh-CN.md')}`;

test('a lesson can be one file, and comes out of the maker as it went in', () => {
  // A fifth of them: all would take ten seconds.
  for (const folder of lessonFolders().filter((_, i) => i % 5 === 0)) {
    const { lesson } = readLessonFolder(folder);
    const file = oneFileOf(folder);
    const whole = readLessonFile(lesson.id, 'my.lesson', file);
    expect(whole.problems).toEqual([]);
    expect(whole.lesson).toEqual(lesson);
    const { draft } = readDraft('my.lesson', file);
    const again = readLessonFile(lesson.id, 'my.lesson', draft === null ? '' : writeDraft(draft));
    expect(again.problems.map(problemLine)).toEqual([]);
    expect(again.lesson).toEqual(lesson);
  }
});

const [folder = ''] = lessonFolders().filter((path) => path.endsWith('/it-comes-back'));
const whole = oneFileOf(folder);
const problemsOf = (content: string) => readLessonFile('x', 'my.lesson', content).problems.map(problemLine);
const lineOf = (content: string, text: string) => content.split('\n').indexOf(text) + 1;

test.each(PASTES)('a lesson file with %s is the same lesson', (_name, change) => {
  const pasted = readLessonFile('x', 'my.lesson', change(whole));
  expect(pasted.problems).toEqual([]);
  expect(pasted.lesson).toEqual(readLessonFile('x', 'my.lesson', whole).lesson);
  // A draft keeps the text of a block scalar as it was pasted.
  const plain = whole.replace(/^ {6}text: \|\n(?: {8}.*\n)+/m, '');
  expect(readDraft('my.lesson', change(plain))).toEqual(readDraft('my.lesson', plain));
});

test.each(['--- en', '--- zh-CN', '## replaced'])(
  'one no-break space in or after "%s" is repaired',
  (line) => {
    expect(problemsOf(whole.replace(line, line.replace(' ', '\u00a0')))).toEqual([]);
    expect(problemsOf(whole.replace(line, `${line}\u00a0`))).toEqual([]);
  },
);

test('one language will do, whichever it is', () => {
  const [plan = '', english = '', chinese = ''] = whole.split(/^--- .*$/m);
  const inEnglish = readLessonFile('x', 'my.lesson', `${plan}--- en${english}`);
  expect(inEnglish.problems).toEqual([]);
  expect(inEnglish.locales).toEqual(['en']);
  expect(inEnglish.lesson.texts['zh-CN']).toEqual(inEnglish.lesson.texts.en);
  const inChinese = readLessonFile('x', 'my.lesson', `${plan}--- zh-CN${chinese}`);
  expect(inChinese.problems).toEqual([]);
  expect(inChinese.lesson.texts.en.title).toBe('控制器与调谐循环');
});

test('what is wrong is told once, with its line in the file', () => {
  expect(problemsOf(whole.replace('## replaced', '## replacd'))).toEqual([
    `my.lesson, line ${lineOf(whole, '--- en')}: the text "replaced" is missing`,
    `my.lesson, line ${lineOf(whole, '## replaced')}: no step says "replacd"`,
  ]);
  expect(problemsOf(whole.replace(/minutes: \d/, 'minutes: 20'))).toEqual([
    'my.lesson, line 1: minutes is 20; expected a whole number from 1 to 10',
  ]);
  expect(problemsOf(whole.replace('--- zh-CN', '--- de'))).toEqual([
    `my.lesson, line ${lineOf(whole, '--- zh-CN')}: there is no language "de"; write en or zh-CN`,
  ]);
  expect(problemsOf('minutes: 2')).toEqual([
    'my.lesson, line 1: the texts are missing: they stand behind a line "--- en" or "--- zh-CN"',
  ]);
  expect(problemsOf('x'.repeat(100_001))[0]).toContain('a lesson needs no more than 100000');
  expect(problemsOf(whole.replace('Now stop the controller.', '…'))).toEqual([
    `my.lesson, line ${lineOf(whole, '## stop-who-counts')}: "stop-who-counts" is still to be written`,
  ]);
});

test('a draft keeps what nobody has written yet, and text that looks like a mark', () => {
  const said = {
    a: { what: '', why: 'Because.' },
    b: { what: '# no heading\n\nin one', why: '' },
    c: { what: '--- en', why: '## d' },
  };
  const draft = { plan: { steps: [{ say: 'a' }] }, texts: { en: { title: '', line: '', said } } };
  const again = readDraft('my.lesson', writeDraft(draft)).draft;
  expect(again?.plan).toEqual(draft.plan);
  expect(again?.texts.en).toEqual({
    title: '',
    line: '',
    said: {
      a: said.a,
      b: { what: '#\u00A0no heading in one', why: '' },
      c: { what: '---\u00A0en', why: '##\u00A0d' },
    },
  });
  for (const bad of ['steps: 1\n--- en', 'steps: [\n--- en', '- 1\n--- en', '\n--- en'])
    expect(readDraft('my.lesson', bad).problems).toHaveLength(1);
});

test('the maker refuses a file that is nested too deeply', () => {
  const { problems } = readDraft('my.lesson', `steps:\n  - ${'['.repeat(20_000)}\n--- en\n# Title\n`);
  expect(problems.map(problemLine)).toEqual([
    expect.stringContaining('line 2: the file is nested too deeply'),
  ]);
});
