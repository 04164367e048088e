import type { Page } from '@playwright/test';
import { playLessonSteps } from '../scripts/browser/lesson-steps.ts';
import { lessonFolders, readLessonFolder } from '../scripts/build/lesson-files.ts';
import { openLessonFromPalette } from './support/open-lesson.ts';
import { expect, test } from './support/test-fixture.ts';

const { lesson } = readLessonFolder(lessonFolders().find((folder) => folder.endsWith('/gateway-api')) ?? '');

async function requestsOf(page: Page): Promise<readonly number[]> {
  const texts = await page.locator('#map text', { hasText: /^\d+ requests?$/ }).allTextContents();
  return texts.map((text) => Number.parseInt(text, 10));
}

test('the Gateway API lesson attaches a route, and counts the requests that each version served', async ({
  stage: page,
}) => {
  await openLessonFromPalette(page, lesson);
  await playLessonSteps(page, lesson, async ({ text }, problems) => {
    expect(problems, text).toEqual([]);
    const map = page.locator('#map');
    await expect(map).not.toContainText('Ingress controller');
    if (text === 'not-accepted') await expect(map).toContainText('NotAllowedByListeners');
    if (text === 'header-match') await expect(map).toContainText('X-Beta: true');
    if (text === 'split') {
      const [stable = 0, canary = 0] = await requestsOf(page);
      expect([stable + canary, canary > 0, canary < 30]).toEqual([100, true, true]);
    }
    if (text === 'most-specific')
      expect((await requestsOf(page)).map((count) => count > 0)).toEqual([false, true]);
  });
});
