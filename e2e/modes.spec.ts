import type { Page } from '@playwright/test';
import { settle, waitForWorld } from '../scripts/browser/moments.ts';
import { shareLink } from './support/share.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

const radio = (page: Page, name: string) => page.getByRole('radio', { name, exact: true });
const prompt = (page: Page) => page.locator('[data-session="t1"] .xterm-helper-textarea');

/** The width of the terminal's screen in characters of its own font. */
const columnsOf = (page: Page): Promise<number> =>
  page.locator('[data-session="t1"] .xterm-screen').evaluate((screen) => {
    const context = new OffscreenCanvas(1, 1).getContext('2d');
    if (context === null) return 0;
    context.font = getComputedStyle(screen.querySelector('.xterm-rows') ?? screen).font;
    return Math.round(screen.clientWidth / context.measureText('x').width);
  });

test('the address opens and follows the mode and view, and switching loses nothing', async ({ page }) => {
  await page.goto('/?mode=playground&view=pods');
  await expect(page.getByText('Ignored “view=pods” in the URL.')).toBeVisible();
  await expect(prompt(page)).toBeFocused();
  await expect
    .poll(() => page.evaluate(() => [window.__orrery.state.pace, window.__orrery.state.playing]))
    .toEqual(['live', true]);
  await page.keyboard.type('kubectl get no');
  await radio(page, 'Objects').click();
  await expect(page).toHaveURL(/\?mode=playground&view=objects$/);

  await radio(page, 'Learn').click();
  await expect(page).toHaveURL(/\/$/);
  await expect(radio(page, 'Story')).toBeChecked();
  await expect(terminalOf(page)).toBeHidden();
  expect(await page.evaluate(() => window.__orrery.state.pace)).toBe('slow');

  await page.getByRole('button', { name: 'Skip to the Playground' }).click();
  await expect(radio(page, 'Objects')).toBeChecked();
  await expect(terminalOf(page)).toContainText('kubectl get no');
  await page.reload();
  await expect(radio(page, 'Playground')).toBeChecked();
  await expect(radio(page, 'Objects')).toBeChecked();
});

test('a shared link carries the mode and the view', { tag: '@full' }, async ({ page, browser }) => {
  await page.goto('/?view=objects');
  await waitForWorld(page);
  await runInTerminal(page, 'kubectl run web --image=nginx:1.27');
  const { origin, hash } = new URL(await shareLink(page));
  const other = await browser.newPage();
  await other.goto(`${origin}/${hash}`);
  await expect(radio(other, 'Playground')).toBeChecked();
  await expect(radio(other, 'Objects')).toBeChecked();
  await other.close();
});

test('a lesson and the Playground each come back as they were left', { tag: '@full' }, async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await runInTerminal(page, 'kubectl create configmap mine');
  await page.evaluate(() => {
    location.hash = 'first-pod@1';
  });
  await expect(radio(page, 'Learn')).toBeChecked();
  const lesson = page.locator('[data-lesson-id][data-step]');
  const first = await lesson.getAttribute('data-step');
  await page.keyboard.press('PageDown');
  await expect(lesson).not.toHaveAttribute('data-step', first ?? '');
  const step = await lesson.getAttribute('data-step');

  await radio(page, 'Playground').click();
  await expect(terminalOf(page)).toContainText('configmap/mine created');
  await radio(page, 'Learn').click();
  await expect(lesson).toHaveAttribute('data-step', step ?? '');
  expect(await page.evaluate(() => window.__orrery.state.banners)).toEqual([]);
  await radio(page, 'Labs').click();
  await expect(lesson).toHaveCount(0);
  await radio(page, 'Learn').click();
  await expect(lesson).toHaveAttribute('data-step', step ?? '');

  // An address that asks for the Playground suspends the saved lesson too, and a reload remembers that.
  await page.goto('/?mode=playground');
  await expect(page.getByRole('button', { name: 'Back to the lesson' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await page.reload();
  await waitForWorld(page);
  await radio(page, 'Learn').click();
  await expect(lesson).toHaveAttribute('data-step', step ?? '');
});

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 1280, height: 720 },
])
  test(`the terminal has 100 columns in every mode and depth at ${viewport.width} px`, {
    tag: '@full',
  }, async ({ stage: page }) => {
    await page.setViewportSize(viewport);
    for (const mode of ['Learn', 'Playground'])
      for (const depth of ['Story', 'Components', 'Wire']) {
        await radio(page, mode).click();
        await radio(page, depth).click();
        await page.keyboard.press('t');
        await expect(prompt(page)).toBeFocused();
        await expect(radio(page, depth)).toBeChecked();
        await expect.poll(() => columnsOf(page), `${mode}, ${depth}`).toBeGreaterThanOrEqual(100);
        if (mode === 'Learn' && depth === 'Story') continue;
        await page.evaluate(() => window.__orrery.select({ kind: 'part', id: 'etcd-1' }));
        await expect(page.getByRole('complementary', { name: 'Inspector' })).toBeVisible();
        await settle(page);
        expect(await columnsOf(page), `${mode}, ${depth}, inspector`).toBeGreaterThanOrEqual(100);
        await page.evaluate(() => window.__orrery.select(null));
      }
  });
