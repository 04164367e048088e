/** Opens a variant of the first lesson as a user's own file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { waitForWorld } from '../../scripts/browser/moments.ts';

const FOLDER = join(import.meta.dirname, '../../src/lessons/content/first-pod');
const read = (name: string): string => readFileSync(join(FOLDER, name), 'utf8');

/** Drops the edited lesson on the page as `mine.lesson`. */
export async function dropCustomLesson(page: Page, edit: (text: string) => string): Promise<void> {
  await waitForWorld(page);
  await page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'mine.lesson'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    edit(`${read('lesson.yaml')}\n--- en\n${read('en.md')}`),
  );
}
