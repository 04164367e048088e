import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

test('system Pods are folded away until they are asked for or selected', async ({ page }) => {
  await page.goto('/');
  await waitForWorld(page);
  const pods = page.locator('[data-pod]');
  await page
    .getByRole('button', { name: /^\+\d system Pods?$/ })
    .first()
    .click();
  await expect(pods.filter({ hasText: 'CoreDNS' })).toHaveCount(2);
  await expect(pods.filter({ hasText: 'metrics-server' })).toHaveCount(1);
  await page.getByRole('button', { name: 'Hide system Pods' }).first().click();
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
  await expect(page.getByRole('region', { name: /^node-1,/ })).toContainText('API says Ready');
  await expect(page.locator('text', { hasText: 'API says Ready' })).toHaveCount(1);
});
