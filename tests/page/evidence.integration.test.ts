/** A click on an arrow or a card opens its evidence. */
import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { captionOf, inspectorOf } from './support/regions.ts';
import { typeLine } from './support/terminal.ts';

const CREATE = 'kubectl create deploy web --image=nginx --replicas=2';

const bindArrow = (page: TestPage) => page.getByRole('button', { name: /^Evidence for 1 bind ×2: POST / });
const inPanel = (page: TestPage, name: string | RegExp) =>
  inspectorOf(page).getByRole('button', { name }).first();

async function openAtBinding(): Promise<TestPage> {
  const page = await openPage('/?mode=playground');
  await typeLine(page, CREATE);
  await page.getByRole('button', { name: `Replay: ${CREATE}` }).click();
  await captionOf(page).getByRole('button', { name: 'Pause' }).click();
  await captionOf(page)
    .getByRole('button', { name: /^kube-scheduler binds/ })
    .click();
  return page;
}

test('an arrow opens its request down to the WAL, a card its version, and Next closes the panel', async () => {
  const page = await openAtBinding();
  const panel = inspectorOf(page);
  await bindArrow(page).click();
  await expect(bindArrow(page)).toHaveAttribute('aria-pressed', 'true');
  await expect(panel).toContainText(/as user system:kube-scheduler.*201 Created.*spec\.nodeName: node-/);
  const first = page.session.state.selection?.id;
  await panel.getByRole('radio').last().click();
  expect(page.session.state.selection?.id).not.toBe(first);
  await inPanel(page, /^WAL on a majority/).click();
  await expect(panel).toContainText(/committed at [\d.]+ ms/);
  await inPanel(page, /^WAL on a majority/).click();

  const { us } = page.session.playhead;
  await inPanel(page, 'A watch event reported a Pod with no node').click();
  await expect(panel).toContainText('kube-controller-manager sent POST pods');
  await inPanel(page, 'Back').click();
  await inPanel(page, /^All messages/).click();
  await expect(panel.getByRole('row', { name: /Txn put Pod/ })).toBeVisible();
  expect(page.session.playhead.us).toBe(us);

  await page.locator('[data-focus^="record:pods/"]').first().click();
  await expect(panel).toContainText('At this step');
  await expect(panel.locator('mark').last()).toContainText(/nodeName: node-\d.*kube-scheduler/);
  expect(page.locator('[data-drawn-fields] rect').elements()).not.toEqual([]);
  await inPanel(page, 'Full YAML').click();
  await expect(panel).toContainText('phase: Pending');

  await page.locator('[data-cites="inferred"]').first().click();
  await expect(panel).toContainText(/Not observed.*This has not happened yet.*Inferred from/);
  await captionOf(page).getByRole('button', { name: /^Next/ }).click();
  await expect(panel).toHaveCount(0);
  await page.eventually(() => page.session.playhead.us).toBeGreaterThan(us);
});

test('Enter opens the panel, and Escape returns the focus without ending the replay or Present', async () => {
  const page = await openAtBinding();
  const panel = inspectorOf(page);
  for (const isPresenting of [false, true]) {
    if (isPresenting) await page.getByRole('button', { name: /^Present/ }).click();
    await bindArrow(page).press('Enter');
    await expect(panel).toContainText('Inside the request');
    await expect(panel).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(panel).toHaveCount(0);
    await expect(bindArrow(page)).toBeFocused();
    expect(page.session.state.replay).not.toBeNull();
    expect(page.session.state.presenting !== null).toBe(isPresenting);
  }
  await bindArrow(page).click();
  await expect(panel).toContainText('Observed');
  await page.keyboard.press('PageDown');
  await expect(panel).toHaveCount(0);
});

test('the first page has evidence too, without actions', async () => {
  const page = await openPage('/#intro/3');
  await page.locator('[data-cites="object"]').last().click();
  await expect(inspectorOf(page)).toContainText('Full YAML');
  await expect(inPanel(page, 'Actions')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(inspectorOf(page)).toHaveCount(0);
});
