import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';

test('the app links to the manual and the lesson pages in its language, and only where they exist', async () => {
  const page = await openPage('/?mode=learn');
  const link = (name: string) => page.getByRole('link', { name });
  const details = page.locator('button[aria-label*="Controllers and reconciliation"]');
  await details.click();
  await expect(page.getByRole('dialog')).toContainText('Questions it answers');
  await expect(link('Read as a page')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(link('Manual')).toHaveCount(0);

  const opened: unknown[] = [];
  page.window.open = (url) => (opened.push(url), null);
  const tag = Object.assign(page.window.document.createElement('meta'), {
    name: 'site-pages',
    content: 'manual lessons',
  });
  page.window.document.head.append(tag);
  await details.click();
  await link('Read as a page').click();
  await page.keyboard.press('Escape');

  page.session.set({ locale: 'zh-CN' });
  await link('手册').click();
  for (const [query, title] of [
    ['帮助', '打开手册'],
    ['图文版', '阅读图文版课程'],
  ] as const) {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(query);
    await page.getByRole('option', { name: title }).click();
  }
  expect(opened).toEqual(['lessons/it-comes-back/', 'manual/zh-CN/', 'manual/zh-CN/', 'zh-CN/lessons/']);
});
