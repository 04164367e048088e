import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../../scripts/build/lesson-files.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import { realEngine } from '../../../session/testing/real-engine.ts';
import { questionAt } from './answers.ts';
import { rehearse } from './rehearse.ts';

const { lesson } = readLessonFolder(lessonFolders().find((folder) => folder.endsWith('/first-pod')) ?? '');

test('a rehearsal knows every step and what the run answers, and lets go of its engine', async () => {
  let ends = 0;
  const engine = { ...realEngine(), end: () => void (ends += 1) };
  const known = await rehearse(lesson, {
    engine,
    seed: 1,
    isWanted: () => true,
    calm: () => Promise.resolve(),
  });
  expect(known?.moments.map(({ step }) => step.text)).toEqual(lesson.steps.map(({ text }) => text));
  expect([...(known?.answers.values() ?? [])].map(({ answer }) => answer)).toEqual([
    'kubelet',
    'kube-scheduler',
  ]);
  expect(ends).toBe(1);
  const asked = questionAt(lesson, 0, known);
  expect(asked?.answers.filter(({ isRight }) => isRight).map(({ value }) => value)).toEqual(['kubelet']);
  const t = translatorFor('en');
  const said = asked?.answers.flatMap((one) => one.said.map((text) => t.say(text))) ?? [];
  expect(said.length).toBeGreaterThan(1);
  // Nothing is left without its name, and no text is missing.
  expect(said.filter((text) => /[{}]|^lesson\./.test(text))).toEqual([]);
});

test('before it is known, the question stands there without answers; behind the last one there is none', () => {
  expect(questionAt(lesson, 0, null)?.answers).toEqual([]);
  expect(questionAt(lesson, lesson.steps.length, null)).toBeNull();
});
