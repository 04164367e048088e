/** Plants steps without a motion, to prove that the lessons' motion check catches them. */
import { motionProblems } from '../scripts/browser/motion-problems.ts';
import { expect, test } from './support/test-fixture.ts';

const scene = (shapes: string): string =>
  `<main id="map"><div class="react-flow__viewport"><svg>${shapes}</svg></div></main>`;

for (const [name, hold, problems] of [
  ['accepts a moved shape', scene('<rect x="9"/>'), []],
  ['rejects dimming', scene('<rect x="1" opacity="0.3" fill="grey"/>'), ['the step plays no motion']],
  ['rejects a missing scene', '', ['the scene is not drawn']],
] as const)
  test(`the motion check ${name}`, async ({ page }) => {
    await page.evaluate(
      (pictures) => {
        const session = {
          playhead: { us: 1, seek: (us: number) => document.body.setHTMLUnsafe(pictures[us] ?? '') },
          storySteps: [{ atUs: 0, motionInSeconds: 1 }],
          state: { view: 'cluster', xray: null, inside: null, exhibits: [], clusters: [] },
          trace: { eventById: () => ({ cause: 1 }) },
        };
        Object.assign(window, { __orrery: session });
      },
      [scene('<rect x="1"/>'), hold],
    );
    expect(await motionProblems(page)).toEqual(problems);
  });
