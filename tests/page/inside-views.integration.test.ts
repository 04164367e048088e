import { expect, test } from 'vitest';
import { findBrokenReference } from '../../src/ui/lecture/playlist/references.ts';
import { openComponent } from '../../src/ui/lecture/playlist/show-item.ts';
import { setInside } from '../../src/ui/session/change-canvas.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld } from './support/controls.ts';
import { nodeOfWeb, openWithFirstPod, RUN_WEB } from './support/first-pod.ts';
import { buttonOf, insideViewOf, inspectorOf } from './support/regions.ts';
import { openPaused } from './support/paused.ts';
import { goToEvent, nowUs, performAndAdvance, runAndAdvance } from './support/time.ts';

const pictureOf = (page: TestPage, form: string) => page.locator(`[data-subject^="${form}:"]`);
const stageOf = (page: TestPage, number: number) => page.locator('[data-xray] ol > li').nth(number - 1);
const chooseView = (page: TestPage, name: string) => page.getByRole('radio', { name }).click();

test('a double click opens the scheduler, and Whole cluster closes it', async () => {
  const page = await openWithFirstPod();
  await goToEvent(page, { kind: 'hop', wire: 'cri', verb: 'PullImage' }, 0.5);
  await buttonOf(page, /^kube-scheduler/).dblclick();
  const inside = insideViewOf(page);
  await expect(inside).toBeVisible();
  await expect(pictureOf(page, 'placement')).toContainText('web');
  await inside.getByRole('radio', { name: 'Details' }).click();
  await expect(inside.getByRole('table')).toContainText('TaintToleration');
  await inside.getByRole('button', { name: 'Whole cluster', exact: true }).click();
  await expect(inside).toHaveCount(0);
});

test('the scheduler shows a node that is nearly full, and one without power', async () => {
  const page = await openPage('/?mode=playground');
  const big =
    '{"spec":{"containers":[{"name":"a","image":"nginx:1.27","resources":{"requests":{"cpu":"3500m"}}}]}}';
  await runAndAdvance(page, `kubectl run big --image=nginx:1.27 --overrides='${big}'`, 8_000_000);
  await runAndAdvance(page, RUN_WEB, 8_000_000);
  await performAndAdvance(
    page,
    { kind: 'fault', fault: { kind: 'power-off', machine: 'node-3' } },
    1_000_000,
  );
  setInside(page.session, { part: 'kube-scheduler/cp-1' });
  await expect(pictureOf(page, 'placement')).toContainText(/0\.\d CPUs? free/);
  await expect(pictureOf(page, 'placement')).toContainText(/node-3\s*no power/);
});

test('the scene beside an inside view shows messages, and leads to other components', async () => {
  const page = await openWithFirstPod();
  await goToEvent(page, { kind: 'hop', verb: '201', to: 'kubectl' }, 0.5);
  setInside(page.session, { part: 'kube-scheduler/cp-1', view: 'details' });
  const inside = insideViewOf(page);
  const scene = page.locator('[data-inside="opened"]').getByRole('application', { name: 'Cluster' });
  const card = (name: RegExp) => scene.locator('[data-card]').getByRole('button', { name }).first();
  await expect(card(/^kube-scheduler/)).toHaveAttribute('aria-current', 'page');

  await card(/^etcd/).click();
  await expect(inside).toContainText('Quorum: 3 of 3 members are connected');

  await card(/^node-3/).click();
  await expect(inside.getByRole('heading', { name: 'kubelet' })).toBeVisible();
  await inside.getByRole('button', { name: 'containerd' }).click();
  await expect(inside.getByRole('heading', { name: 'containerd' })).toBeVisible();
  await expect(card(/^node-3/)).toHaveAttribute('aria-current', 'page');

  await scene
    .getByRole('group', { name: 'Messages in flight' })
    .getByRole('button', { name: '201' })
    .first()
    .click();
  await expect(inspectorOf(page)).toContainText('201');
});

test('kube-apiserver shows where a request stopped, an earlier request, and the watches', async () => {
  const page = await openPaused();
  await runAndAdvance(page, RUN_WEB, 3_000_000);
  await runAndAdvance(page, 'kubectl run Shop --image=nginx:1.27', 3_000_000);
  setInside(page.session, { part: 'kube-apiserver/cp-1' });
  await expect(page.locator('[data-subject~="gate:response"]')).toHaveText('422 Invalid');
  await expect(page.getByRole('region', { name: 'Request pipeline' })).toContainText('Invalid value: "Shop"');

  await chooseView(page, 'Details');
  await expect(stageOf(page, 4)).toContainText('422 Invalid');
  await expect(stageOf(page, 5)).toContainText('Not reached');

  const requests = page.getByRole('combobox', { name: 'Request to show' });
  await requests.selectOption(await requests.getByRole('option').nth(2).inputValue());
  await expect(stageOf(page, 3)).toContainText('serviceAccountName: default');
  await expect(stageOf(page, 6)).toContainText('scheduler');

  await chooseView(page, 'Watches');
  await expect(pictureOf(page, 'watches')).toContainText('watch cache');
});

test('the controller manager shows the object that each controller reconciled', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=3', 3_000_000);
  setInside(page.session, { part: 'kube-controller-manager/cp-1' });
  await expect(pictureOf(page, 'selector')).toContainText('ReplicaSet controller');
  await page.getByRole('combobox', { name: 'Controller to show' }).selectOption('Deployment');
  await expect(pictureOf(page, 'owners')).toContainText('nginx:1.27');
  await chooseView(page, 'Details');
  await expect(insideViewOf(page)).toContainText('replicaset');
});

test('a playlist that names a deleted view opens the form that replaces it', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create deployment shop --image=nginx:1.27', 3_000_000);
  for (const [component, view, form] of [
    ['kube-apiserver', 'watchers', 'watches'],
    ['kube-controller-manager', 'loop', 'selector'],
    ['etcd-1', 'keys', 'raft'],
  ] as const) {
    const item = {
      kind: 'component',
      component,
      view,
      world: '',
      caption: '',
      minutes: 1,
      notes: '',
    } as const;
    expect(await findBrokenReference(item)).toBeNull();
    await page.input(() => openComponent(page.session, item));
    await expect(pictureOf(page, form).first()).toBeVisible();
  }
});

test('the kubelet follows a Pod, and shows its IP address', async () => {
  const page = await openPaused();
  await runAndAdvance(page, RUN_WEB, 8_000_000);
  const pod = JSON.stringify(page.session.trace.objectAt('pods/default/web', nowUs(page)));
  const ip = /"podIP":"([\d.]+)"/.exec(pod)?.[1] ?? 'no IP address';
  setInside(page.session, { part: `kubelet/${nodeOfWeb(page)}` });
  await expect(page.getByRole('combobox', { name: 'Pod' })).toHaveValue('pods/default/web');
  await expect(pictureOf(page, 'processes')).toContainText(ip);
  await chooseView(page, 'Details');
  await expect(stageOf(page, 3)).toContainText(ip);
});

test('Look inside on a CoreDNS Pod shows the latest lookup', async () => {
  const page = await openPage('/?mode=playground');
  await changeWorld(page, 'standard+dns');
  await runAndAdvance(page, 'kubectl run client --image=busybox:1.36 -- sleep 1d', 20_000_000);
  await runAndAdvance(page, 'kubectl exec client -- wget -qO- http://example.com', 1_000_000);
  const [pod] = page.session.trace.objectsAt(nowUs(page), 'pods/kube-system/coredns-');
  page.session.select({ kind: 'pod', id: pod?.key ?? '' });
  await inspectorOf(page).getByRole('button', { name: 'Commands and tools' }).click();
  await buttonOf(page, 'Look inside').click();
  await expect(pictureOf(page, 'resolver')).toContainText(/NXDOMAIN.*203\.0\.113\.80/);
});

test('the dashboard’s Scale button shows its API request and the kubectl equivalent', async () => {
  const page = await openPage('/?mode=playground');
  await changeWorld(page, 'standard+dashboard');
  await runAndAdvance(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=2', 20_000_000);
  await runAndAdvance(page, 'kubectl create token viewer -n headlamp', 1_000_000);
  for (const [operation, on] of [
    ['sign-in', 'headlamp/viewer'],
    ['list', 'deployments.apps/default'],
    ['delete', 'deployments.apps/default/shop'],
  ] as const)
    await performAndAdvance(page, { kind: 'dashboard', click: { do: operation, on, value: '' } }, 1_000_000);
  const parts = page.session.trace.dynamicComponents.presentAt(nowUs(page));
  setInside(page.session, { part: parts.find(({ kind }) => kind === 'dashboard')?.id ?? '' });
  await expect(page.getByRole('region', { name: 'Dashboard request' })).toContainText('Headlamp');

  await chooseView(page, 'Page');
  const dashboard = page.locator('[data-xray]');
  await dashboard.getByRole('button', { name: 'Scale shop' }).click();
  await dashboard.getByRole('spinbutton').fill('5');
  await dashboard.getByRole('button', { name: 'Scale', exact: true }).click();
  await expect(dashboard).toContainText('PATCH /apis/apps/v1/namespaces/default/deployments/shop/scale');
  await expect(dashboard).toContainText('--replicas=5');
});
