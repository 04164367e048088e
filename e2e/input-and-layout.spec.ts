/** End-to-end tests of moving cards, custom shortcuts, touch input and zoomed or narrow layouts. */
import type { Locator, Page } from '@playwright/test';
import { settle, waitForWorld, runPod } from '../scripts/browser/moments.ts';
import { waitForCamera } from './support/camera.ts';
import { expect, test } from './support/test-fixture.ts';
import { actionCount } from './support/time.ts';

const card = (page: Page, id: string) => page.locator(`[data-card][data-id="${id}"]`);
/** Where a card stands in the picture, wherever the camera is. */
const cardTransformOf = (page: Page, id: string) =>
  card(page, id)
    .locator('[role="button"] > rect:last-child')
    .first()
    .evaluate((one) => `${one.getAttribute('x')} ${one.getAttribute('y')}`);
const cameraOf = (page: Page) =>
  page.locator('.react-flow__viewport').evaluate(({ style }) => style.transform);

async function middleOf(thing: Locator) {
  const { x = 0, y = 0, width = 0, height = 0 } = (await thing.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

/** Returns where the camera was before the drop, which may make it fit the picture again. */
async function drag(page: Page, from: { x: number; y: number }, down: number): Promise<string> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x, from.y + down, { steps: 3 });
  const camera = await cameraOf(page);
  await page.mouse.up();
  return camera;
}

test('a card is moved by hand, by keys and by clicks; undo, a reload and a button each do what they say', async ({
  stage: page,
}) => {
  const place = () => cardTransformOf(page, 'kubectl');
  const wire = page.locator('[data-focus^="edge:"][data-focus*="kubectl"] path').first();
  await waitForCamera(page);
  const [given, givenWay, camera] = [await place(), await wire.getAttribute('d'), await cameraOf(page)];
  expect(await drag(page, await middleOf(card(page, 'kubectl')), -120)).toBe(camera);
  const dragged = await place();
  expect(dragged).not.toBe(given);
  await expect(wire).not.toHaveAttribute('d', givenWay ?? '');
  expect(await page.evaluate(() => window.__orrery.state.selection)).toBeNull();
  await page.keyboard.press('Alt+ArrowDown');
  await expect.poll(place).not.toBe(dragged);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(place).toBe(dragged);

  await page.reload();
  await expect.poll(place).toBe(dragged);
  await page.getByRole('button', { name: 'Reset the layout' }).click();
  await expect.poll(place).toBe(given);
  await page.evaluate(() => window.__orrery.set({ overlay: 'arrange' }));
  await waitForCamera(page);
  await card(page, 'kubectl').getByRole('button').first().click();
  await page.getByRole('button', { name: 'Move up' }).click();
  await expect.poll(place).not.toBe(given);
  expect(await actionCount(page)).toBe(0);

  await waitForCamera(page);
  const before = await cameraOf(page);
  const emptySpot = {
    ...(await middleOf(card(page, 'kubectl'))),
    y: (await middleOf(page.getByRole('region', { name: /^node-3,/ }))).y,
  };
  await drag(page, emptySpot, 60);
  expect(await cameraOf(page)).not.toBe(before);
});

test('a single key is given to another command, shown and kept; none counts while one composes or has switched them off', {
  tag: '@full',
}, async ({ stage: page }) => {
  const depth = () => page.evaluate(() => window.__orrery.state.depth);
  await page.keyboard.press('?');
  const list = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await list.getByRole('button', { name: /^Trace: 3/ }).click();
  await page.keyboard.press('x');
  await expect(list.getByRole('status')).toContainText('X is already used for “Break the selected item”');
  await page.keyboard.press('u');
  await expect(list.getByRole('status')).toHaveText('“Trace” is now U.');
  await page.reload();
  await expect(page.getByRole('radio', { name: 'Trace' })).toHaveAttribute('title', 'Trace (U)');
  await page.keyboard.press('3');
  await page.locator('body').dispatchEvent('keydown', { key: 'u', isComposing: true });
  await page.evaluate(() => window.__orrery.set({ shortcutsOn: false }));
  await page.keyboard.press('u');
  expect(await depth()).toBe(1);
  await page.evaluate(() => window.__orrery.set({ shortcutsOn: true }));
  await page.keyboard.press('u');
  expect(await depth()).toBe(3);
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('option', { name: 'Trace U' })).toBeAttached();
});

test.describe('under fingers', () => {
  test.use({ hasTouch: true, viewport: { width: 1024, height: 768 } });

  test('one moves a card, two zoom from there, and a long press opens its menu', async ({
    page,
    context,
  }) => {
    await page.goto('/');
    await waitForWorld(page);
    const browser = await context.newCDPSession(page);
    const touch = (
      type: 'touchStart' | 'touchMove' | 'touchEnd',
      ...touchPoints: { x: number; y: number }[]
    ) => browser.send('Input.dispatchTouchEvent', { type, touchPoints });
    await waitForCamera(page);
    const [given, camera] = [await cardTransformOf(page, 'kubectl'), await cameraOf(page)];
    const from = await middleOf(card(page, 'kubectl'));
    await touch('touchStart', from);
    for (const up of [30, 60, 90]) await touch('touchMove', { ...from, y: from.y - up });
    expect(await cameraOf(page)).toBe(camera);
    await touch('touchEnd');
    await expect(page.getByRole('button', { name: 'Reset the layout' })).toBeVisible();
    expect(await cardTransformOf(page, 'kubectl')).not.toBe(given);

    await waitForCamera(page);
    const moves = () => page.evaluate(() => window.__orrery.state.arrangement.moves);
    const stays = await moves();
    const { x, y } = await middleOf(card(page, 'kube-apiserver'));
    await touch('touchStart', { x: x - 20, y }, { x: x + 20, y });
    for (const apart of [30, 40]) await touch('touchMove', { x: x - apart, y }, { x: x + apart, y });
    await touch('touchEnd');
    await expect.poll(() => cameraOf(page)).toMatch(/scale\((?:1\.[4-9]|2)/);
    expect(await moves()).toEqual(stays);

    await touch('touchStart', { x, y });
    await expect
      .poll(() => page.evaluate(() => window.__orrery.state.faultMenu?.target.id))
      .toMatch(/^kube-apiserver/);
    await touch('touchEnd');
  });
});

/** Buttons that lie beyond the window's sides, where nothing scrolls to them; the map has its own zoom. */
const outOfReach = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const scrolls = (element: Element | null): boolean =>
      element !== null &&
      element !== document.body &&
      ((/auto|scroll/.test(getComputedStyle(element).overflowX) &&
        element.scrollWidth > element.clientWidth) ||
        scrolls(element.parentElement));
    return [...document.querySelectorAll('button')].flatMap((button) => {
      const { left, right } = button.getBoundingClientRect();
      const isOut = (left < -1 || right > innerWidth + 1) && !button.closest('#map') && !scrolls(button);
      return isOut ? [button.ariaLabel ?? button.innerText] : [];
    });
  });

test('a pause holds every pixel; at twice the size, and 320 px wide, nothing lies beyond the window in either language', {
  tag: '@full',
}, async ({ stage: page }) => {
  await runPod(page);
  await expect(
    page.getByRole('group', { name: 'Messages in flight' }).getByRole('button').first(),
  ).toBeVisible();
  await page.keyboard.press('k');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(async () => {
    const first = await page.screenshot();
    // What is tested is that time passes and nothing happens.
    await page.waitForTimeout(500);
    expect(first.equals(await page.screenshot())).toBe(true);
  }).toPass({ timeout: 10_000 });
  for (const [width, height] of [
    [720, 450],
    [320, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const [depth, locale] of [
      [1, 'en'],
      [2, 'en'],
      [2, 'zh-CN'],
      [1, 'zh-CN'],
    ] as const) {
      await page.evaluate((view) => window.__orrery.set(view), { depth, locale });
      await settle(page);
      expect.soft(await outOfReach(page), `${width} px, depth ${depth}, ${locale}`).toEqual([]);
    }
  }
});
