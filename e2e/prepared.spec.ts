/** Links open with what the build has prepared (docs/develop/prepared-runs.md). */
import { setTimeout } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { expectAccessible } from './support/axe.ts';
import { holdEngine, holdFiles } from './support/hold-engine.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ hasFirstPage: true });

const posterOf = (page: Page) => page.locator('[data-poster]');

test('a lesson plays its first motion before the engine, keeps a second click, and is restored', async ({
  page,
}) => {
  const warnings: string[] = [];
  page.on('console', (message) => message.text().startsWith('kube-orrery:') && warnings.push(message.text()));
  const release = await holdEngine(page);
  const run = page.context().waitForEvent('response', (response) => response.url().endsWith('/canary.1.bin'));
  await page.goto('/#canary', { waitUntil: 'commit' });
  await expect(posterOf(page)).toContainText('How do you test a new version');
  await expect(posterOf(page).locator('svg').first()).toContainText('shop-v2');
  await expectAccessible(page, 'the poster');
  await posterOf(page).getByRole('button', { name: 'Next' }).click();
  await expect(posterOf(page).locator('[data-motion="recorded"]')).toContainText('shop-v2');
  await expect(posterOf(page)).toContainText("The Ingress controller reads each request's host and path");
  await page.keyboard.press('PageDown');
  await expect(posterOf(page).getByRole('button', { name: 'One moment' })).toBeVisible();
  release();
  await expect(page).toHaveURL(/#canary:3$/);
  await expect(posterOf(page)).toHaveCount(0);
  expect([(await run).status(), warnings, page.workers().length]).toEqual([200, [], 1]);
});

test('the map and an embed have posters, and leaving removes them', async ({ page }) => {
  const release = await holdEngine(page);
  // A poster must not wait for the scene's code, which is larger than the page's.
  const releaseScene = await holdFiles(page, /\/for-(?![\w-]*poster)[\w-]*scene/);
  await page.goto('/?embed=1#lesson=canary&lang=zh-CN', { waitUntil: 'commit' });
  await expect(posterOf(page).getByRole('button', { name: '下一步' })).toBeVisible();
  releaseScene();
  await page.goto('/?view=architecture', { waitUntil: 'commit' });
  await expect(posterOf(page)).toContainText('The components coordinate through kube-apiserver.');
  await page.getByRole('radio', { name: 'Labs' }).click();
  await expect(posterOf(page)).toHaveCount(0);
  release();
});

test("the Playground asks for the scene's code only after the terminal's has arrived", async ({ page }) => {
  const order = new Set<string>();
  await page.route(/\/xterm-[\w-]+\.js/, async (route) => {
    // A slow download gives the rest of the page time to ask for its own files.
    await setTimeout(2000);
    order.add('terminal');
    await route.continue();
  });
  page.on('request', (request) => {
    if (/\/for-(?:pod-)?scene/.test(request.url())) order.add('scene');
  });
  await page.goto('/?mode=playground', { waitUntil: 'commit' });
  await expect(page.locator('#map svg text').first()).toBeVisible();
  await expect(page.locator('.xterm-helper-textarea')).toBeAttached();
  expect([...order]).toEqual(['terminal', 'scene']);
});

test('without its files, a lesson is simulated', async ({ page }) => {
  await page
    .context()
    .route(/\/prepared-/, (route) => route.fulfill({ contentType: 'text/html', body: '<p>' }));
  await page.goto('/#it-comes-back:1');
  await expect(page.locator('[data-lesson-id="it-comes-back"][data-step]')).toBeAttached();
  await expect(page.locator('#map svg text').first()).toBeVisible();
});

test('a lab shows its task and takes a command before the engine', async ({ page }) => {
  const release = await holdEngine(page);
  await page.goto('/?lab=service-unreachable&seed=1', { waitUntil: 'commit' });
  const terminal = page.locator('[data-lab-workspace] [data-session="t1"]');
  await expect(terminal).toContainText('The cluster is loading');
  await expect(page.locator('#lab-title')).toBeVisible();
  await expect(terminal.locator('.xterm-helper-textarea')).toBeFocused();
  await page.keyboard.type('kubectl get nodes\n');
  release();
  await expect(terminal).toContainText(/node-1\s+Ready/);
  await expect(page.locator('[data-check][data-state="passing"]').first()).toContainText('since the start');
});
