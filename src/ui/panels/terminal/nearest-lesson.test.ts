import { expect, test } from 'vitest';
import { lessonFolders } from '../../../../scripts/build/lesson-files.ts';
import { FALLBACK_LESSON, LESSONS_BY_KEYWORD, nearestLesson } from './nearest-lesson.ts';

const asked = (line: string, answer: string) =>
  [
    { stream: 'prompt', text: line },
    { stream: 'stderr', text: answer },
  ] as const;
const NOT_YET = 'kube-orrery: "kubectl cp" is not simulated yet.';

test('what is not simulated yet has a nearest lesson, until the next command', () => {
  expect(nearestLesson(asked('kubectl cp --retries=2 web:/a a', NOT_YET))).toBe('logs-the-other-way');
  expect(nearestLesson(asked('kubectl plugin list', NOT_YET))).toBe(FALLBACK_LESSON);
  expect(nearestLesson([...asked('kubectl cp', NOT_YET), ...asked('kubectl logs x', 'NotFound')])).toBeNull();
});

test('every lesson that is named exists', () => {
  const named = [FALLBACK_LESSON, ...LESSONS_BY_KEYWORD.map(([, lesson]) => lesson)];
  expect(lessonFolders().map((folder) => folder.split('/').at(-1))).toEqual(expect.arrayContaining(named));
});
