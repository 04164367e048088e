import type { Page } from '@playwright/test';
import { playLessonSteps } from '../scripts/browser/lesson-steps.ts';
import { lessonFolders, readLessonFolder } from '../scripts/build/lesson-files.ts';
import { expect, test } from './support/test-fixture.ts';

const { lesson } = readLessonFolder(lessonFolders().find((folder) => folder.endsWith('/gateway-api')) ?? '');
const pileOf = async (page: Page, app: string) =>
  Number(await page.locator(`[data-pile="${app}"]`).getAttribute('data-count'));

test('the Gateway API lesson opens an envelope, and piles up the requests that each version served', async ({
  stage: page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill(lesson.texts.en.title);
  await expect(page.getByRole('option', { name: lesson.texts.en.title }).first()).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-step]')).toHaveAttribute('data-lesson-id', lesson.id);
  await playLessonSteps(page, lesson, async ({ text }, problems) => {
    expect(problems, text).toEqual([]);
    if (text === 'header-match')
      await expect(page.locator('[data-entrance="layer-7"]')).toContainText('X-Beta: true');
    if (text === 'split') {
      const [stable, canary] = [await pileOf(page, 'shop-v1'), await pileOf(page, 'shop-v2')];
      expect([stable + canary, canary > 0, canary < 30]).toEqual([100, true, true]);
    }
  });
});
