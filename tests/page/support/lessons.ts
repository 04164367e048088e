/** Opens and plays lessons. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { LESSONS, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import type { Locator } from '../driver/locator.ts';
import type { TestPage } from '../driver/test-page.ts';

const STEP_MAX_IN_MS = 120_000;

export const builtInLesson = (id: string): Lesson => readLessonFolder(join(LESSONS, id)).lesson;

/** Its `data-step` names the current step. */
export const runningLesson = (page: TestPage): Locator => page.locator('[data-lesson-id][data-step]');

export async function openLessonFromPalette(page: TestPage, { id, texts }: Lesson): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill(texts.en.title);
  await page.getByRole('option', { name: texts.en.title }).first().click();
  await expect(runningLesson(page)).toHaveAttribute('data-lesson-id', id);
}

/** Presses the clicker's key until the lesson has paused at the step `name`. Quickest with reduced motion. */
export async function stepLessonTo(page: TestPage, name: string): Promise<void> {
  const { session } = page;
  session.playhead.pause();
  session.playhead.setSpeed(100);
  for (let presses = 0; (await runningLesson(page).getAttribute('data-step')) !== name; presses += 1) {
    expect(presses, `key presses on the way to "${name}"`).toBeLessThan(30);
    await page.keyboard.press('PageDown');
    await page.until(
      () => expect(session.state.playing || session.state.searching).toBe(false),
      STEP_MAX_IN_MS,
    );
  }
}
