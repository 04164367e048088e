import { beforeAll, expect, test } from 'vitest';
import { architectureClips, clipPictures } from '../../scripts/screens/step-pictures.ts';
import { ARCHITECTURE_LAYERS } from '../../src/protocol/step-view.ts';
import { frameProblems } from '../../src/ui/diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { expectPin, PINNED, pinnedStepOf, pinOf } from './pin-file.ts';

/** What the toolbar and the caption leave of a 1280×720 window. */
const LAPTOP = { width: 1240, height: 482 };
const PHONE = { width: 390, height: 560 };
let clips: Awaited<ReturnType<typeof architectureClips>>;

beforeAll(async () => {
  await loadCatalog('zh-CN');
  clips = await architectureClips();
}, 180_000);

test.each([...ARCHITECTURE_LAYERS, 'tour'])(
  'architecture/%s fits a laptop and a phone, and matches its pin',
  (name) => {
    const pictures = (clips.get(name)?.(PINNED.t) ?? []).flatMap((one) => clipPictures(one, PINNED));
    expectPin(`architecture/${name}`, pinOf(pictures.map(pinnedStepOf)));
    const problems = (['en', 'zh-CN'] as const).flatMap((locale) => {
      const steps = clips.get(name)?.(translatorFor(locale)) ?? [];
      expect(steps.length).toBeGreaterThan(4);
      return steps.flatMap(({ step, clip }) =>
        [LAPTOP, PHONE].flatMap((area) =>
          frameProblems(clip.frameOn(area), area).map(
            (problem) => `${step.what.code} (${locale}, ${area.width}): ${problem}`,
          ),
        ),
      );
    });
    expect(problems).toEqual([]);
  },
);

test('the tour opens every component, and ends on the whole picture', () => {
  const closed = clips
    .get('tour')?.(translatorFor('en'))
    .filter(({ clip }) => clip.motionOn === undefined);
  expect(closed?.map(({ step }) => step.what.code)).toEqual(['architecture.tour.all.what']);
});
