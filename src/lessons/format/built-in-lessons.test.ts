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

/** Their last action only removes an object that the lesson is done with, so there is no result to show. */
const CLEANS_UP_AT_END = ['first-pod'];

describe.each(LESSONS)('$id', ({ id, steps, summary }) => {
  test('every step between the opening question and the summary declares its subjects', () => {
    const undirected = steps.slice(1, -1).filter(({ subjects, show }) => subjects.length + show.length === 0);
    expect(undirected.map(({ text }) => text)).toEqual([]);
  });

  test('the summary does not hide the result of an action', () => {
    const { acts = [], subjects = [] } = steps.at(-1) ?? {};
    expect(subjects.length > 0 ? [] : acts).toHaveLength(CLEANS_UP_AT_END.includes(id) ? 1 : 0);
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
