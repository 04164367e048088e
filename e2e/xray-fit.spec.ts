import { performAndAdvance } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('the kube-apiserver and controller views fit at 1280×720', async ({ stage: page }) => {
  const line = 'kubectl create deployment shop --image=nginx:1.27 --replicas=5';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 12_000_000);
  await page.evaluate(() => window.__orrery.set({ xray: 'kube-apiserver/cp-1', xrayView: 'gates' }));
  // At a fractional position, the browser reports 0.9999998 for a card that is wholly visible.
  await expect(page.getByRole('region', { name: 'Request pipeline' })).toBeInViewport({ ratio: 0.999 });

  const xray = 'kube-controller-manager/cp-1';
  await page.evaluate((change) => window.__orrery.set(change), { xray, xrayView: 'details' });
  await expect(page.locator(`[data-form] [data-subject~="${xray}"]`)).toBeInViewport({ ratio: 0.999 });
  await expect(page.locator('[data-xray] [data-subject~="compare"]')).toBeInViewport({ ratio: 1 });
});
