import { NETWORK_STATES } from '../scripts/screens/network-states.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test('the CoreDNS Pod opens the latest lookup from its inspector @full', async ({ page }) => {
  await NETWORK_STATES['xray-dns']?.(page);
  await page.evaluate(() => {
    const session = window.__orrery;
    const [pod] = session.trace.objectsAt(session.playhead.us, 'pods/kube-system/coredns-');
    session.set({ xray: null });
    session.select({ kind: 'pod', id: pod?.key ?? '' });
  });
  await page.getByRole('button', { name: 'Look inside', exact: true }).click();
  await expect(page.locator('[data-subject^="resolver:"]')).toContainText(/NXDOMAIN.*203\.0\.113\.80/);
});

test('a Scale button in the dashboard shows its API request @full', async ({ page }) => {
  await NETWORK_STATES['xray-dashboard']?.(page);
  const xray = page.locator('[data-xray]');
  await expect(page.getByRole('region', { name: 'Dashboard request' })).toContainText('Headlamp');
  await page.getByRole('radio', { name: 'Page' }).click();
  await xray.getByRole('button', { name: 'Scale shop' }).click();
  await expectAccessible(page, 'the dashboard X-ray');
  await xray.getByRole('spinbutton').fill('5');
  await xray.getByRole('button', { name: 'Scale', exact: true }).click();
  await expect(xray.locator('[data-subject~="request"]')).toContainText(
    'PATCH /apis/apps/v1/namespaces/default/deployments/shop/scale',
  );
  await expect(xray.locator('[data-subject~="kubectl-equivalent"]')).toContainText('--replicas=5');
});
