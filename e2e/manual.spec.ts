/** The built manual, on a plain static host below the root, and on our own server. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { preview, type PreviewServer } from 'vite';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

const ROOT = join(import.meta.dirname, '..');
const MANUAL = join(ROOT, 'dist/manual');

let server: PreviewServer;
let site = '';
test.beforeAll(async () => {
  const base = '/course/kube-orrery/';
  server = await preview({ root: ROOT, configFile: false, base, appType: 'mpa', preview: { port: 0 } });
  site = server.resolvedUrls?.local[0] ?? '';
});
test.afterAll(() => server.close());

async function search(page: Page, label: string, query: string, result: RegExp): Promise<void> {
  await page.getByRole('button', { name: label }).click();
  await page.getByRole('searchbox').fill(query);
  await expect(page.getByRole('option').first()).toContainText(result);
  await expect(page.getByRole('listbox')).toHaveAttribute('aria-busy', 'false');
}

test('every link, anchor and file of every page exists', () => {
  const pages = readdirSync(MANUAL, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.html'),
  );
  expect(pages.length).toBeGreaterThan(100);
  const htmlOf = new Map(pages.map((name) => [join(MANUAL, name), readFileSync(join(MANUAL, name), 'utf8')]));
  const dead = [...htmlOf].flatMap(([file, html]) =>
    Array.from(html.matchAll(/<\w+ [^>]*?\b(?:href|src)="(?!https:)([^"]*)"/g), ([, target = '']) => target)
      .filter((target) => {
        const url = new URL(target, pathToFileURL(file));
        const [path, id] = [fileURLToPath(url), decodeURIComponent(url.hash.slice(1))];
        return !existsSync(path) || (id !== '' && htmlOf.get(path)?.includes(`id="${id}"`) !== true);
      })
      .map((target) => `${file}: ${target}`),
  );
  expect(dead).toEqual([]);
});

test('under a sub-path, the manual navigates and searches in both languages, with only its own files', async ({
  page,
}) => {
  const badRequests: string[] = [];
  page.on('request', (request) => {
    if (!request.url().startsWith(site)) badRequests.push(request.url());
  });
  page.on('response', (response) => {
    if (response.status() >= 400) badRequests.push(response.url());
  });
  const title = page.getByRole('heading', { level: 1 });
  const headerLink = (name: string) => page.getByRole('banner').getByRole('link', { name });

  await test.step('English, light', async () => {
    await page.goto(`${site}manual/`);
    await expectAccessible(page, 'the index');
    await search(page, 'Search', 'lost quorum', /Recover from a lost quorum/);
    await expectAccessible(page, 'the search');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(`${site}manual/reference/etcd.html#recover-from-a-lost-quorum`);
    await expect(page).toHaveTitle('Operating etcd | Kube Orrery manual');
    await expectAccessible(page, 'a reference page');
  });

  await test.step('braces and angle brackets stay text', async () => {
    await page.goto(`${site}manual/develop/manual.html`);
    await expect(page.getByRole('main')).toContainText('HTML, {{ }} and');
    await expect(page.getByRole('main')).toContainText('only if <meta name="site-pages"> lists them');
  });

  await test.step('Chinese, dark', async () => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.goto(`${site}manual/guide/figures.html`);
    await expect(page.locator('html')).toHaveClass(/dark/);
    await headerLink('中文').click();
    await expect(page).toHaveURL(`${site}manual/zh-CN/guide/figures.html`);
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expectAccessible(page, 'a Chinese guide');
    await search(page, '搜索', '翻页笔', /教学指南/);
    await expectAccessible(page, 'the Chinese search');
    await page.getByRole('option').first().click();
    await expect(title).toContainText('教学指南');
  });

  await test.step('on a phone', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('button', { name: '目录' }).click();
    await page.getByRole('link', { name: '快速入门' }).first().click();
    await expect(title).toContainText('快速入门');
    await expectAccessible(page, 'a guide on a phone');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.getByRole('button', { name: '菜单' }).click();
    // Its contrast is lower while it fades in.
    await expect(page.locator('.VPNavScreen')).toHaveCSS('opacity', '1');
    await expectAccessible(page, 'the menu on a phone');
    await headerLink('练习场').click();
    await expect(page.getByRole('radio', { name: /Playground|练习场/ })).toBeChecked();
  });

  expect(badRequests.filter((url) => !/^(?:data|blob):|\/prepared-/.test(url))).toEqual([]);
});

test("the app opens the manual, which runs under the server's policy and has the app's theme", async ({
  page,
  context,
}) => {
  await page.goto('/?mode=learn');
  await page.getByRole('button', { name: 'Settings' }).click();
  await page.getByRole('radio', { name: 'Dark' }).click();
  await page.keyboard.press('Escape');
  const [manual] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('link', { name: 'Manual' }).click(),
  ]);
  await expect(manual).toHaveTitle('Kube Orrery manual');
  await expect(manual.locator('html')).toHaveClass(/dark/);
  await search(manual, 'Search', 'kubeadm upgrade', /Upgrade/);
});
