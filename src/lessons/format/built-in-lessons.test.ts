/** What built-in lessons must have beyond the format, which also accepts older and simpler lesson files. */
import { describe, expect, test } from 'vitest';
import {
  counterexampleFolders,
  lessonFolders,
  readLessonFolder,
} from '../../../scripts/build/lesson-files.ts';
import { wordingProblems } from '../../ui/kit/testing/wording.ts';
import type { Lesson, LessonLocale } from './lesson.ts';

const read = (folder: string): Lesson => readLessonFolder(folder).lesson;
const LESSONS = lessonFolders().map(read);

function textsOf({ texts }: Lesson, locale: LessonLocale): readonly string[] {
  const { title, line, said } = texts[locale];
  return [title, line, ...Object.values(said).flatMap(({ what, why }) => [what, why])];
}

describe.each(LESSONS)('$id', ({ steps, summary }) => {
  test('every step has subjects, in the scene', () => {
    const others = steps.filter(({ subjects, xray, inside }) => subjects.length === 0 || xray || inside);
    expect(others.map(({ text }) => text)).toEqual([]);
  });

  test('ends with key terms, commands and a link to the documentation', () => {
    expect(summary.terms.length).toBeGreaterThanOrEqual(3);
    expect(summary.commands.length).toBeGreaterThanOrEqual(2);
    expect(summary.docs).not.toBe('');
  });
});

test.each([...LESSONS, ...counterexampleFolders().map(read)])('$id uses standard wording', (lesson) => {
  const problems = (['en', 'zh-CN'] as const).flatMap((locale) =>
    textsOf(lesson, locale).flatMap((text) => wordingProblems(text, locale)),
  );
  expect(problems).toEqual([]);
});

test.each([
  [
    'en',
    'Raft quorum RBAC authentication admission reconcile NodePort iptables scrape preemption PersistentVolume CNI maxSurge',
  ],
  ['zh-CN', '认证 鉴权 准入 抓取 Raft 灰度 抢占 探针 污点'],
] as const)('the lessons in %s name the standard terms', (locale, terms) => {
  const text = LESSONS.flatMap((lesson) => textsOf(lesson, locale))
    .join(' ')
    .toLowerCase();
  expect(terms.split(' ').filter((term) => !text.includes(term.toLowerCase()))).toEqual([]);
});
