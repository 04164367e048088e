import { expect, test } from 'vitest';
import type { Fault } from '../../src/protocol/fault.ts';
import { setInside } from '../../src/ui/session/change-canvas.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld, openTab } from './support/controls.ts';
import { nodeOfWeb, phaseOfWeb, RUN_WEB } from './support/first-pod.ts';
import { podOf, podRow, showPods } from './support/pods.ts';
import { buttonOf, insideViewOf, inspectorOf } from './support/regions.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal, typeLine } from './support/terminal.ts';
import { actionCount, advanceBy, performAndAdvance, runAndAdvance } from './support/time.ts';

const WEB_IS_RUNNING = /\nweb +1\/1 +Running/;
const PKI = '/etc/kubernetes/pki/etcd';
const RESTORE_ONE_MEMBER = `ssh cp-1 'sleep 10
  etcdctl --cacert=${PKI}/ca.crt --cert=${PKI}/server.crt --key=${PKI}/server.key snapshot save x.db
  etcdutl snapshot restore x.db --data-dir /var/lib/etcd-new
  sed -i "s#path: /var/lib/etcd#&-new#" /etc/kubernetes/manifests/etcd.yaml'`;

/** With the Slow motion switch on, each fault would start its replay. */
const openCluster = () => openPaused({ preferences: { slowMotion: false } });
const trayOf = (page: TestPage) => page.getByRole('group', { name: 'Faults', exact: true });
const impactOf = (page: TestPage) => page.getByRole('group', { name: 'Fault impact' });
const inject = (page: TestPage, fault: Fault, inUs: number) =>
  performAndAdvance(page, { kind: 'fault', fault }, inUs);

async function breakInTray(page: TestPage, part: string, how: string): Promise<void> {
  page.session.playhead.pause();
  const before = actionCount(page);
  await openTab(page, 'Faults');
  await trayOf(page).getByRole('button', { name: 'Add fault' }).click();
  const choice = page.getByRole('group', { name: 'Add fault' });
  await choice.getByRole('button', { name: part, exact: true }).first().click();
  await choice.getByRole('menuitem', { name: how }).click();
  await page.eventually(() => actionCount(page)).toBe(before + 1);
  page.session.playhead.pause();
}

async function healInTray(page: TestPage, fault: string): Promise<void> {
  const before = actionCount(page);
  await openTab(page, 'Faults');
  await trayOf(page)
    .getByRole('button', { name: `Heal: ${fault}` })
    .click();
  await page.eventually(() => actionCount(page)).toBe(before + 1);
}

test('a Pod stays Pending while the scheduler is stopped, and runs once it is healed', async () => {
  const page = await openCluster();
  await buttonOf(page, /^kube-scheduler/).click({ button: 'right' });
  const menu = page.getByRole('dialog', { name: 'Break the selected item' });
  await menu.getByRole('menuitem', { name: 'Stop kube-scheduler' }).click();
  await expect(menu).toHaveCount(0);
  expect(await runInTerminal(page, RUN_WEB)).toBe('pod/web created');
  await advanceBy(page, 20_000_000);
  await showPods(page);
  await expect(podRow(page, 'web')).toContainText('Pending');
  expect(nodeOfWeb(page)).toBeUndefined();
  await expect(buttonOf(page, /^kube-scheduler, .*stopped/i)).toBeVisible();

  await openTab(page, 'Faults');
  await expect(trayOf(page)).toContainText('kube-scheduler stopped');
  await expect(impactOf(page)).toContainText('New objects are stored');
  await expect(impactOf(page)).toContainText('New Pods are not scheduled');
  await healInTray(page, 'kube-scheduler stopped');
  await expect(trayOf(page)).toContainText('No active faults.');
  await advanceBy(page, 25_000_000);
  expect(nodeOfWeb(page)).toMatch(/^node-\d$/);
  await showPods(page);
  await expect(podRow(page, 'web')).toContainText('Running');
});

test('writes commit with one etcd member isolated, and wait with two', async () => {
  const page = await openCluster();
  // Not etcd-3: kubectl's next connection goes to the API server that uses it, and that write would time out.
  await breakInTray(page, 'etcd-2', 'Isolate etcd-2');
  await expect(trayOf(page)).toContainText('etcd-2 isolated');
  expect(await runInTerminal(page, RUN_WEB)).toBe('pod/web created');

  await breakInTray(page, 'etcd-3', 'Isolate etcd-3');
  await expect(impactOf(page)).toContainText('Writes fail');
  await typeLine(page, 'kubectl run late --image=nginx:1.27');
  await advanceBy(page, 5_000_000);
  await expect(page.locator('[data-session="t1"]')).toHaveAttribute('data-running', 'true');
  expect(podOf(page, 'late')).toBeUndefined();

  await healInTray(page, 'etcd-3 isolated');
  await advanceBy(page, 30_000_000);
  expect(await runInTerminal(page, 'kubectl run again --image=nginx:1.27')).toBe('pod/again created');
  await openTab(page, 'Faults');
  await expect(buttonOf(page, /^1 fault/)).toBeVisible();
  await trayOf(page).getByRole('button', { name: 'Heal all' }).click();
  await expect(buttonOf(page, /^\d faults?/)).toHaveCount(0);
});

test('kubectl works without one API server, but not without the load balancer', async () => {
  const page = await openCluster();
  await runAndAdvance(page, RUN_WEB, 8_000_000);
  await breakInTray(page, 'kube-apiserver cp-1', 'Crash kube-apiserver cp-1');
  await advanceBy(page, 1_000_000);
  expect(await runInTerminal(page, 'kubectl get pods')).toMatch(WEB_IS_RUNNING);
  await breakInTray(page, 'load balancer', 'Crash load balancer');
  expect(await runInTerminal(page, 'kubectl get pods')).toMatch(
    /^The connection to the server .+:6443 was refused - did you specify the right host or port\?$/,
  );
  await healInTray(page, 'load balancer crashed');
  await advanceBy(page, 15_000_000);
  expect(await runInTerminal(page, 'kubectl get pods')).toMatch(WEB_IS_RUNNING);
});

test('a Pod is bound but does not start until its kubelet is healed', async () => {
  const page = await openCluster();
  for (const node of ['node-1', 'node-2', 'node-3'])
    await breakInTray(page, `kubelet ${node}`, `Crash kubelet ${node}`);
  await expect(trayOf(page)).toContainText('kubelet node-3 crashed');
  await runAndAdvance(page, RUN_WEB, 20_000_000);
  expect(nodeOfWeb(page)).toMatch(/^node-\d$/);
  expect(phaseOfWeb(page)).toBe('Pending');
  await expect(impactOf(page)).toContainText('New Pods do not start');
  await healInTray(page, `kubelet ${nodeOfWeb(page)} crashed`);
  await advanceBy(page, 25_000_000);
  expect(phaseOfWeb(page)).toBe('Running');
});

test('the inspector and the inside view show that an etcd member is off with its machine', async () => {
  const page = await openCluster();
  await inject(page, { kind: 'power-off', machine: 'cp-3' }, 3_000_000);
  page.session.select({ kind: 'part', id: 'etcd-3' });
  await expect(inspectorOf(page)).toContainText('cp-3 switched off');
  await inspectorOf(page).getByRole('button', { name: 'Look inside' }).click();
  const inside = insideViewOf(page);
  await inside.getByRole('radio', { name: 'Details' }).click();
  await expect(inside.getByRole('row', { name: /^etcd-3/ })).toContainText('switched off');
  await expect(inside).toContainText('2 of 3');
});

test('the quorum leaves out an etcd member whose links are cut', async () => {
  const page = await openCluster();
  await inject(page, { kind: 'cut', a: 'etcd-1', b: 'etcd-3' }, 0);
  await inject(page, { kind: 'cut', a: 'etcd-2', b: 'etcd-3' }, 4_000_000);
  setInside(page.session, { part: 'etcd-1', view: 'details' });
  const members = page.getByRole('region', { name: 'Members' });
  await expect(members).toContainText('Quorum: 2 of 3 members are connected');
  await expect(members.getByRole('row', { name: /^etcd-3/ })).toContainText('retry in');
  await page.getByRole('radio', { name: 'Members' }).click();
  await expect(page.getByRole('application', { name: 'Cluster' })).toContainText('pre-candidate');
});

test('restoring one of three etcd members from a snapshot splits it off', async () => {
  const page = await openPage('/?mode=playground');
  await changeWorld(page, 'kubeadm-1');
  await runAndAdvance(page, RESTORE_ONE_MEMBER, 25_000_000);
  await expect(page.getByRole('button', { name: 'etcd, etcd-1 split off' })).toBeVisible();
});
