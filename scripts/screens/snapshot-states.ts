/** The snapshot page, with its sample. */
import type { Page } from '@playwright/test';
import { buttonNamed } from './hands-on-states.ts';

const SAMPLE = /^(Try a sample|试用示例)$/;

async function openForm(page: Page): Promise<void> {
  await page.evaluate(() => location.assign('#snapshot'));
  await buttonNamed(page, SAMPLE).waitFor();
}

const openView = (index: number) => async (page: Page) => {
  await openForm(page);
  await buttonNamed(page, SAMPLE).click();
  await buttonNamed(page, /^(Copy|复制)$/).waitFor();
  await page.getByRole('dialog').getByRole('radio').nth(index).click();
};

export const SNAPSHOT_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'snapshot-form': openForm,
  ...Object.fromEntries(
    ['pending', 'cluster', 'objects', 'diagnosis', 'new-pod'].map((name, i) => [
      `snapshot-${name}`,
      openView(i),
    ]),
  ),
};
