/** Starts a built-in lesson the way a learner finds it. */
import type { Page } from '@playwright/test';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import { expect } from './test-fixture.ts';

/** Opens the lesson from the command palette, at 1280×720 and with reduced motion. */
export async function openLessonFromPalette(page: Page, { id, texts }: Lesson): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill(texts.en.title);
  await expect(page.getByRole('option', { name: texts.en.title }).first()).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-step]')).toHaveAttribute('data-lesson-id', id);
}
