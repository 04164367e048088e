import { expect, test } from 'vitest';
import { lessonAfter, lessonCards } from '../../../lessons/catalog.ts';
import { COURSE, FIRST_PAGE } from '../../../lessons/course.ts';
import { EXAM_DOMAINS, LESSON_TOPICS } from '../../../lessons/format/lesson.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { knowledgeIndex } from '../../search/knowledge.ts';
import { type ProgressByLesson, NO_PROGRESS } from '../../lesson-state/progress.ts';
import { filterLessons, EXAMS, totalMinutes } from './filter-lessons.ts';
import { lessonEntries } from './entries.ts';
import { findLessons } from './find-lessons.ts';
import { hasReachedFinalTask, nextLesson } from './next-lesson.ts';
import { serializeProgress, readProgressFile, mergeProgress, ProgressFileError } from './progress-file.ts';

await loadCatalog('zh-CN');

function find(typed: string) {
  const { entries, isOnlyRelated } = findLessons(typed, knowledgeIndex());
  return isOnlyRelated ? [] : entries;
}
const first = (typed: string) => find(typed)[0]?.card.id;

test('a question finds the lesson that answers it, in both languages and with a slip of the pen', () => {
  expect(first('I deleted a pod, why does it come back?')).toBe('it-comes-back');
  expect(first('Pod 删了怎么又回来？')).toBe('it-comes-back');
  expect(first('dockershim')).toBe('is-docker-gone');
  expect(find('schedulr').map(({ card }) => card.id)).toContain('how-the-scheduler-chooses');
  expect(first('ping 不通')).toBe('ping-a-service');
  expect(first('we see 502 after a deploy')).toBe('rolling-update-loses-requests');
  expect(find('xyzzy')).toEqual([]);
  expect(find('why?')).toEqual([]);
});

test.each([
  ['Docker removed: do my images still run?', 'is-docker-gone'],
  ['Signed in to the dashboard, everything forbidden', 'just-a-client'],
  ['ServiceMonitor made, no target', 'monitor-without-targets'],
  ['Deployment given to Karmada, no Pods', 'one-deployment-three-clusters'],
  ['Where are the logs of a Pod that is gone?', 'where-logs-live'],
])('"%s" leads to %s', (question, lesson) => {
  expect(first(question)).toBe(lesson);
});

test('a question without a lesson gets a glossary term, and no lesson is offered as its answer', () => {
  const { isOnlyRelated, term, entries } = findLessons(
    'OOMKilled but node has free memory',
    knowledgeIndex(),
  );
  expect([isOnlyRelated, term?.id]).toEqual([true, 'oom-killed']);
  expect(entries.map(({ card }) => card.id)).not.toContain('let-in-not-drawn-in');
});

test.each(['什么是 Pod', 'what is a Pod'])('"%s" gets the definition above the lessons', (question) => {
  const { term, entries } = findLessons(question, knowledgeIndex());
  expect(term?.id).toBe('pod');
  expect(entries.length).toBeGreaterThan(0);
});

test('a symptom that matches no title gets the lessons with the nearest text', () => {
  const { isOnlyRelated, entries } = findLessons('怎么让别人访问我的网站', knowledgeIndex());
  expect(isOnlyRelated).toBe(true);
  expect(entries.map(({ card }) => card.id)).toContain('an-ingress-and-nobody');
});

test('lessons are numbered consecutively, and found by their numbers', () => {
  expect(lessonCards.map(({ number }) => Number(number))).toEqual(lessonCards.map((_, i) => i + 2));
  expect(['30', 'lesson 45', '第3课'].map(first)).toEqual(
    [30, 45, 3].map((number) => lessonCards[number - 2]?.id),
  );
});

test('the course comes first, then each topic, and the next lesson has the next number', () => {
  const ids = [FIRST_PAGE, ...lessonCards.map(({ id }) => id)];
  expect(ids.slice(0, COURSE.length)).toEqual(COURSE.map(({ id }) => id));
  const topics = lessonCards.slice(COURSE.length - 1).map(({ topic }) => topic);
  expect(topics.filter((topic, i) => topic !== topics[i - 1])).toEqual(LESSON_TOPICS);
  expect(ids.map((id) => lessonAfter(id)?.id)).toEqual([...ids.slice(1), undefined]);
  expect(lessonAfter('~mine')).toBeUndefined();
});

test('the lesson to continue is the one that was left, or else the first unfinished one', () => {
  const done = { ...NO_PROGRESS, isDone: true };
  const begun = { ...NO_PROGRESS, step: 4 };
  expect(hasReachedFinalTask({ 'node-unplugged': begun, canary: done })).toBe(false);
  expect(hasReachedFinalTask({ 'node-unplugged': done })).toBe(true);
  expect(hasReachedFinalTask({ 'node-unplugged': done, canary: { ...begun, isLeft: true } })).toBe(false);
  expect(nextLesson({})?.id).toBe('it-comes-back');
  expect(nextLesson({ canary: { ...begun, isLeft: true } })?.id).toBe('canary');
  expect(nextLesson({ canary: begun, 'it-comes-back': { ...done, isLeft: true } })?.number).toBe('3');
  expect(nextLesson({ 'readiness-takes-a-pod-out': { ...done, isLeft: true } })?.number).toBe('8');
  expect(nextLesson({ canary: { ...done, isLeft: true } })?.number).toBe('2');
  expect(nextLesson(Object.fromEntries(COURSE.map(({ id }) => [id, done])))?.number).toBe('13');
  expect(nextLesson(Object.fromEntries(lessonCards.map(({ id }) => [id, done])))).toBeUndefined();
});

test('every question is found by its own words', () => {
  const lost = lessonEntries.flatMap((entry) =>
    Object.values(entry.outline.asks)
      .flat()
      .filter((asked) => !find(asked).slice(0, 3).includes(entry)),
  );
  expect(lost).toEqual([]);
});

test('the parts of each exam make a whole, and every domain is one of them', () => {
  for (const domains of Object.values(EXAMS))
    expect(domains.reduce((sum, [, share]) => sum + share, 0)).toBe(100);
  expect(Object.values(EXAMS).flatMap((domains) => domains.map(([domain]) => domain))).toEqual(EXAM_DOMAINS);
});

test('an hour holds what fits into it, of one domain if one is chosen', () => {
  const hour = filterLessons(lessonEntries, { domain: null, timeInMinutes: 60 });
  expect(totalMinutes(hour)).toBeLessThanOrEqual(60);
  expect(totalMinutes(hour)).toBeGreaterThan(50);
  expect(hour[0]).toBe(lessonEntries[0]);
  const networking = filterLessons(lessonEntries, { domain: 'cka/networking', timeInMinutes: 15 });
  expect(networking.length).toBeGreaterThan(2);
  expect(networking.every(({ outline }) => outline.exams.includes('cka/networking'))).toBe(true);
});

const DONE: ProgressByLesson = {
  'first-pod': {
    ...NO_PROGRESS,
    branch: 'branch-2',
    isDone: true,
    step: 12,
    right: { who: true, what: false },
  },
  canary: { ...NO_PROGRESS, branch: 'branch-3', step: 4 },
};

test('progress goes through a file, and nothing that was done is forgotten', () => {
  const read = readProgressFile(serializeProgress(DONE));
  expect(read['first-pod']).toEqual({ ...DONE['first-pod'], branch: '' });
  const mine: ProgressByLesson = {
    'first-pod': { ...NO_PROGRESS, branch: 'branch-9', step: 2, right: { what: true } },
    'power-on': { ...NO_PROGRESS, isDone: true },
  };
  const both = mergeProgress(mine, read);
  expect(both['first-pod']).toEqual({
    ...NO_PROGRESS,
    branch: 'branch-9',
    step: 2,
    isDone: true,
    right: { who: true, what: true },
  });
  expect(both['power-on']?.isDone).toBe(true);
  expect(both['canary']?.step).toBe(4);
  expect(mergeProgress(both, read)).toEqual(both);
});

test('importing an older file does not undo a finished lesson', () => {
  const finished = { canary: { ...NO_PROGRESS, isDone: true, step: 9 } };
  const older = readProgressFile(serializeProgress({ canary: { ...NO_PROGRESS, step: 2 } }));
  expect(mergeProgress(finished, older)).toEqual(finished);
});

test('a file that cannot be read says what is wrong with it, and where', () => {
  const problemOf = (text: string) => {
    try {
      readProgressFile(text);
    } catch (error) {
      if (error instanceof ProgressFileError) return error.text;
      throw error;
    }
    return null;
  };
  const file = (lessons: unknown) => JSON.stringify({ kind: 'kube-orrery.lessons', version: 1, lessons });
  expect(problemOf('{\n  "kind": x }')).toEqual({
    code: 'schema.json',
    params: { line: 2, column: 11 },
  });
  expect(problemOf('')).toEqual({ code: 'schema.json', params: { line: 1, column: 1 } });
  expect(problemOf('[]')?.code).toBe('index.file.otherKind');
  expect(problemOf('null')?.code).toBe('index.file.otherKind');
  expect(problemOf(file([]))).toMatchObject({ code: 'schema.object', params: { place: 'lessons' } });
  expect(problemOf(file({ canary: { step: '3' } }))).toMatchObject({
    code: 'schema.integer',
    params: { place: 'lessons.canary.step' },
  });
  expect(problemOf(file({ canary: { right: { a: 1 } } }))?.params).toMatchObject({
    place: 'lessons.canary.right.a',
  });
  expect(problemOf(file({}).replace('1', '"1"'))).toBeNull();
  expect(problemOf(file({}).replace('1', '2'))?.code).toBe('index.file.otherVersion');
  expect(problemOf(file({ __proto__: { done: true }, future: {} }))).toBeNull();
});
