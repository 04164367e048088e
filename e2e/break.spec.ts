import type { Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { openTab } from './support/controls.ts';
import { nodeOf, phaseOf } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { runInTerminal } from './support/terminal.ts';
import {
  actionCount,
  expectActionCount,
  advanceBy,
  hashesAt,
  playAtMaxSpeed,
  nowUs,
} from './support/time.ts';

const depth = (page: Page, name: 'Story' | 'Components') => page.getByRole('radio', { name }).click();
const selected = (page: Page, name: string) => page.getByRole('region', { name: `Selected: ${name}` });
const count = (page: Page) => page.getByRole('button', { name: /^\d faults?/ });

/** A Pod `web` runs; answers its node. */
async function withPod(page: Page): Promise<string> {
  await depth(page, 'Components');
  await playAtMaxSpeed(page);
  expect(await runInTerminal(page, 'kubectl run web --image=nginx:1.27')).toBe('pod/web created');
  await advanceBy(page, 12_000_000);
  expect(await phaseOf(page, 'web')).toBe('Running');
  return nodeOf(page, 'web');
}

test('on the Story map a node is switched off by one click, and the count of faults opens their list', {
  tag: '@full',
}, async ({ stage: page }) => {
  const node = await withPod(page);
  await depth(page, 'Story');
  await page.evaluate(() => window.__orrery.playhead.pause());
  const placeUs = await nowUs(page);
  const before = await actionCount(page);
  const [then] = await hashesAt(page, [placeUs]);
  // At its name: further down lies its Pod.
  await page.locator(`[data-focus="nodes/${node}"]`).click({ position: { x: 60, y: 16 } });
  await selected(page, node)
    .getByRole('button', { name: `Switch off ${node}` })
    .click();
  await expectActionCount(page, before + 1);
  await advanceBy(page, 2_000_000);

  await count(page).click();
  const list = page.getByRole('dialog', { name: 'Faults' });
  await expect(list).toContainText(`${node} switched off`);
  await expect(list).toContainText(`Pods on ${node} do not start`);
  await expect(list).toContainText('Pods on the other nodes start');
  await expect(list).toContainText(/web and coredns-\S+ stopped with the machine/);
  await expect(list).toContainText(/in .+ node-\d will be NotReady\. Pods there are evicted 5 minutes later/);
  // Looking heals nothing.
  expect(await actionCount(page)).toBe(before + 1);
  await list.getByRole('button', { name: `Heal: ${node} switched off` }).click();
  await expectActionCount(page, before + 2);
  await expect(count(page)).toHaveCount(0);
  await advanceBy(page, 15_000_000);
  await depth(page, 'Components');
  expect(await runInTerminal(page, 'kubectl get pods')).toMatch(/\nweb +1\/1 +Running +1 /);

  // Undone, it never was: the same instant has the same hash as before.
  for (let acts = await actionCount(page); acts > before; acts -= 1) {
    await page.getByRole('button', { name: 'Undo' }).click();
    await expectActionCount(page, acts - 1);
  }
  expect(await hashesAt(page, [placeUs])).toEqual([then]);
  await expect(count(page)).toHaveCount(0);
});

test('every member of etcd can be broken from the Story map, by keyboard alone', async ({ stage: page }) => {
  await depth(page, 'Story');
  await page.evaluate(() => window.__orrery.playhead.pause());
  await page.getByRole('button', { name: /^etcd$/ }).focus();
  await page.keyboard.press('Enter');
  const more = page.getByRole('region', { name: /^Selected: etcd-/ }).getByRole('button', { name: 'More …' });
  await more.press('Enter');
  const menu = page.getByRole('dialog', { name: 'Break the selected item' });
  for (const member of ['etcd-1', 'etcd-2', 'etcd-3'])
    await expect(menu.getByRole('menuitem', { name: `Crash ${member}` })).toBeVisible();
  await expect(menu.getByRole('menuitem').first()).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(more).toBeFocused();
});

test('one menu has everything that can be broken, and finds it by its words', async ({ stage: page }) => {
  await depth(page, 'Components');
  await openTab(page, 'Faults');
  await page.getByRole('button', { name: 'Break something' }).click();
  const menu = page.getByRole('dialog', { name: 'Break the selected item' });
  await expect(menu.getByRole('menuitem').first()).toHaveText(/^Switch off node-\d/);
  const search = menu.getByRole('searchbox');
  await expect(search).toBeFocused();
  await search.fill('no such thing');
  await expect(menu).toContainText('No faults match');
  await search.fill('cut etcd-1 etcd-2');
  // In both directions first, then in each of them.
  await expect(menu.getByRole('menuitem')).toHaveCount(3);
  await page.keyboard.press('Enter');
  await expect(menu).toHaveCount(0);
  await expect(count(page)).toHaveText(/1 fault/);
  await expect(page.getByRole('group', { name: 'Faults', exact: true })).toContainText('cut');
});

test('a machine that is switched off takes its etcd member along, in the inspector and from inside', {
  tag: '@full',
}, async ({ stage: page }) => {
  await depth(page, 'Components');
  await page.evaluate(() =>
    window.__orrery.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'cp-3' } }),
  );
  await expectActionCount(page, 1);
  await advanceBy(page, 3_000_000);
  await page.evaluate(() => window.__orrery.set({ inspectorTab: 'details' }));
  await page.evaluate(() => window.__orrery.select({ kind: 'part', id: 'etcd-3' }));
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('cp-3 switched off');
  await selected(page, 'etcd-3').getByRole('button', { name: 'Look inside' }).click();
  const inside = page.getByRole('region', { name: /^Inside / });
  await inside.getByRole('radio', { name: 'Details' }).click();
  await expect(inside.getByRole('row', { name: /^etcd-3/ })).toContainText('switched off');
  await expect(inside).toContainText('2 of 3');
});

test('the chapters of a run say what came of it, and promise nothing that cannot come', {
  tag: '@full',
}, async ({ stage: page }) => {
  const node = await withPod(page);
  await depth(page, 'Story');
  const chapters = page.getByRole('list', { name: 'Chapters' });
  await expect(chapters).toContainText('Running');
  const before = await actionCount(page);
  await page.evaluate(
    (machine) => window.__orrery.act({ kind: 'fault', fault: { kind: 'power-off', machine } }),
    node,
  );
  await expectActionCount(page, before + 1);
  await advanceBy(page, 2_000_000);
  await expect(chapters.getByRole('listitem')).toHaveText([/earlier/, 'Fault event']);
});

test('Next leads from a silent node to the Pod that takes the place of its own', {
  tag: '@full',
}, async ({ stage: page }) => {
  const line = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 8_000_000);
  await page.evaluate(() =>
    window.__orrery.act({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet/node-1' } }),
  );
  const caption = page.locator('[data-caption]');
  const next = page.getByRole('button', { name: 'Next', exact: true });
  await expect(caption).toContainText('You crashed kubelet');
  await next.click();
  await expect(caption).toContainText('node-1 is now NotReady.');
  await page.evaluate(() => window.__orrery.playhead.finishMotion());
  await next.click();
  await expect(caption).toContainText('A Pod of Deployment shop is evicted from its node.');
  await page.evaluate(() => window.__orrery.playhead.finishMotion());
  await advanceBy(page, 5_000_000);
  await expect(caption).toContainText('node-1 cannot confirm that it stopped');
  await expect(page.getByRole('list', { name: 'Chapters' }).getByText('Scheduled')).toBeVisible();
});
