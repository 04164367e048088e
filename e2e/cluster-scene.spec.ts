/** End-to-end tests of the scene as the Playground's Cluster view. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { waitForCamera } from './support/camera.ts';
import { chooseInPaceMenu } from './support/controls.ts';
import { expectAccessible } from './support/axe.ts';
import { typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, goToInstant, nowUs } from './support/time.ts';

const sceneOf = (page: Page) => page.getByRole('application', { name: 'Cluster' });
const selectionOf = (page: Page) => page.evaluate(() => window.__orrery.state.selection?.id);

test.beforeEach(async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
});

test('a Pod travels to its node in Live, is selected, and is shown dead when its node loses power', async ({
  page,
}) => {
  const scene = sceneOf(page);
  await typeLine(page, 'kubectl run web --image=nginx:1.27');
  await expect(scene.locator('[data-live-motion]')).toBeAttached();
  await scene.getByRole('button', { name: 'Pod web, Running' }).click();
  expect(await selectionOf(page)).toBe('pods/default/web');
  await expectAccessible(page, 'the scene with a Pod');
  await page.keyboard.press('Escape');

  const node = scene.getByRole('region', { name: /^node-\d, Ready, 1 Pod/ });
  await node.getByRole('button', { name: /^node-\d/ }).click({ button: 'right', position: { x: 40, y: 14 } });
  await page.getByRole('menuitem', { name: /^Switch off node-/ }).click();
  await expect(node).toContainText('no power · API says Ready');
  await expect(
    scene.getByRole('button', { name: 'Pod web, not running, but the API says Running' }),
  ).toBeVisible();
});

test('keys reach the components, zooming opens them, and a card can be dragged', async ({ page }) => {
  const scene = sceneOf(page);
  const member = scene.getByRole('button', { name: /^etcd-2,/ });
  const kubectl = scene.getByRole('button', { name: /^kubectl/ });
  // A gliding camera would move the card from under the pointer.
  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
  await page.keyboard.press('Shift');
  await scene.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  expect(await selectionOf(page)).toMatch(/^kube-apiserver/);
  await page.evaluate(() => window.__orrery.select(null));

  await expect(member).toHaveCount(0);
  await expect(async () => {
    await page.getByRole('button', { name: 'Zoom in' }).click();
    await expect(member).toBeAttached({ timeout: 500 });
  }).toPass();
  await waitForCamera(page);
  const minimap = scene.getByRole('img', { name: 'Minimap' });
  await minimap.click({ position: { x: 125, y: 40 } });
  await expect(kubectl).not.toBeInViewport();
  await minimap.click({ position: { x: 16, y: 70 } });
  // At a fractional zoom, the browser reports 0.9999993 for a card that is wholly visible.
  await expect(kubectl).toBeInViewport({ ratio: 0.999 });
  await page.getByRole('button', { name: 'Fit to view' }).click();
  await expect(member).toHaveCount(0);
  await expect(minimap).toHaveCount(0);

  await waitForCamera(page);
  await kubectl.hover();
  const { x = 0, y = 0 } = (await kubectl.boundingBox()) ?? {};
  await page.mouse.down();
  await page.mouse.move(x + 60, y + 140, { steps: 3 });
  await page.mouse.up();
  expect(await page.evaluate(() => Object.keys(window.__orrery.state.arrangement.moves))).toEqual([
    'parts kubectl',
  ]);
  await page.getByRole('button', { name: 'Reset the layout' }).click();
  await expect(page.getByRole('button', { name: 'Reset the layout' })).toHaveCount(0);
});

test('Next plays a step, in which its subject opens', async ({ page }) => {
  const scene = sceneOf(page);
  const next = page.getByRole('button', { name: /^Next/ });
  const isInMotion = () => page.evaluate(() => window.__orrery.playhead.isInMotion);
  const holdAt = (name: string) =>
    page.evaluate((code) => {
      const { playhead, storySteps } = window.__orrery;
      playhead.seek(storySteps.find(({ what }) => what.code.includes(code))?.standUs ?? 0);
    }, name);
  await advanceBy(page, 15_000_000);
  await performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' },
    8_000_000,
  );

  await chooseInPaceMenu(page, 'Step');

  await holdAt('Score');
  await expect(scene.locator('[data-subject="verdicts"]')).toHaveCount(3);
  await holdAt('token');
  await next.click();
  expect(await isInMotion()).toBe(true);
  await expect.poll(isInMotion).toBe(false);

  await expect(scene.getByText('creating the sandbox')).toBeInViewport();
  await expectAccessible(page, 'a step in the scene');
});

test('the load balancer shows each share, dropped packets are counted, and Step has a legend', async ({
  page,
}) => {
  const scene = sceneOf(page);
  await page.setViewportSize({ width: 1600, height: 1000 });
  await page.evaluate(() => window.__orrery.changeWorld('standard+cloud'));
  await waitForWorld(page);
  // The names of the shares and the legend need the wide arrangement.
  await page.getByRole('button', { name: 'Fold', exact: true }).click();
  const line = 'kubectl run web --image=nginx:1.27; kubectl expose pod web --port=80 --type=LoadBalancer';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 10_000_000);
  const traffic = { url: 'http://203.0.113.1/', perSecond: 10, keptConnections: 0, headers: [] };
  await performAndAdvance(page, { kind: 'traffic', traffic }, 4_000_000);
  await expect(scene.getByRole('img', { name: /^Cloud load balancer/ })).toContainText(/node-3\s*33%/);
  await performAndAdvance(
    page,
    { kind: 'fault', fault: { kind: 'loss', a: 'clients', b: '*', share: 0.8 } },
    5_000_000,
  );
  await expect(scene.getByText(/dropped \d×$/)).toBeVisible();

  const legend = scene.getByRole('list', { name: 'Legend' });
  await expect(legend).toHaveCount(0);
  await chooseInPaceMenu(page, 'Step');
  await expect(legend).toContainText('HTTP watch');
});

test('a comparison draws the scene on both sides, and rings what differs', async ({ page }) => {
  await advanceBy(page, 2_000_000);
  const us = await nowUs(page);
  await advanceBy(page, 3_000_000);
  await goToInstant(page, us);
  const fault = { kind: 'stop', part: 'kube-scheduler/cp-1' } as const;
  await performAndAdvance(page, { kind: 'fault', fault }, 1_000_000);
  await page.evaluate(() => window.__orrery.compare('main'));
  const [a, b] = ['A', 'B'].map((letter) =>
    page.getByRole('group', { name: `Scene of branch ${letter}` }).locator('[data-form^="scene"]'),
  ) as [Locator, Locator];
  await expect(a.getByRole('button', { name: /^kube-scheduler/ })).not.toContainText('stopped');
  await expect(b.getByRole('button', { name: /^kube-scheduler, stopped/ })).toHaveAttribute('data-lit');
  await expect(a.locator('[data-lit]')).toHaveCount(0);
  await expectAccessible(page, 'the comparison');
});

test('the exported picture is the scene', async ({ page }) => {
  await performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' },
    8_000_000,
  );
  await page.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Picture of the scene, SVG' }).click();
  const svg = readFileSync(await (await download).path(), 'utf8');
  for (const text of ['kube-controller-manager', 'queue', 'node-3', 'web'])
    expect(svg).toContain(`>${text}</text>`);
  // In Live, the page shows the components closed.
  expect(svg).not.toContain('>etcd-2</text>');
  expect(svg).not.toContain('var(--');
});

test("Karmada's scene shows its two controller managers, and promises no Pods", async ({ page }) => {
  await page.evaluate(() => window.__orrery.changeWorld('federation'));
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.lookInto('karmada'));
  const scene = sceneOf(page);
  await scene.getByRole('button', { name: /^karmada-controller-manager/ }).click();
  expect(await selectionOf(page)).toMatch(/^karmada-controller-manager/);
  await expect(scene).not.toContainText('are stored here');
});
