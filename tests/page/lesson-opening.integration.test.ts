import { expect, test } from 'vitest';
import { openPage, PLAYGROUND } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { builtInLesson, openLessonFromPalette, runningLesson } from './support/lessons.ts';

const LESSON = builtInLesson('which-pods-are-mine');
const [FIRST = '', SECOND = ''] = LESSON.steps.map(({ text }) => text);

const openingOf = (page: TestPage) => page.locator('[data-opening]');
/** At this instant: a locator's matchers would wait until the motion is over. */
const isCovered = (page: TestPage) => openingOf(page).elements().length > 0;

test('a lesson of the course unfolds from the map, under its first caption', async () => {
  const page = await openPage(PLAYGROUND);
  await openLessonFromPalette(page, LESSON);
  await expect(openingOf(page)).toContainText(/kube-controller-\s*manager\s*You are here/);
  await expect(page.getByRole('region', { name: 'What happens and why' })).toContainText(
    LESSON.texts.en.said[FIRST]?.what.replaceAll('`', '') ?? 'a caption',
  );
  await expect(openingOf(page)).toHaveCount(0);
  await expect(runningLesson(page)).toHaveAttribute('data-step', FIRST);
});

test('a key ends the opening and takes effect, and going back plays it again', async () => {
  const page = await openPage(`/#${LESSON.id}@1`);
  await expect(openingOf(page)).toContainText('You are here');
  await page.keyboard.press('PageDown');
  expect(isCovered(page)).toBe(false);
  await expect(runningLesson(page)).toHaveAttribute('data-step', SECOND);
  await page.keyboard.press('PageUp');
  await expect(openingOf(page)).toContainText('You are here');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  expect(isCovered(page)).toBe(false);
  await expect(runningLesson(page)).toHaveAttribute('data-step', SECOND);
});

test.each([
  ['with reduced motion', `${LESSON.id}@1`, ['prefers-reduced-motion: reduce']],
  ['at a later step', `${LESSON.id}@5`, []],
  ['outside the course', 'let-in-not-drawn-in@1', []],
])('there is no opening %s', async (_, address, media) => {
  const page = await openPage(`/#${address}`, { media });
  await expect(runningLesson(page)).toBeVisible();
  await expect(page.locator('[data-card="stage"]')).toHaveCount(1);
  expect(isCovered(page)).toBe(false);
});
