import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lessonFolders, lessonPathsAt, LESSONS } from './lesson-files.ts';

test.each(['src/lessons/content/first-pod', 'src/lessons/first-pod', 'src/lessons/first-pod/en.md'])(
  '%s names the first lesson',
  (path) => expect(lessonPathsAt(path)).toEqual([join(LESSONS, 'first-pod')]),
);

test('src/lessons names every lesson', () => {
  expect(lessonPathsAt('src/lessons')).toEqual(lessonFolders());
});

test('a missing path is reported as typed', () => {
  expect(() => lessonPathsAt('src/lessons/nope')).toThrow('there is no src/lessons/nope');
});
