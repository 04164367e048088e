/** The static pages, on a host that serves them below the root. `npm run site:check` covers all of them. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pageProblemsOf, serveUnderSubPath } from '../scripts/build/site/page-problems.ts';
import { holdEngine } from './support/hold-engine.ts';
import { expect, test } from './support/test-fixture.ts';

const ROOT = join(import.meta.dirname, '..');
const SITE_URL = 'https://example.org/orrery/';
const PAGE = 'zh-CN/lessons/first-pod/';

test.use({ serviceWorkers: 'allow' });

test('a lesson page works without JavaScript, and leads to its step in the player', async ({
  page,
  context,
  browser,
}) => {
  // Other tests are using dist.
  const dist = mkdtempSync(join(tmpdir(), 'site-'));
  cpSync(join(ROOT, 'dist'), dist, { recursive: true });
  const args = ['node_modules/tsx/dist/cli.mjs', 'scripts/build/site/site.ts', '--dist', dist, 'first-pod'];
  execFileSync(process.execPath, args, { cwd: ROOT, env: { ...process.env, SITE_URL } });
  const { url, close } = await serveUnderSubPath(dist);
  try {
    expect(readFileSync(join(dist, 'sitemap.xml'), 'utf8')).toContain(`<loc>${SITE_URL}${PAGE}</loc>`);
    expect(readFileSync(join(dist, 'site/lessons/first-pod.png')).toString('latin1', 1, 4)).toBe('PNG');

    await test.step('on a phone without JavaScript, an answer opens', async () => {
      const plain = await browser.newPage({
        javaScriptEnabled: false,
        viewport: { width: 390, height: 844 },
      });
      const badRequests: string[] = [];
      plain.on('response', (one) => (!one.url().startsWith(url) || !one.ok()) && badRequests.push(one.url()));
      await plain.goto(url + PAGE);
      const step = plain.locator('#who-starts-it');
      await expect(step.locator('.narrow')).toBeVisible();
      await expect(step.locator('.wide')).toBeHidden();
      await expect(step.getByText('回答正确。')).toBeHidden();
      await step.locator('summary', { hasText: 'kubelet' }).click();
      await expect(step.getByText('回答正确。')).toBeVisible();
      await expect(plain.getByRole('button')).toHaveCount(0);
      expect(badRequests).toEqual([]);
      await plain.close();
    });

    await test.step('a command is copied, and axe finds nothing', async () => {
      await context.grantPermissions(['clipboard-read', 'clipboard-write']);
      await page.goto(url + PAGE);
      await page.getByRole('button', { name: '复制 kubectl run web' }).first().click();
      await expect
        .poll(() => page.evaluate(() => navigator.clipboard.readText()))
        .toBe('kubectl run web --image=nginx:1.27');
      expect(await pageProblemsOf(page)).toEqual([]);
    });

    await test.step("a step's link opens the player at that step, in the page's language", async () => {
      const release = await holdEngine(page);
      await page.locator('#who-starts-it').getByRole('link', { name: '打开这一步' }).click();
      await expect(page.locator('[data-poster] svg').first()).toContainText('kubelet');
      release();
      await expect(page.locator('[data-lesson-id="first-pod"]')).toHaveAttribute(
        'data-step',
        'who-starts-it',
      );
      await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
      await expect(page).toHaveURL(`${url}#first-pod:4`);
    });

    await test.step("the app's service worker leaves the pages alone", async () => {
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
      const response = await page.goto(url + PAGE);
      expect(response?.fromServiceWorker()).toBe(false);
      expect(await page.evaluate(async () => (await caches.match(location.href)) === undefined)).toBe(true);
    });
  } finally {
    await close();
    rmSync(dist, { recursive: true });
  }
});
