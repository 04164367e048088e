import { goTo, computeFirstPodLifecycle } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';
import { expectActionCount, advanceBy } from './support/time.ts';

test.use({ depth: 2 });

const node3 = `apiVersion: v1
kind: Node
metadata:
  name: node-3
spec:
  taints:
  - key: gpu
    value: "yes"
    effect: NoSchedule
`;
const pod = (name: string, cpu: string, memory: string): string => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: c
    image: nginx
    resources:
      requests:
        cpu: ${cpu}
        memory: ${memory}
`;

test('the scene beside an inside view shows what travels, and leads to other components', async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await goTo(page, { where: { kind: 'hop', verb: '201', to: 'kubectl' }, at: 0.5 });
  await page.evaluate(() => window.__orrery.set({ xray: 'kube-scheduler/cp-1', xrayView: 'details' }));
  const inside = page.getByRole('region', { name: /^Inside / });
  const scene = page.locator('[data-inside="opened"]').getByRole('application', { name: 'Cluster' });
  const card = (name: RegExp) => scene.locator('[data-card]').getByRole('button', { name }).first();
  await expect(card(/^kube-scheduler/)).toHaveAttribute('aria-current', 'page');

  await card(/^etcd/).click({ position: { x: 30, y: 12 } });
  await expect(inside).toContainText('Quorum: 3 of 3 members are connected');
  await expect(inside.getByRole('region', { name: 'Keys and revisions' })).toContainText(
    'kube-apiserver watches',
  );

  await card(/^node-3/).click({ position: { x: 30, y: 12 } });
  await expect(inside.getByRole('heading', { name: 'kubelet' })).toBeVisible();
  await inside.getByRole('button', { name: 'containerd' }).click();
  await expect(inside.getByRole('heading', { name: 'containerd' })).toBeVisible();
  await expect(card(/^node-3/)).toHaveAttribute('aria-current', 'page');

  await inside.getByRole('button', { name: 'Whole cluster', exact: true }).focus();
  await page.keyboard.press('Shift+Tab');
  await expect(scene).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(inside.getByRole('heading', { name: 'kube-apiserver' })).toBeVisible();

  await scene.locator('[data-focus^="hop:"][aria-label*="201"]').first().click();
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('201');
});

test('where nodes differ, the scheduler says why each was not taken and what would have to be otherwise', async ({
  stage: page,
}) => {
  const files = { 'node.yaml': node3, 'big.yaml': pod('big', '2', '24Gi') };
  for (const [i, file] of Object.keys(files).entries()) {
    await page.evaluate(
      ([line, given]) => window.__orrery.act({ kind: 'kubectl', session: 't1', line, files: given }),
      [`kubectl apply -f ${file}`, files] as const,
    );
    await expectActionCount(page, i + 1);
    await advanceBy(page, 2_000_000);
  }
  await page.evaluate(() => window.__orrery.set({ xray: 'kube-scheduler/cp-1', xrayView: 'details' }));
  const inside = page.getByRole('region', { name: /^Inside / });
  const waiting = inside.getByRole('region', { name: 'unschedulable' });
  await expect(waiting).toContainText('big');
  await expect(waiting).toContainText(
    'retried on: Pod deleted, node added or changed, taint removed, node added',
  );
  const why = inside.getByRole('region', { name: 'Why not' });
  await why.getByRole('combobox').selectOption('node-1');
  await expect(why).toContainText('needs 16.2Gi more to pass');
  await why.getByRole('combobox').selectOption('node-3');
  await expect(why).toContainText('if the Pod tolerated gpu=yes:NoSchedule');
});

test('a link that is cut between members shows it, and the quorum leaves out the isolated one', {
  tag: '@full',
}, async ({ stage: page }) => {
  await page.evaluate(async () => {
    for (const a of ['etcd-1', 'etcd-2'])
      await window.__orrery.act({ kind: 'fault', fault: { kind: 'cut', a, b: 'etcd-3' } });
    window.__orrery.set({ xray: 'etcd-1', xrayView: 'details' });
  });
  await expectActionCount(page, 2);
  await advanceBy(page, 4_000_000);
  const members = page.getByRole('region', { name: 'Members' });
  await expect(members).toContainText('Quorum: 2 of 3 members are connected');
  await expect(members.getByRole('row', { name: /^etcd-3/ })).toContainText('retry in');
  await page.getByRole('radio', { name: 'Members' }).click();
  await expect(page.getByRole('application', { name: 'Cluster' })).toContainText('pre-candidate');
});

test('the trace is walked by keys, its span moved in the overview, the requests are filtered', {
  tag: '@full',
}, async ({ stage: page }) => {
  await computeFirstPodLifecycle(page);
  await goTo(page, { where: { kind: 'hop', verb: '201', to: 'kubectl' }, at: 1 });
  await page.keyboard.press('3');
  const trace = page.getByRole('region', { name: 'Trace: one track per component' });
  const disk = trace.getByRole('button', { name: /^etcd-2: WAL fsync/ }).first();
  // The tracks of three API servers come first.
  await expect(async () => {
    await trace.getByRole('button', { name: /more below/ }).click();
    await expect(disk).toBeVisible({ timeout: 2000 });
  }).toPass();
  await disk.click();
  await expect(trace.getByText('caused by MsgApp from etcd-1')).toBeVisible();
  const before = await page.evaluate(() => window.__orrery.state.selection?.id);
  await page.keyboard.press('.');
  await expect.poll(() => page.evaluate(() => window.__orrery.state.selection?.id)).not.toBe(before);
  await page.keyboard.press(',');
  await expect.poll(() => page.evaluate(() => window.__orrery.state.selection?.id)).toBe(before);

  const overview = trace.getByRole('slider');
  const start = Number(await overview.getAttribute('aria-valuenow'));
  await overview.press('ArrowRight');
  await expect.poll(async () => Number(await overview.getAttribute('aria-valuenow'))).toBeGreaterThan(start);

  const requests = page.getByRole('region', { name: 'Requests' }).last();
  await requests.getByRole('combobox', { name: 'Wires' }).selectOption('http');
  await requests.getByRole('combobox', { name: 'Verbs' }).selectOption('POST');
  await expect(requests.getByRole('row', { name: /POST …\/default\/pods.* 201 / })).toHaveCount(1);
  await expect(requests.getByRole('row').filter({ hasText: 'MsgApp' })).toHaveCount(0);
});
