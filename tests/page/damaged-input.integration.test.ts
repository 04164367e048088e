/** Links that a chat program has changed, and files in other encodings. */
import { expect, test } from 'vitest';
import { gbk } from '../../src/base/testing/encodings.ts';
import { openPage } from './driver/test-browser.ts';

const fileOf = (name: string, bytes: Uint8Array): File => new File([Uint8Array.from(bytes)], name);

test('a lesson link opens after a chat program changed it, and a wrong one says why', async () => {
  const page = await openPage('/#first-pod%25402).');
  await page.eventually(() => page.session.state.place).toMatchObject({ kind: 'lesson', id: 'first-pod' });
  const alert = page.getByRole('dialog', { name: 'Cannot open this link or file' }).getByRole('alert');
  for (const [hash, message] of [
    ['first-pod@five', 'is not a Kube Orrery link'],
    ['lessons/no-such-lesson.', 'There is no lesson “no-such-lesson”'],
  ] as const) {
    await page.input(() => page.window.location.assign(`#${hash}`));
    await expect(alert).toContainText(message);
    await page.keyboard.press('Escape');
    await expect(alert).toBeHidden();
  }
});

test('the manifest editor takes a UTF-16 file with CR line ends and no-break spaces', async () => {
  const page = await openPage('/?mode=playground');
  await page.getByRole('tab', { name: 'Editor' }).focus();
  await page.keyboard.press('y');
  const editor = page.locator('.cm-content');
  await editor.press('Control+a');
  await page.keyboard.press('Backspace');
  const text = 'apiVersion: v1\rkind: ConfigMap\rmetadata:\r  name: note\r'.replaceAll(' ', '\u00a0');
  await page.drop(fileOf('note.yaml', Buffer.from(text, 'utf16le')), await editor.element());
  await expect(editor.locator('.cm-line').nth(3)).toHaveText('name: note');
  await expect(page.getByRole('group').getByText('/api/v1/namespaces/default/configmaps/note')).toBeVisible();
});

test('a dropped playlist is read in GBK, and refused with its line in Windows-1252', async () => {
  const page = await openPage();
  const playlist = (title: string) => `playlist: 1\ntitle: ${title}\nitems: [{ slide: Hello }]\n`;
  await page.drop(fileOf('week.playlist', gbk(playlist('第三周'))));
  await expect(page.getByRole('dialog')).toContainText('第三周');
  await page.drop(fileOf('week.playlist', Buffer.from(playlist('Größe'), 'latin1')));
  await expect(page.getByText('Line 2 of the file is not UTF-8 text.')).toBeVisible();
});
