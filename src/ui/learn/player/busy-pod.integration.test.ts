import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { followLesson } from '../../../lessons/format/follow-lesson.ts';
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import { responseCountOfPod } from '../../trace/traffic/responses.ts';
import { runLesson } from './testing/run-lesson.ts';

test('when all requests go to one Pod, the lesson highlights that Pod', async () => {
  const { lesson } = readLessonFolder(
    lessonFolders().find((one) => one.endsWith('/one-long-connection')) ?? '',
  );
  const trace = (await runLesson(lesson, 'step')).session.wholeTrace;
  const { moments } = followLesson(lesson, BOOT_UNTIL_US)(trace);
  const { lights = [], atUs = 0 } = moments.find(({ step }) => step.text === 'still-one') ?? {};
  const pods = lights.filter((light) => light.startsWith('pods/'));
  expect(pods.map((pod) => responseCountOfPod(trace, pod, atUs) > 0)).toEqual([true, false, false, false]);
});
