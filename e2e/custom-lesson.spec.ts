/** End-to-end tests of user-written lessons. */
import { dropCustomLesson } from './support/custom-lesson.ts';
import { expect, test } from './support/test-fixture.ts';

test('a lesson that is dropped on the page begins, follows the theme, and goes on after a reload', {
  tag: '@quick',
}, async ({ stage: page }) => {
  await dropCustomLesson(page, (text) => text.replace(/(--- en\n)# .*/, '$1# Mine & <i>yours</i>'));
  const lesson = page.getByRole('banner');
  await expect(lesson).toContainText('Mine & <i>yours</i>');
  const backgrounds = new Set<string>();
  for (const theme of ['light', 'dark'] as const) {
    await page.evaluate((change) => window.__orrery.set(change), { theme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    backgrounds.add(await page.evaluate(() => getComputedStyle(document.body).backgroundColor));
  }
  expect(backgrounds.size).toBe(2);
  await page.evaluate(() => window.__orrery.saveNow());
  await page.reload();
  await expect(lesson).toContainText('Mine & <i>yours</i>');
});
