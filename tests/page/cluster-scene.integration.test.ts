import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld } from './support/controls.ts';
import { RUN_WEB } from './support/first-pod.ts';
import { buttonOf, sceneOf } from './support/regions.ts';
import { openPaused, reloadPaused } from './support/paused.ts';
import { typeLine } from './support/terminal.ts';
import { actionCount, advanceBy, performAndAdvance, runAndAdvance } from './support/time.ts';

const selectedId = (page: TestPage) => page.session.state.selection?.id;

test('a Pod moves to its node in Live, and is shown as dead when the node loses power', async () => {
  const page = await openPage('/?mode=playground');
  const scene = sceneOf(page);
  await typeLine(page, RUN_WEB);
  await expect(scene.locator('[data-live-motion]')).toHaveCount(1);
  await advanceBy(page, 8_000_000);
  await scene.getByRole('button', { name: 'Pod web, Running' }).click();
  expect(selectedId(page)).toBe('pods/default/web');
  await page.keyboard.press('Escape');

  const node = scene.getByRole('region', { name: /^node-\d, Ready, 1 Pod/ });
  await node.getByRole('button', { name: /^node-\d/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Power off node-/ }).click();
  await expect(node).toContainText('no power · API says Ready');
  await expect(buttonOf(page, /^Pod web, not running, but the API says Running/)).toBeVisible();
});

test('system Pods are hidden until they are expanded or selected', async () => {
  const page = await openPaused();
  const { session } = page;
  const pods = page.locator('[data-pod]');
  await buttonOf(page, /^\+\d system Pods?$/)
    .first()
    .click();
  await expect(pods.filter({ hasText: 'CoreDNS' })).toHaveCount(2);
  await expect(pods.filter({ hasText: 'metrics-server' })).toHaveCount(1);
  await page.getByRole('button', { name: 'Hide system Pods' }).first().click();
  await expect(pods).toHaveCount(0);
  const [pod] = session.trace.objectsAt(session.playhead.us, 'pods/kube-system/metrics-server');
  session.select({ kind: 'pod', id: pod?.key ?? '' });
  await expect(pods).toHaveText([/metrics-server/]);
});

test('only the node without power has the note that the API still reports it as Ready', async () => {
  const page = await openPaused();
  await performAndAdvance(page, { kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } }, 0);
  await runAndAdvance(page, 'kubectl get nodes', 5_000_000);
  await expect(page.getByRole('region', { name: /^node-1,/ })).toContainText('API says Ready');
  await expect(page.locator('text').filter({ hasText: 'API says Ready' })).toHaveCount(1);
});

test('an unschedulable Pod is shown with its reason, and opens Why Pending', async () => {
  const page = await openPaused();
  const manifest = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'giant' },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27', resources: { requests: { cpu: '64' } } }] },
  };
  await runAndAdvance(page, 'kubectl apply -f pod.json', 3_000_000, { 'pod.json': JSON.stringify(manifest) });
  const pod = page
    .getByRole('main')
    .getByRole('button', { name: 'Pod giant, Pending: no node has 64 CPUs free' });
  await expect(pod).toBeVisible();
  await pod.click();
  expect(page.session.state.canvas).toMatchObject({ kind: 'pending', pod: 'pods/default/giant' });
});

test('etcd is one card while all its members are healthy', async () => {
  const page = await openPaused();
  const card = (name: string | RegExp) => page.getByRole('main').getByRole('button', { name });
  const crash = (part: string) =>
    performAndAdvance(page, { kind: 'fault', fault: { kind: 'crash', part } }, 5_000_000);
  const members = card(/^etcd-\d, /);
  await expect(card(/^etcd$/)).toBeVisible();
  await expect(members).toHaveCount(0);

  await crash('etcd-1');
  await expect(card('etcd, 2 of 3 up')).toBeVisible();
  await expect(members).toHaveCount(3);
  await expect(card(/^etcd-1, crashed/)).toBeVisible();
  await members.last().click();
  expect(selectedId(page)).toBe('etcd-3');

  await crash('etcd-3');
  await expect(card('etcd, 1 of 3 up: no quorum')).toBeVisible();

  await performAndAdvance(page, { kind: 'heal-all' }, 15_000_000);
  await expect(card(/^etcd$/)).toBeVisible();
  await expect(members).toHaveCount(0);
});

test('a card is moved with keys and buttons, and its place is undone, saved and reset', async () => {
  const page = await openPaused();
  const card = page.locator('[data-card][data-id="kubectl"]');
  const outline = card.locator('[role="button"] > rect:last-child').first();
  const position = async () => `${await outline.getAttribute('x')} ${await outline.getAttribute('y')}`;
  const moveWithKey = async (key: string) => {
    const from = await position();
    await card.getByRole('button').first().press(key);
    await page.eventually(position).not.toBe(from);
    return position();
  };
  const original = await position();
  const moved = await moveWithKey('Alt+ArrowUp');
  await moveWithKey('Alt+ArrowDown');
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.eventually(position).toBe(moved);

  await reloadPaused(page);
  await page.eventually(position).toBe(moved);
  await buttonOf(page, 'Reset the layout').click();
  await page.eventually(position).toBe(original);
  await expect(buttonOf(page, 'Reset the layout')).toHaveCount(0);

  await page.input(() => page.session.set({ overlay: 'arrange' }));
  await card.getByRole('button').first().click();
  await page.getByRole('button', { name: 'Move up' }).click();
  await page.eventually(position).not.toBe(original);
  expect(actionCount(page)).toBe(0);
});

test('a cluster of 50 nodes counts and filters its Pods, and the previous cluster is kept', async () => {
  const page = await openPaused();
  const openCluster = async (name: RegExp) => {
    await buttonOf(page, /^Cluster: /).click();
    await page.getByRole('radio', { name }).click();
    await page.getByRole('button', { name: 'Open this cluster' }).click();
  };
  // A cluster without actions has nothing to restore.
  await runAndAdvance(page, 'kubectl get nodes', 0);
  await openCluster(/^50 nodes/);
  const scene = sceneOf(page);
  const nodes = scene.getByRole('region', { name: '50 nodes' });
  await expect(scene.getByRole('region', { name: /^node-50, Ready, 0 Pods/ })).toBeVisible();
  await expect(nodes).toContainText('0 Pods');
  await runAndAdvance(page, 'kubectl create deployment web --image=nginx:1.27 --replicas=60', 14_000_000);
  await expect(nodes).toContainText('60 Pods');
  await expect(nodes).toContainText('60 ready');

  await scene.press('/');
  const filter = page.getByRole('textbox', { name: 'Filter Pods' });
  await filter.fill('owner:nobody');
  // The total includes three system Pods.
  await expect(scene.getByRole('status')).toHaveText('Showing 0 of 63 Pods');
  await filter.fill('app=web status:Running');
  await expect(scene.getByRole('status')).toHaveText('Showing 60 of 63 Pods');
  await filter.press('Escape');
  await expect(filter).toHaveCount(0);

  const minimap = scene.locator('[role="img"][aria-label="Minimap"]');
  await expect(minimap).toHaveCount(0);
  page.session.set({ reducedMotion: true });
  for (let i = 0; i < 4; i += 1) await buttonOf(page, 'Zoom in').click();
  await expect(minimap).toBeVisible();

  await openCluster(/^3 nodes, 3 API servers/);
  await expect(page.getByText('Your earlier work in this cluster has been restored.')).toBeVisible();
  await expect(scene.getByRole('button', { name: /^node-3/ })).toBeVisible();
});

test('Karmada’s scene shows its own controller manager, and no place for Pods', async () => {
  const page = await openPage('/?mode=playground');
  await changeWorld(page, 'federation');
  page.session.playhead.pause();
  page.session.lookInto('karmada');
  await sceneOf(page)
    .getByRole('button', { name: /^karmada-controller-manager/ })
    .click();
  expect(selectedId(page)).toMatch(/^karmada-controller-manager/);
  await expect(sceneOf(page)).not.toContainText('are stored here');
});
