import type { Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { gbk } from '../src/base/testing/encodings.ts';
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

test('a dropped playlist is read in GBK, and refused with its line in Windows-1252', async ({
  stage: page,
}) => {
  const drop = async (bytes: Uint8Array) => {
    const dataTransfer = await page.evaluateHandle(
      (content) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([Uint8Array.from(content)], 'week.playlist'));
        return transfer;
      },
      [...bytes],
    );
    await page.locator('body').dispatchEvent('drop', { dataTransfer });
  };
  const playlist = (title: string) => `playlist: 1\ntitle: ${title}\nitems: [{ slide: Hello }]\n`;
  await drop(gbk(playlist('第三周')));
  await expect(page.getByRole('dialog')).toContainText('第三周');
  await drop(Buffer.from(playlist('Größe'), 'latin1'));
  await expect(page.getByText('Line 2 of the file is not UTF-8 text.')).toBeInViewport();
});
