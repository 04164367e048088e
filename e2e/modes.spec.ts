import type { Page } from '@playwright/test';
import { settle, waitForWorld } from '../scripts/browser/moments.ts';
import { chooseInPanelMenu, openTab } from './support/controls.ts';
import { expectAccessible } from './support/axe.ts';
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
  await page.getByRole('button', { name: 'Step through my own cluster' }).click();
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

const VISIBLE_CONTROLS = 'button, input, select, textarea, [role="slider"], [role="separator"]';

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 1280, height: 720 },
])
  test(`the Playground has a tall terminal beside the scene, and few controls, at ${viewport.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto('/?mode=playground');
    await waitForWorld(page);
    await runInTerminal(page, 'kubectl create deployment web --image=nginx:1.27');
    await expect(page.getByRole('application', { name: 'Cluster' })).toHaveAttribute(
      'data-form',
      'scene-compact',
    );
    expect(await terminalOf(page).getByRole('listitem').count()).toBeGreaterThanOrEqual(26);
    // The scene's shapes, its Submit bar and the timeline's marks are no separate controls.
    const count = await page
      .locator(VISIBLE_CONTROLS)
      .evaluateAll(
        (all) =>
          all.filter(
            (one) =>
              one.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
              !one.closest('.react-flow, [data-submit-bar], [data-kind]'),
          ).length,
      );
    expect(count).toBeLessThanOrEqual(32);
    await expect(page.locator('[data-submit-bar] button')).toHaveCount(4);

    await page.getByRole('button', { name: 'etcd', exact: true }).click();
    const inspector = page.getByRole('complementary', { name: 'Inspector' });
    await expect(inspector).toHaveAttribute('data-side', 'right');
    await settle(page);
    expect(await columnsOf(page)).toBeGreaterThanOrEqual(80);
    await expectAccessible(page, 'the Playground with the inspector');
  });

test('the menus open the other tabs, and a click on the clients sends requests', async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await runInTerminal(page, 'kubectl run web --image=nginx:1.27');
  await runInTerminal(page, 'kubectl expose pod web --port=80 --type=NodePort');
  await openTab(page, 'Events');
  await chooseInPanelMenu(page, 'Close this tab');
  await expect(page.getByRole('tab')).toHaveText(['Terminal', 'Editor', 'Browser']);
  await chooseInPanelMenu(page, 'Split the panel');
  await expect(page.locator('[data-session]')).toHaveCount(2);

  await page.getByRole('button', { name: 'Clients, Send requests' }).click();
  await page.getByRole('complementary').getByRole('button', { name: 'Send requests' }).click();
  await expect(page.getByRole('button', { name: /^Clients, 10 requests\/s/ })).toBeVisible();

  await radio(page, 'Learn').click();
  await expect(page.getByRole('main')).toContainText('Kubernetes in 12 lessons');
  await page.getByRole('button', { name: 'Step through my own cluster' }).click();
  await expect(page.getByRole('application', { name: 'Cluster' })).toBeVisible();
});

test('the page’s shortcuts work on Learn’s home', async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await radio(page, 'Learn').click();
  await expect(page.getByRole('button', { name: /^Continue/ })).toBeVisible();
  await page.keyboard.press('s');
  await expect(radio(page, 'Playground')).toBeChecked();
});
