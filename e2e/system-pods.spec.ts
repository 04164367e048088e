import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

test('system Pods are folded away until they are asked for or selected', async ({ page }) => {
  await page.goto('/');
  await waitForWorld(page);
  const pods = page.locator('[data-pod]');
  await page.getByRole('button', { name: '+3 system Pods' }).click();
  await expect(pods).toHaveText([/CoreDNS/, /CoreDNS/, /metrics-server/]);
  await page.getByRole('button', { name: 'Hide system Pods' }).click();
  await expect(pods).toHaveCount(0);
  await page.evaluate(() => {
    const session = window.__orrery;
    const [pod] = session.trace.objectsAt(session.playhead.us, 'pods/kube-system/metrics-server');
    session.select({ kind: 'pod', id: pod?.key ?? '' });
  });
  await expect(pods).toHaveText([/metrics-server/]);
});

test('the note that a node without power is still Ready is on that node', async ({ page }) => {
  await page.goto('/');
  await waitForWorld(page);
  await page.evaluate(() =>
    window.__orrery.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } }),
  );
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: 'kubectl get nodes' }, 5_000_000);
  await expect(page.getByRole('region', { name: /^node-1,/ })).toContainText('Still Ready');
  await expect(page.getByText('Still Ready')).toHaveCount(1);
});
