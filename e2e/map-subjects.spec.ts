import type { Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { subjectSelector } from '../src/ui/kit/subject.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

const drawn = (page: Page, subject: string) => page.locator(subjectSelector(subject));

test('the map unfolds the subjects of a step, and lights only its wires', async ({ stage: page }) => {
  const line = 'kubectl run web --image=nginx:1.27';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 20_000_000);
  const dns = await page.evaluate(() => {
    const { trace, playhead } = window.__orrery;
    return trace.objectsAt(playhead.us, 'pods/kube-system/coredns-')[0]?.key ?? '';
  });
  const wires = [`pods/default/web~${dns}`, 'etcd-1~etcd-3', 'kubelet/node-2~kube-apiserver'];
  const subjects = [...wires, 'kube-proxy/node-1', 'services/kube-system/kube-dns'];
  for (const subject of subjects) await expect(drawn(page, subject)).toHaveCount(0);

  await page.evaluate((all) => window.__orrery.set({ subjects: all }), subjects);
  for (const subject of subjects) await expect(drawn(page, subject)).toBeVisible();
  await expect(drawn(page, dns)).toContainText('CoreDNS');
  await expect(drawn(page, 'etcd-3')).toContainText('etcd-3');
  await expect(page.locator('[data-focus^="edge:"]:not([data-state="idle"])')).toHaveCount(1);
  await expectAccessible(page, 'the map with subjects');
});

test('a stopped kube-proxy is marked on its node', async ({ stage: page }) => {
  await page.evaluate(() =>
    window.__orrery.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-proxy/node-1' } }),
  );
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: 'kubectl get nodes' }, 1_000_000);
  await expect(page.getByRole('region', { name: /^node-1,/ })).toContainText('kube-proxy stopped');
});
