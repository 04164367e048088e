import { expect, test } from 'vitest';
import { setInside } from '../../src/ui/session/change-canvas.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld, inspectOnScene, openTab } from './support/controls.ts';
import { nodeOfWeb, RUN_WEB } from './support/first-pod.ts';
import { buttonOf, insideViewOf, inspectorOf } from './support/regions.ts';
import { actionCount, advanceBy, performAndAdvance, runAndAdvance } from './support/time.ts';

const menuOf = (page: TestPage) => page.locator('[data-actions-menu]');
const cardOf = (page: TestPage, part: string) => page.locator(`[data-focus^="part:${part}"]`).first();
const pictureOf = (page: TestPage, form: string) => page.locator(`[data-subject^="${form}:"]`);

test('a click or Enter on a component opens its menu, which begins with Look inside', async () => {
  const page = await openPage('/?mode=playground');
  await runAndAdvance(page, RUN_WEB, 8_000_000);
  for (const part of ['kube-scheduler', 'kube-apiserver', 'etcd', 'kube-controller-manager', 'kubelet']) {
    await (part === 'etcd' ? cardOf(page, part).press('Enter') : cardOf(page, part).click());
    const first = menuOf(page).getByRole('button').first();
    await expect(first).toHaveText('Look inside');
    await page.wait(1000);
    await expect(inspectorOf(page)).toHaveCount(0);
    await expect(page.getByRole('region', { name: /^Selected: / })).toHaveCount(0);
    await first.click();
    await expect(insideViewOf(page)).toContainText(part);
    await buttonOf(page, 'Whole cluster').click();
    await expect(menuOf(page)).toHaveCount(0);
  }
});

test('Stop all takes every replica down in one chapter, and Heal all brings them back', async () => {
  const page = await openPage('/?mode=playground', { preferences: { slowMotion: false } });
  const faultCount = () => page.session.trace.faultsAt(page.session.playhead.us).length;
  await cardOf(page, 'kube-apiserver').click();
  await menuOf(page).getByRole('button', { name: 'Stop all 3' }).click();
  await page.eventually(faultCount).toBe(3);
  await expect(page.locator('button[data-next]')).toContainText('kube-apiserver ×3 stopped');
  await cardOf(page, 'kube-apiserver').click();
  await menuOf(page).getByRole('button', { name: 'Heal all' }).click();
  await page.eventually(faultCount).toBe(0);
  expect(actionCount(page)).toBe(2);
});

test('a component’s details begin with its purpose', async () => {
  const page = await openPage('/?mode=playground');
  await inspectOnScene(page, cardOf(page, 'kube-scheduler'));
  await expect(inspectorOf(page)).toContainText(/Picks a node for each Pod.*on cp-\d.*Timers/);
  await expect(inspectorOf(page).getByRole('button', { name: 'Look inside' })).toHaveCount(1);
});

test('inside views are about the user’s Pod, although add-ons have started later ones', async () => {
  const page = await openPage('/?mode=playground');
  await changeWorld(page, 'standard+logs');
  await runAndAdvance(page, 'kubectl create deployment shop --image=nginx:1.27', 8_000_000);
  await runAndAdvance(page, RUN_WEB, 8_000_000);
  await runAndAdvance(page, 'kubectl delete pod -n logging --all --wait=false', 40_000_000);
  const { session } = page;
  const open = (part: string, view: string) => page.input(() => setInside(session, { part, view }));
  const subject = () =>
    page
      .locator('[data-form] [data-subject*=":"]')
      .elements()
      .map((one) => one.getAttribute('data-subject'))
      .join(' ');

  await open('kube-scheduler/cp-1', 'placement');
  await expect(pictureOf(page, 'placement')).toHaveAttribute('data-subject', /pods\/default\/web/);
  await open('kube-scheduler/cp-1', 'details');
  await expect(page.getByRole('region', { name: 'Decision for default/web' })).toBeVisible();
  await open(`kubelet/${nodeOfWeb(page)}`, 'timeline');
  await expect(page.getByRole('combobox', { name: 'Pod' })).toHaveValue('pods/default/web');
  await open('kube-apiserver/cp-1', 'watches');
  await page.eventually(subject).toContain('watches:pods/default/web');
  await open('kube-controller-manager/cp-1', 'compare');
  await page.eventually(subject).toContain('/default/shop');
});

test('Slow motion plays a fault from a component’s menu, and its repair from the Faults tab', async () => {
  const page = await openPage('/?mode=playground');
  await page.input(() => page.session.set({ slowMotion: true }));
  await cardOf(page, 'kube-scheduler').click();
  await menuOf(page)
    .getByRole('button', { name: /^Crash/ })
    .click();
  await page.eventually(() => page.session.state.replay).not.toBeNull();
  const first = page.session.state.replay?.root;
  await page.keyboard.press('Escape');
  await advanceBy(page, 1_000_000);
  await buttonOf(page, /^1 fault/).click();
  await page
    .getByRole('dialog', { name: 'Faults' })
    .getByRole('button', { name: /^Heal: / })
    .click();
  await page.eventually(() => page.session.state.replay?.root ?? first).not.toBe(first);
});

test('the Faults tab has the only list of faults, and Slow motion plays a choice', async () => {
  const page = await openPage('/?mode=playground');
  await page.input(() => page.session.set({ slowMotion: true }));
  await expect(buttonOf(page, 'Add fault')).toHaveCount(0);
  await openTab(page, 'Faults');
  await buttonOf(page, 'Add fault').click();
  await page.getByRole('menuitem', { name: /^Power off node-\d/ }).click();
  await page.eventually(() => page.session.state.replay).not.toBeNull();
  expect(actionCount(page)).toBe(1);
});

test('Present heals a fault on a machine that the picture does not show', async () => {
  const page = await openPage('/?mode=playground');
  await page.locator('#map').press('p');
  await buttonOf(page, 'Tools').click();
  await expect(buttonOf(page, 'Add fault')).toBeVisible();
  await expect(buttonOf(page, 'Heal all')).toHaveCount(0);
  await performAndAdvance(page, { kind: 'fault', fault: { kind: 'power-off', machine: 'cp-2' } }, 2_000_000);
  await buttonOf(page, 'Heal all').click();
  await page.eventually(() => actionCount(page)).toBe(2);
  await page.eventually(() => page.session.trace.faultsAt(page.session.trace.frontierUs)).toEqual([]);
});

test('a node’s menu leads to its other faults', async () => {
  const page = await openPage('/?mode=playground');
  await page.locator('[data-focus="nodes/node-1"]').click();
  await menuOf(page).getByRole('button', { name: 'More faults' }).click();
  await expect(page.getByRole('menuitem', { name: /^Fill the disk/ })).toBeVisible();
  await expect(menuOf(page)).toHaveCount(0);
});

test('Outage timeline is beside the zoom buttons, for which the picture leaves room', async () => {
  const page = await openPage('/?mode=playground');
  await changeWorld(page, 'standard+prometheus');
  await performAndAdvance(
    page,
    { kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } },
    2_000_000,
  );
  const button = page.getByRole('group', { name: 'Zoom' }).getByRole('button', { name: 'Outage timeline' });
  await button.click();
  await expect(page.getByRole('region', { name: 'Outage timeline' })).toBeVisible();
});
