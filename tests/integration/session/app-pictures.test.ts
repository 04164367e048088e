/** Draws the course's app as it grows, and files of other kinds. */
import { expect, test } from 'vitest';
import { readLessonFile } from '../../../src/lessons/format/lesson-file.ts';
import type { Frame } from '../../../src/ui/diagram/frame.ts';
import { frameProblems, textsOf } from '../../../src/ui/diagram/testing/frame-problems.ts';
import { appLesson, ODD_APPS, shopLesson } from '../../../src/ui/forms/api/app/testing/app-lesson.ts';
import { ON_AMBER } from '../../../src/ui/forms/parts/marks.ts';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { runLesson } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { asLessonStep, storyStepAt } from '../../../src/ui/narration/story-step.ts';
import { stillFrameOf } from '../../../src/ui/pictures/cluster/still-frame.ts';
import { AREAS } from '../../../src/ui/scene/testing/story-problems.ts';

await loadCatalog('zh-CN');

/** The English frames of each step that has an app. All sizes and languages must be legible. */
async function framesOf(content: string): Promise<ReadonlyMap<string, Frame>> {
  const { lesson, problems: mistakes } = readLessonFile('own', 'own.lesson', content);
  expect(mistakes).toEqual([]);
  const [frames, problems] = [new Map<string, Frame>(), [] as string[]];
  await runLesson(lesson, 'step', {
    onStep({ session: { playhead, storySteps, trace, state } }, index) {
      const { text: id, app } = lesson.steps[index] ?? {};
      const { form, standUs = 0 } = asLessonStep(storyStepAt(storySteps, playhead.us)) ?? {};
      const run = { trace, roster: state.roster, us: Math.max(playhead.us, standUs) };
      for (const [size, area] of app ? Object.entries(AREAS) : [])
        for (const locale of ['zh-CN', 'en'] as const) {
          const frame = stillFrameOf(run, { form, subjects: [] }, area, translatorFor(locale));
          const raw = textsOf(frame).filter((text) => /undefined|NaN|object Object|-step\./.test(text));
          problems.push(
            ...[...frameProblems(frame, area), ...raw].map((one) => `${id}, ${size}, ${locale}: ${one}`),
          );
          frames.set(`${id} ${size}`, frame);
        }
    },
  });
  expect(problems).toEqual([]);
  return frames;
}

const textsIn = (frame: Frame | undefined): readonly string[] => (frame ? textsOf(frame) : []);

const highlightedIn = (frame: Frame | undefined): readonly string[] =>
  textsIn(
    frame && {
      ...frame,
      labels: [],
      items: frame.items.filter(({ paint }) => paint?.kind === 'text' && paint.colour === ON_AMBER),
    },
  );

test('the shop shows every tag at each stage and size, and its end highlights the newest', async () => {
  const frames = await framesOf(shopLesson('standard', [2, 4, 5, 9, 12]));
  const all = [2, 3, 4, 5, 5, 6, 7, 7, 8, 9, 9, 10, 11];
  for (const stage of [2, 4, 5, 9, 12])
    for (const size of Object.keys(AREAS)) {
      const frame = frames.get(`stage-${stage} ${size}`);
      const tagsOf = (texts: readonly string[]) =>
        texts
          .flatMap((text) => /^lesson (\d+)$/.exec(text)?.[1] ?? [])
          .map(Number)
          .toSorted((a, b) => a - b);
      expect(tagsOf(textsIn(frame)), `${stage} ${size}`).toEqual(all.filter((n) => n <= stage));
      expect(highlightedIn(frame)).toEqual([]);
    }
  expect(highlightedIn(frames.get('e wide'))).toEqual(['lesson 11']);
  expect(textsIn(frames.get('stage-4 wide'))).not.toContain('Users');
  expect(textsIn(frames.get('stage-12 wide'))).toEqual(
    expect.arrayContaining(['6 objects', 'no metrics', 'scales', 'mounts', 'DB_HOST=db', 'probe', 'Users']),
  );
});

test.each(['nodes-1', 'nodes-10'])('any file fits, and its problems stay visible (%s)', async (world) => {
  const frames = await framesOf(appLesson(`${world}+cloud+fast-metrics`, ODD_APPS));
  const expected = {
    missing: ['Not stored'],
    'no-workload': ['debug', 'PriorityClass', 'matches no Pod'],
    balanced: ['uses', 'refers to front', 'balancer', '14'],
    failing: ['No node yet', 'token not found'],
    many: ['19 objects', 'typo', expect.stringMatching(/^\d+ more objects$/)],
    shop: [expect.stringMatching(/^CPU \d+%, target 50%$/)],
    unplugged: ['NotReady'],
  };
  for (const [id, texts] of Object.entries(expected))
    expect(textsIn(frames.get(`${id} wide`)), id).toEqual(expect.arrayContaining(texts));
  const pods = frames.get('many wide')?.items.filter(({ id }) => /^pod:pods\/default\/typo-\S+$/.test(id));
  expect(pods?.length).toBeGreaterThan(0);
});
