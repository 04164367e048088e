/** Dragging, panning and zooming in the scene, with a mouse and by touch. */
import type { Locator, Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { waitForCamera } from './support/camera.ts';
import { nodeOf } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy } from './support/time.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

const card = (page: Page, id: string) => page.locator(`[data-card][data-id="${id}"]`);
/** In the picture's coordinates, which do not depend on the camera. */
const positionOf = (page: Page, id: string) =>
  card(page, id)
    .locator('[role="button"] > rect:last-child')
    .first()
    .evaluate((outline) => `${outline.getAttribute('x')} ${outline.getAttribute('y')}`);
const cameraOf = (page: Page) =>
  page.locator('.react-flow__viewport').evaluate(({ style }) => style.transform);
const movesOf = (page: Page) => page.evaluate(() => window.__orrery.state.arrangement.moves);

async function middleOf(element: Locator): Promise<Point> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await element.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

/** Returns the camera before the drop, which may make it fit the picture again. */
async function drag(page: Page, from: Point, down: number): Promise<string> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x, from.y + down, { steps: 3 });
  const camera = await cameraOf(page);
  await page.mouse.up();
  return camera;
}

test('the mouse drags cards, pans and zooms, and the scene is accessible', async ({ stage: page }) => {
  const scene = page.getByRole('application', { name: 'Cluster' });
  const kubectl = card(page, 'kubectl');
  // A gliding camera would move a card from under the pointer.
  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));

  await test.step('a drag moves a card with its wire, and not the camera', async () => {
    const wire = page.locator('[data-focus^="edge:"][data-focus*="kubectl"] path').first();
    await waitForCamera(page);
    const position = await positionOf(page, 'kubectl');
    const [path, camera] = [await wire.getAttribute('d'), await cameraOf(page)];
    expect(await drag(page, await middleOf(kubectl), -120)).toBe(camera);
    expect(await positionOf(page, 'kubectl')).not.toBe(position);
    await expect(wire).not.toHaveAttribute('d', path ?? '');
    expect(await page.evaluate(() => window.__orrery.state.selection)).toBeNull();
    // The drag has focused the card.
    const dragged = await positionOf(page, 'kubectl');
    await page.keyboard.press('Alt+ArrowDown');
    await expect.poll(() => positionOf(page, 'kubectl')).not.toBe(dragged);
    await page.getByRole('button', { name: 'Reset the layout' }).click();
    await expect.poll(() => positionOf(page, 'kubectl')).toBe(position);
  });

  await test.step('a drag on the background pans', async () => {
    await waitForCamera(page);
    const camera = await cameraOf(page);
    const { x } = await middleOf(kubectl);
    const { y } = await middleOf(page.getByRole('region', { name: /^node-3,/ }));
    await drag(page, { x, y }, 60);
    expect(await cameraOf(page)).not.toBe(camera);
    await page.getByRole('button', { name: 'Fit to view' }).click();
  });

  await test.step('zooming opens the components, and the minimap pans', async () => {
    const member = scene.getByRole('button', { name: /^etcd-2,/ });
    const button = scene.getByRole('button', { name: /^kubectl/ });
    await expect(member).toHaveCount(0);
    await expect(async () => {
      await page.getByRole('button', { name: 'Zoom in' }).click();
      await expect(member).toBeAttached({ timeout: 500 });
    }).toPass();
    await waitForCamera(page);
    const minimap = scene.getByRole('img', { name: 'Minimap' });
    await minimap.click({ position: { x: 125, y: 40 } });
    await expect(button).not.toBeInViewport();
    await minimap.click({ position: { x: 16, y: 70 } });
    // At a fractional zoom, the browser reports 0.9999993 for a card that is wholly visible.
    await expect(button).toBeInViewport({ ratio: 0.999 });
    await page.getByRole('button', { name: 'Fit to view' }).click();
    await expect(member).toHaveCount(0);
    await expect(minimap).toHaveCount(0);
    await waitForCamera(page);
    await drag(page, await middleOf(button), 140);
    expect(Object.keys(await movesOf(page))).toEqual(['parts kubectl']);
    await page.getByRole('button', { name: 'Reset the layout' }).click();
  });

  await test.step('a selected Pod and a comparison of branches are accessible', async () => {
    const line = 'kubectl run web --image=nginx:1.27';
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 8_000_000);
    await scene.getByRole('button', { name: 'Pod web, Running' }).click();
    await expectAccessible(page, 'the scene with a Pod');
    await page.keyboard.press('Escape');
    await advanceBy(page, -1_000_000);
    const fault = { kind: 'stop', part: 'kube-scheduler/cp-1' } as const;
    await performAndAdvance(page, { kind: 'fault', fault }, 1_000_000);
    await page.evaluate(() => window.__orrery.compare('main'));
    await expect(page.getByRole('button', { name: /^kube-scheduler, stopped/ })).toHaveAttribute('data-lit');
    await expectAccessible(page, 'a comparison in the Playground');
  });
});

test.describe('on a tablet', () => {
  test.use({ hasTouch: true, viewport: { width: 1024, height: 768 } });

  test('fingers move a card, zoom, open a menu and place a Pod', async ({ stage: page, context }) => {
    const browser = await context.newCDPSession(page);
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: Point[]) =>
      browser.send('Input.dispatchTouchEvent', { type, touchPoints });

    await test.step('one finger moves a card, and not the camera', async () => {
      await waitForCamera(page);
      const [position, camera] = [await positionOf(page, 'kubectl'), await cameraOf(page)];
      const from = await middleOf(card(page, 'kubectl'));
      await touch('touchStart', from);
      for (const up of [30, 60, 90]) await touch('touchMove', { ...from, y: from.y - up });
      expect(await cameraOf(page)).toBe(camera);
      await touch('touchEnd');
      await expect(page.getByRole('button', { name: 'Reset the layout' })).toBeVisible();
      expect(await positionOf(page, 'kubectl')).not.toBe(position);
    });

    await test.step('two fingers on a card zoom, and a long press opens its menu', async () => {
      await waitForCamera(page);
      const moves = await movesOf(page);
      const { x, y } = await middleOf(card(page, 'kube-apiserver'));
      await touch('touchStart', { x: x - 20, y }, { x: x + 20, y });
      for (const apart of [30, 40]) await touch('touchMove', { x: x - apart, y }, { x: x + apart, y });
      await touch('touchEnd');
      await expect.poll(() => cameraOf(page)).toMatch(/scale\((?:1\.[4-9]|2)/);
      expect(await movesOf(page)).toEqual(moves);

      await touch('touchStart', { x, y });
      await expect
        .poll(() => page.evaluate(() => window.__orrery.state.faultMenu?.target.id))
        .toMatch(/^kube-apiserver/);
      await touch('touchEnd');
    });

    await test.step('the first tap on a node previews a Binding, and the second creates it', async () => {
      const button = (name: string) => page.getByRole('button', { name, exact: true });
      await page.setViewportSize({ width: 1366, height: 768 });
      await page.evaluate(() => window.__orrery.set({ faultMenu: null, selection: null }));
      await button('Reset the layout').tap();
      await button('Fit to view').tap();
      await button('Fold').tap();
      await page.getByRole('button', { name: /^Change the new Pod/ }).tap();
      await page.getByRole('button', { name: /^By hand/ }).tap();
      await expect(page.getByRole('heading', { name: /would wait for you/ })).toBeVisible();
      await button('Submit').tap();
      await button('Bind to node-3').tap();
      await expect(page.getByRole('heading', { name: 'Every filter accepts node-3' })).toBeVisible();
      expect(await nodeOf(page, 'web')).toBe('');
      await button('Bind to node-3').tap();
      await expect.poll(() => nodeOf(page, 'web')).toBe('node-3');
    });
  });
});
