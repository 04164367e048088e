/** End-to-end tests of user-written lessons. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

const FOLDER = join(import.meta.dirname, '../src/lessons/content/first-pod');
const read = (name: string) => readFileSync(join(FOLDER, name), 'utf8');

test('a lesson that is dropped on the page begins, follows the theme, and goes on after a reload', {
  tag: '@quick',
}, async ({ stage: page }) => {
  await waitForWorld(page);
  const content = `${read('lesson.yaml')}\n--- en\n${read('en.md').replace(/^# .*/, '# Mine & <i>yours</i>')}`;
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'mine.lesson'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, content);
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
