/** Plants problems, to prove that the checks behind `npm run screens` and the lesson tests catch them. */
import { expect, type Page, test } from '@playwright/test';
import { motionProblems } from '../scripts/browser/motion-problems.ts';
import { textProblems } from '../scripts/browser/text-problems.ts';

const NARROW = 'width: 60px; white-space: nowrap';
const AT_TOP = 'position: absolute; top: 0; left: 0';

const scene = (shapes: string): string =>
  `<main id="map"><div class="react-flow__viewport"><svg>${shapes}</svg></div></main>`;

/** The problems of a step that starts with one rectangle and ends with the markup `hold`. */
async function motionProblemsOf(page: Page, hold: string): Promise<readonly string[]> {
  await page.evaluate(
    (pictures) => {
      const session = {
        playhead: { us: 1, seek: (us: number) => document.body.setHTMLUnsafe(pictures[us] ?? '') },
        storySteps: [{ kind: 'lesson', atUs: 0, position: { step: 2 }, motionInSeconds: 1 }],
        state: { canvas: { kind: 'cluster' }, clusters: [] },
        trace: { eventById: () => ({ cause: 1 }) },
      };
      Object.assign(window, { __orrery: session });
    },
    [scene('<rect x="1"/>'), hold],
  );
  return motionProblems(page);
}

test('the text check and the motion check find planted problems, and nothing else', async ({ page }) => {
  await test.step('clipped and overlapping text', async () => {
    await page.setContent(`
    <div style="${AT_TOP}">first label</div>
    <div style="${AT_TOP}">second label</div>
    <div role="tooltip" style="${AT_TOP}">a tooltip covers the page</div>
    <div style="margin-top: 50px; ${NARROW}; overflow: hidden; text-overflow: ellipsis">ContainerCreating</div>
    <div style="height: 1.2em; width: 60px; overflow: hidden">two lines in room for one</div>
    <div style="${NARROW}; overflow: auto">this can be scrolled to</div>
    <div style="position: fixed; right: -30px">off the window</div>
    <p>A line with <b>bold</b> words</p>`);
    expect(await textProblems(page)).toEqual([
      'overlapping: "first label" () and "second label" ()',
      'clipped: "ContainerCreating" ()',
      'clipped: "two lines in room for one" ()',
      'clipped: "off the window" ()',
    ]);
  });

  await test.step('steps without a motion', async () => {
    expect(await motionProblemsOf(page, scene('<rect x="9"/>'))).toEqual([]);
    const dimmed = scene('<rect x="1" opacity="0.3" fill="grey"/>');
    expect(await motionProblemsOf(page, dimmed)).toEqual(['the step plays no motion']);
    expect(await motionProblemsOf(page, '')).toEqual(['the scene is not drawn']);
  });
});
