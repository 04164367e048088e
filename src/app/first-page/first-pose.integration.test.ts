import { expect, test } from 'vitest';
import { loadCatalog } from '../../ui/kit/catalog.ts';
import { type Locale, translatorFor } from '../../ui/kit/i18n.ts';
import { FIRST_POD } from '../../ui/scene/first-pod.ts';
import type { PodStep } from '../../ui/story/pod-story.ts';
import { playScene } from '../../ui/scene/testing/scene-harness.ts';
import { type RecordedMotion, type RecordedPose, withGuess } from './first-pose.ts';

await loadCatalog('zh-CN');
const scene = playScene(FIRST_POD);
const firstStepIn = (locale: Locale) => scene.stepsIn(translatorFor(locale))[0] as PodStep;
const secondStepIn = (locale: Locale) => scene.stepsIn(translatorFor(locale))[1] as PodStep;

function recordMotion(locale: Locale): RecordedMotion {
  const step = secondStepIn(locale);
  return { opening: step.opening(), pose: step.pose(), seconds: step.motionInSeconds ?? 0 };
}

function record(locale: Locale): RecordedPose {
  const t = translatorFor(locale);
  return { pose: firstStepIn(locale).pose(), label: t('scene.picture'), guessTag: t('scene.guess.mine') };
}

test('the recorded pose is what the engine computes (update it with "npx vitest run first-pose -u")', async () => {
  const poses: Record<Locale, RecordedPose> = { en: record('en'), 'zh-CN': record('zh-CN') };
  await expect(`${JSON.stringify(poses)}\n`).toMatchFileSnapshot('./first-pose.json');
  const motions = { en: recordMotion('en'), 'zh-CN': recordMotion('zh-CN') };
  await expect(`${JSON.stringify(motions)}\n`).toMatchFileSnapshot('./first-motion.json');
});

test.each(['', 'node-1', 'node-3'])('the guess "%s" looks the same before the engine is there', (guess) => {
  const stored = JSON.parse(JSON.stringify(record('en'))) as RecordedPose;
  expect(withGuess(stored, guess)).toEqual(firstStepIn('en').with({ guess }).pose());
  const second = secondStepIn('en').with({ guess });
  expect(second.poseBefore()).toEqual(withGuess(stored, guess));
  expect(recordMotion('en')).toMatchObject({ opening: second.opening(), pose: second.pose() });
});
