import type { Page } from '@playwright/test';
import { goTo, computeFirstPodLifecycle } from '../scripts/browser/moments.ts';
import { podRow } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { hashesAt, nowUs } from './support/time.ts';
import { terminalOf } from './support/terminal.ts';

test.use({ showsPods: true, depth: 2 });

const TABS_MAX = 60;

/** Presses Tab until something with this name has the focus; fails if it cannot be reached. */
async function tabTo(page: Page, name: string): Promise<void> {
  for (let i = 0; i < TABS_MAX; i += 1) {
    await page.keyboard.press('Tab');
    const focused = await page.evaluate(() => {
      const element = document.activeElement;
      // The view switch has a radio button with the map's name.
      if (element?.role === 'radio') return '';
      return element?.getAttribute('aria-label') ?? element?.textContent ?? '';
    });
    if (focused === name) return;
  }
  throw new Error(`Tab never reaches "${name}".`);
}

const focusedThing = (page: Page) =>
  page.evaluate(() => document.activeElement?.getAttribute('data-focus') ?? '');

test('the whole first Pod needs no mouse', async ({ stage: page }) => {
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Skip to the scene' })).toBeFocused();
  await tabTo(page, 'Run an nginx Pod');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^GET \/api.* from kubectl/ })).toBeVisible();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const pausedUs = await nowUs(page);
  expect(pausedUs).toBeGreaterThan(12_000_000);
  await page.keyboard.press('Space');
  await expect.poll(() => nowUs(page)).toBeGreaterThan(pausedUs);
  for (let i = 0; i < 8; i += 1) await page.keyboard.press(']');
  await expect(podRow(page, 'web')).toContainText('Running');
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(terminalOf(page)).toContainText('pod/web created');

  const endUs = await nowUs(page);
  const [there] = await hashesAt(page, [endUs]);
  for (let i = 0; i < 6; i += 1) await page.keyboard.press('PageUp');
  expect(await nowUs(page)).toBeLessThan(endUs);
  await page.keyboard.press('Home');
  expect(await nowUs(page)).toBe(0);
  await page.keyboard.press('End');
  expect(await nowUs(page)).toBe(endUs);
  expect((await hashesAt(page, [endUs]))[0]).toEqual(there);
});

test('Space plays, also right after a click on another button', { tag: '@full' }, async ({ stage: page }) => {
  await computeFirstPodLifecycle(page);
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});

test('the black key of a clicker hides the page, and any key brings it back without a step', {
  tag: '@full',
}, async ({ stage: page }) => {
  await computeFirstPodLifecycle(page);
  const beforeUs = await nowUs(page);
  const black = page.getByRole('button', { name: 'Back to the page' });
  await page.keyboard.press('.');
  await expect(black).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(black).toBeHidden();
  expect(await nowUs(page)).toBe(beforeUs);
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: 'Tools' })).toBeVisible();
  await page.keyboard.press('b');
  await expect(black).toBeVisible();
});

test('arrows go by message, PgUp and PgDn by step, and J and L go by bookmarks', { tag: '@full' }, async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await goTo(page, { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5 });
  const placeUs = await nowUs(page);
  await page.keyboard.press('ArrowRight');
  const hopUs = await nowUs(page);
  await page.keyboard.press('ArrowLeft');
  expect(await nowUs(page)).toBe(placeUs);
  await page.keyboard.press('PageDown');
  expect(placeUs).toBeLessThan(hopUs);
  expect(placeUs).toBeLessThan(await nowUs(page));
  await page.keyboard.press('PageUp');
  expect(await nowUs(page)).toBe(placeUs);
  await page.keyboard.press('j');
  const markUs = await nowUs(page);
  expect(markUs).toBeLessThan(placeUs);
  await page.keyboard.press('l');
  expect(await nowUs(page)).toBeGreaterThan(markUs);
});

test('arrows walk along the wires to a message, Enter inspects it, Escape goes up', { tag: '@full' }, async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await goTo(page, { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5 });
  await tabTo(page, 'Cluster');
  await page.keyboard.press('ArrowRight');
  expect(await focusedThing(page)).toMatch(/^part:kube-apiserver\/cp-\d$/);
  // The three replicas and the load balancer lie on the way.
  for (let i = 0; i < 6 && !(await focusedThing(page)).startsWith('hop:'); i += 1)
    await page.keyboard.press('ArrowLeft');
  expect(await focusedThing(page)).toMatch(/^hop:\d+$/);
  await page.keyboard.press('Enter');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector).toContainText('/api/v1/namespaces/default/pods?fieldManager=kubectl-run');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(inspector).toHaveCount(0);
});

test('the palette opens the scheduler and etcd from inside, Escape closes them', { tag: '@full' }, async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await goTo(page, { where: { kind: 'phase', chart: 'binding-cycle' }, at: 0 });
  const xray = page.getByRole('region', { name: /^Inside / });
  for (const [name, inside] of [
    ['kube-scheduler', 'TaintToleration'],
    ['etcd-1', 'etcd-3'],
  ] as const) {
    await page.keyboard.press('Control+k');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.type(name);
    await page.keyboard.press('Enter');
    await xray.getByRole('radio', { name: 'Details' }).click();
    await expect(xray).toContainText(inside);
    await expect(page.getByRole('region', { name: 'Time' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(xray).toHaveCount(0);
  }
});
