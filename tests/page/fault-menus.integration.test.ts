import { expect, test } from 'vitest';
import type { TestPage } from './driver/test-page.ts';
import { inspectOnScene, openTab } from './support/controls.ts';
import { nodeOfWeb, openWithFirstPod, phaseOfWeb, RUN_WEB, selectPost } from './support/first-pod.ts';
import { buttonOf, inspectorOf } from './support/regions.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal } from './support/terminal.ts';
import { actionCount, advanceBy, goToInstant, hashesAt, nowUs, runAndAdvance } from './support/time.ts';

const WITHOUT_REPLAY = { preferences: { slowMotion: false } };
const menuOf = (page: TestPage) => page.getByRole('dialog', { name: 'Break the selected item' });
const faultCount = (page: TestPage) => buttonOf(page, /^\d faults?/);

async function undo(page: TestPage): Promise<void> {
  const before = actionCount(page);
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.eventually(() => actionCount(page)).toBe(before - 1);
}

test('a node is switched off from its card, healed from the list of faults, and both are undone', async () => {
  const page = await openPaused(WITHOUT_REPLAY);
  await runAndAdvance(page, RUN_WEB, 12_000_000);
  expect(phaseOfWeb(page)).toBe('Running');
  const node = nodeOfWeb(page);
  const before = await hashesAt(page, nowUs(page));
  await inspectOnScene(page, page.locator(`[data-focus="nodes/${node}"]`));
  await inspectorOf(page).getByRole('button', { name: 'Commands and tools' }).click();
  await page
    .getByRole('region', { name: `Selected: ${node}` })
    .getByRole('button', { name: `Power off ${node}` })
    .click();
  await page.eventually(() => actionCount(page)).toBe(2);
  await advanceBy(page, 2_000_000);

  await faultCount(page).click();
  const list = page.getByRole('dialog', { name: 'Faults' });
  await expect(list).toContainText(`${node} switched off`);
  await expect(list).toContainText(`Pods on ${node} do not start`);
  await expect(list).toContainText('Pods on the other nodes start');
  await expect(list).toContainText(/web and coredns-\S+ stopped with the machine/);
  await expect(list).toContainText(/in .+ node-\d will be NotReady\. Pods there are evicted 5 minutes later/);
  expect(actionCount(page), 'opening the list heals nothing').toBe(2);
  await list.getByRole('button', { name: `Heal: ${node} switched off` }).click();
  await page.eventually(() => actionCount(page)).toBe(3);
  await expect(faultCount(page)).toHaveCount(0);
  await advanceBy(page, 15_000_000);
  expect(await runInTerminal(page, 'kubectl get pods')).toMatch(/\nweb +1\/1 +Running +1 /);

  while (actionCount(page) > 1) await undo(page);
  expect(await hashesAt(page, before.atUs)).toEqual(before);
  await expect(faultCount(page)).toHaveCount(0);
});

test('the keyboard reaches a fault for each etcd member', async () => {
  const page = await openPaused();
  await buttonOf(page, 'etcd').press('Enter');
  const more = buttonOf(page, 'More faults');
  await more.press('Enter');
  for (const member of ['etcd-1', 'etcd-2', 'etcd-3'])
    await expect(menuOf(page).getByRole('menuitem', { name: `Crash ${member}` })).toBeVisible();
  await expect(menuOf(page).getByRole('menuitem').first()).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(buttonOf(page, 'etcd')).toBeFocused();
});

test('Add fault lists every fault, and can be searched', async () => {
  const page = await openPaused(WITHOUT_REPLAY);
  await openTab(page, 'Faults');
  await page.getByRole('button', { name: 'Add fault' }).click();
  const menu = menuOf(page);
  await expect(menu.getByRole('menuitem').first()).toHaveText(/^Power off node-\d/);
  const search = menu.getByRole('searchbox');
  await expect(search).toBeFocused();
  await search.fill('no such thing');
  await expect(menu).toContainText('No faults match');
  await search.fill('cut etcd-1 etcd-2');
  // One item for both directions, and one for each.
  await expect(menu.getByRole('menuitem')).toHaveCount(3);
  await page.keyboard.press('Enter');
  await expect(menu).toHaveCount(0);
  await expect(faultCount(page)).toHaveText(/1 fault/);
  await expect(page.getByRole('group', { name: 'Faults', exact: true })).toContainText('cut');
});

test('a Pod’s menu is about the Pod, and leads to its node’s menu', async () => {
  const page = await openPaused();
  await runAndAdvance(page, RUN_WEB, 12_000_000);
  page.session.openFaultMenu({ kind: 'pod', id: 'pods/default/web' }, 400, 200);
  const item = (name: string | RegExp) => menuOf(page).getByRole('menuitem', { name });
  await expect(item('Delete web')).toBeVisible();
  await expect(item(/^Crash /)).toHaveCount(0);
  await item(/^Break its node node-\d/).click();
  await expect(item(/^Power off node-\d/)).toBeVisible();
});

test('a message in flight is dropped with the keyboard, and Undo brings it back', async () => {
  const page = await openWithFirstPod();
  await selectPost(page);
  const placeUs = nowUs(page);
  const message = buttonOf(page, /^POST .* from kubectl/);
  const menu = menuOf(page);
  await message.press('Shift+F10');
  await expect(menu.getByRole('menuitem').first()).toBeFocused();
  await expect(menu.getByRole('menuitem', { name: 'Deliver it twice' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(menu).toHaveCount(0);
  await expect(message).toBeFocused();

  await page.keyboard.press('Shift+F10');
  await menu.getByRole('menuitem', { name: 'Drop it' }).press('Enter');
  await page.eventually(() => actionCount(page)).toBe(2);
  await goToInstant(page, placeUs + 100_000);
  expect(phaseOfWeb(page)).toBeUndefined();
  // TCP retransmits the lost segment.
  await advanceBy(page, 10_000_000);
  expect(phaseOfWeb(page)).toBe('Running');
  await undo(page);
  expect(nowUs(page)).toBeLessThanOrEqual(placeUs);
  await advanceBy(page, 100_000);
  expect(phaseOfWeb(page)).toBe('Pending');
});

test('a link is cut from its menu, which changes the trace’s hash', async () => {
  const page = await openPaused();
  const laterUs = nowUs(page) + 2_000_000;
  await page.getByRole('button', { name: 'HTTP request from kubectl to load-balancer' }).press('Shift+F10');
  await page.getByRole('menuitem', { name: /^Cut kubectl ↔ / }).click();
  await expect(buttonOf(page, /^1 fault/)).toBeVisible();
  await advanceBy(page, 2_000_000);
  const cut = await hashesAt(page, laterUs);
  await undo(page);
  await expect(faultCount(page)).toHaveCount(0);
  await advanceBy(page, 3_000_000);
  expect((await hashesAt(page, laterUs)).traceHash).not.toBe(cut.traceHash);
});
