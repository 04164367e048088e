import type { Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

const lessonOf = (page: Page) => page.evaluate(() => window.__orrery.state.lesson);

test('a lesson link opens after a chat program changed it, and a wrong one says why', async ({
  stage: page,
}) => {
  await page.goto(`${new URL('/', page.url()).href}%23first-pod%25402).`);
  await waitForWorld(page);
  await expect.poll(() => lessonOf(page)).toBe('first-pod');
  const alert = page.getByRole('dialog', { name: 'Cannot open this link or file' }).getByRole('alert');
  for (const [hash, message] of [
    ['first-pod@five', 'is not a Kube Orrery link'],
    ['lessons/no-such-lesson.', 'There is no lesson “no-such-lesson”'],
  ] as const) {
    await page.evaluate((text) => location.assign(`#${text}`), hash);
    await expect(alert).toContainText(message);
    await page.keyboard.press('Escape');
    await expect(alert).toBeHidden();
  }
});

test('the manifest editor takes a UTF-16 file with CR line ends and no-break spaces', async ({
  stage: page,
}) => {
  await page.evaluate(() => window.__orrery.set({ mode: 'playground' }));
  await page.keyboard.press('y');
  const editor = page.locator('.cm-content');
  await editor.fill('');
  const text = 'apiVersion: v1\rkind: ConfigMap\rmetadata:\r  name: note\r'.replaceAll(' ', '\u00a0');
  const dataTransfer = await page.evaluateHandle(
    (bytes) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(bytes)], 'note.yaml'));
      return transfer;
    },
    [...Buffer.from(text, 'utf16le')],
  );
  await editor.dispatchEvent('drop', { dataTransfer });
  await expect(editor.locator('.cm-line').nth(3)).toHaveText('name: note');
  await expect(page.getByRole('group').getByText('/api/v1/namespaces/default/configmaps/note')).toBeVisible();
});
