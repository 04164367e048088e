/** Every kind of picture can be exported. A normal run exports a sample, and TEST_FULL=1 all of them. */
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../scripts/build/lesson-files.ts';
import { architectureClips, lessonClipOf } from '../../scripts/screens/clip-pictures.ts';
import { isStaged } from '../../scripts/screens/step-pictures.ts';
import { IS_FULL_RUN } from '../../src/base/testing/test-size.ts';
import type { NoteEvent } from '../../src/protocol/trace.ts';
import { animatedSvg } from '../../src/ui/figure/animated-svg.ts';
import { type FigureStep, figureStepsOf } from '../../src/ui/figure/figure.ts';
import type { TracedRun } from '../../src/ui/figure/step-scene.ts';
import { stillSvg } from '../../src/ui/figure/still-svg.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { runLesson } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { loadDiagnosis } from '../../src/ui/narration/diagnosis-at.ts';
import { type Clip, clipBetween } from '../../src/ui/pictures/clip.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { IMAGE_SESSIONS, playImageSession } from '../../src/ui/replay/testing/image-sessions.ts';
import { CASES } from '../../src/ui/scene/testing/cases.ts';
import { SCENE_EXAMPLES } from '../../src/ui/scene/testing/examples.ts';
import { formCasesOf } from '../../src/ui/scene/testing/form-cases.ts';
import { playScene } from '../../src/ui/scene/testing/scene-harness.ts';
import { casePlayer } from './case-player.ts';

await loadDiagnosis();

const t = translatorFor('en');
/** `auto` writes every colour of both themes. */
const LOOK = { theme: 'auto' } as const;

function expectExported(title: string, steps: readonly FigureStep[]): void {
  const figure = { command: title, locale: t.locale, steps };
  expect(steps).not.toHaveLength(0);
  for (const svg of [...steps.map((_, i) => stillSvg(figure, LOOK, i)), animatedSvg(figure, LOOK)])
    expect(svg.match(/[\w-]+="[^"]*(?:NaN|Infinity|undefined|var\()[^"]*"/)?.[0], title).toBeUndefined();
}

const replayOf = (run: TracedRun, action: NoteEvent) =>
  figureStepsOf(run, actionStory(run.trace, action, t), t);

const stepOf = (clip: Clip): FigureStep => ({ what: 'What', why: 'Why', clip, motionInSeconds: 1 });

const sampled = <T>(all: Readonly<Record<string, T>>, ...sample: readonly string[]) =>
  IS_FULL_RUN ? Object.entries(all) : sample.map((name) => [name, all[name] as T] as const);

describe('as stills and as an animation', () => {
  test.each(sampled(IMAGE_SESSIONS, 'load', 'stores'))('the image session %s', (name, session) => {
    const run = playImageSession(session);
    for (const action of run.actions) expectExported(name, replayOf(run, action));
  });

  const cases = sampled(CASES, 'create');
  const { play } = casePlayer(cases.map(([, example]) => example));
  test.each(cases)('the replay %s', (name, example) => {
    const played = play(example);
    expectExported(name, replayOf(played, played.action));
  });

  test.each(sampled(SCENE_EXAMPLES))('the path %s', (name, example) => {
    const scene = playScene(example);
    expectExported(name, figureStepsOf(scene, scene.stepsIn(t), t));
  });

  test.runIf(IS_FULL_RUN)('the forms of a random app', () => {
    for (const { title, draw } of formCasesOf(1, t))
      expectExported(title, [stepOf(clipBetween(undefined, (area) => draw(area).frame))]);
  });

  const lessons = Object.fromEntries(lessonFolders().map((folder) => [basename(folder), folder]));
  test.each(sampled(lessons, 'first-pod'))('the lesson %s', async (name, folder) => {
    const { lesson } = readLessonFolder(folder);
    const { session, played } = await runLesson(lesson, 'step');
    const staged = played.reading.storySteps(session.wholeTrace).flatMap((step, i) => {
      const own = lesson.steps[i];
      return own && isStaged(lesson, own) ? { step, clip: lessonClipOf(session, own, step, t) } : [];
    });
    const inCluster = staged.flatMap(({ step, clip }) => (clip ? [] : { ...step, hasEvidence: false }));
    expectExported(name, [
      ...figureStepsOf({ trace: session.trace, roster: session.state.roster }, inCluster, t),
      ...staged.flatMap(({ clip }) => (clip ? stepOf(clip) : [])),
    ]);
  });

  test.runIf(IS_FULL_RUN)('the architecture map', async () => {
    for (const [name, clipsIn] of await architectureClips())
      expectExported(
        name,
        clipsIn(t).map(({ clip }) => stepOf(clip)),
      );
  });
});
