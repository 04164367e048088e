/** What needs a browser while the first Pod starts: motion, the tab order, the camera and hit testing. */
import type { Page } from '@playwright/test';
import { goTo, showMessages } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { waitForCamera } from './support/camera.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount } from './support/time.ts';

test.use({ showsPods: true });

const TABS_MAX = 60;

async function tabTo(page: Page, name: string): Promise<void> {
  for (let i = 0; i < TABS_MAX; i += 1) {
    await page.keyboard.press('Tab');
    const focused = await page.evaluate(() => {
      const element = document.activeElement;
      // The view switch has a radio button with the scene's name.
      if (element?.role === 'radio') return '';
      return element?.getAttribute('aria-label') ?? element?.textContent ?? '';
    });
    if (focused === name) return;
  }
  throw new Error(`Tab never reaches "${name}".`);
}

const focusedItem = (page: Page) =>
  page.evaluate(() => document.activeElement?.getAttribute('data-focus') ?? '');

test('the first Pod’s messages move, and the keyboard and the mouse reach them', async ({ stage: page }) => {
  const messages = page.getByRole('group', { name: 'Messages in flight' });
  const inspector = page.getByRole('complementary', { name: 'Evidence' });

  await test.step('Tab reaches the start button, and the first request moves', async () => {
    await page.getByRole('link', { name: 'Skip to the scene' }).focus();
    await tabTo(page, 'Run an nginx Pod');
    await showMessages(page);
    await page.keyboard.press('Enter');
    await expectActionCount(page, 1);
    await advanceBy(page, 10_000_000);
    await goTo(page, { where: { kind: 'hop', verb: 'GET', from: 'kubectl' }, at: 0.2 });
    const request = messages.getByRole('button', { name: /^GET \/api.* from kubectl/ }).first();
    await expect(request).toBeVisible();
    const first = await request.boundingBox();
    // At the menu's lowest speed, the request could arrive before it is measured again.
    await page.evaluate(() => window.__orrery.playhead.setSpeed(0.00001));
    await page.getByRole('button', { name: 'Play', exact: true }).press('Enter');
    await expect.poll(async () => (await request.boundingBox())?.x).not.toBe(first?.x);
    await showMessages(page);
  });

  await test.step('no pixel changes during a pause', async () => {
    await page.keyboard.press('k');
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    await expect(async () => {
      const first = await page.screenshot();
      await page.waitForTimeout(500);
      expect(first.equals(await page.screenshot())).toBe(true);
    }).toPass({ timeout: 30_000 });
  });

  await test.step('arrow keys follow the wires to a message, and Enter inspects it', async () => {
    await goTo(page, { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5 });
    await tabTo(page, 'Cluster');
    await page.keyboard.press('ArrowRight');
    expect(await focusedItem(page)).toMatch(/^part:kube-apiserver\/cp-\d$/);
    // The three replicas and the load balancer are on the way.
    for (let i = 0; i < 6 && !(await focusedItem(page)).startsWith('hop:'); i += 1)
      await page.keyboard.press('ArrowLeft');
    expect(await focusedItem(page)).toMatch(/^hop:\d+$/);
    await page.keyboard.press('Enter');
    await expect(inspector).toContainText('POST …/pods');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await expect(inspector).toHaveCount(0);
  });

  await test.step('F moves the camera to the selected message and back', async () => {
    await goTo(page, { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5, select: true });
    await waitForCamera(page);
    const viewport = page.locator('.react-flow__viewport');
    const fitted = (await viewport.getAttribute('style')) ?? '';
    await page.locator('#map').press('f');
    await expect(viewport).not.toHaveAttribute('style', fitted);
    await page.keyboard.press('f');
    await expect(viewport).toHaveAttribute('style', fitted);
  });

  await test.step('the pointer hits a message, a Pod and a wire', async () => {
    // Where panels are beside the scene, it has room for the components of a node.
    await page.setViewportSize({ width: 1366, height: 768 });
    await goTo(page, { where: { kind: 'hop', wire: 'cri', verb: 'PullImage' }, at: 0.5 });
    await messages.getByRole('button', { name: /^PullImage/ }).click();
    await page.getByRole('button', { name: /^Pod web, / }).click();
    // The Pod's actions float over the control plane.
    await page.evaluate(() => window.__orrery.select(null));
    await waitForCamera(page);
    await page
      .getByRole('button', { name: 'HTTP request from kubectl to load-balancer' })
      .click({ force: true });
    await expect(inspector.getByRole('heading', { name: 'Link' })).toBeVisible();
  });

  await test.step('Go to and the speed menu are accessible', async () => {
    await page.keyboard.press('g');
    const sheet = page.getByRole('dialog', { name: 'Go to a message' });
    await sheet.getByRole('combobox').fill('3');
    await expect(sheet.getByRole('option').first()).toBeVisible();
    await expectAccessible(page, 'Go to');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Speed: 1/1000×' }).click();
    await expect(page.getByRole('menu').getByText('100×', { exact: true })).toBeVisible();
    await expectAccessible(page, 'the speed menu');
  });
});
