import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import { COURSE } from '../course.ts';

const courses = new Map(
  lessonFolders()
    .map((folder) => readLessonFolder(folder).lesson)
    .map(({ id, course }) => [id, course]),
);

test('every lesson has a number of its own, and answers questions', () => {
  const numbers = [...courses.values()].map((course) => course.number);
  expect(numbers.filter((number, i) => number === '' || numbers.indexOf(number) !== i)).toEqual([]);
  expect([...courses].filter(([, course]) => course.asks.length === 0).map(([id]) => id)).toEqual([]);
});

test('every lesson has a topic, so that Learn lists it', () => {
  expect([...courses].filter(([, { topic }]) => topic === undefined).map(([id]) => id)).toEqual([]);
});

test('a lesson of the course builds only on earlier ones', () => {
  // The first page tells the same story as this lesson.
  const taken = ['first-pod'];
  for (const { id } of COURSE.slice(1)) {
    expect(taken, id).toEqual(expect.arrayContaining([...(courses.get(id)?.after ?? [id])]));
    taken.push(id);
  }
});

test('what a lesson builds on exists, and never builds on that lesson', () => {
  const unknown = [...courses].flatMap(([id, course]) =>
    course.after.filter((before) => !courses.has(before)).map((before) => `${id} comes after ${before}`),
  );
  expect(unknown).toEqual([]);

  const foundation = (id: string, seen: Set<string>): ReadonlySet<string> => {
    for (const before of courses.get(id)?.after ?? []) {
      if (seen.has(before)) continue;
      seen.add(before);
      foundation(before, seen);
    }
    return seen;
  };
  expect([...courses.keys()].filter((id) => foundation(id, new Set()).has(id))).toEqual([]);
});
