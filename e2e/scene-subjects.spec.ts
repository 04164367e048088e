import type { Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { subjectProblems } from '../scripts/browser/subject-problems.ts';
import { subjectSelector } from '../src/ui/kit/subject.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

const drawn = (page: Page, subject: string) => page.locator(subjectSelector(subject));

async function showSubjects(page: Page, subjects: readonly string[]): Promise<void> {
  await page.evaluate((all) => {
    const session = window.__orrery;
    const step = session.storySteps.at(-1);
    const steps = step ? [{ ...step, subjects: all, position: { step: 1, of: 1 } }] : [];
    session.tellBy({ storySteps: () => steps });
    session.set({ subjects: all });
  }, subjects);
  await expect.poll(() => subjectProblems(page)).toEqual([]);
}

test('the scene unfolds the subjects of a step', async ({ stage: page }) => {
  const line = 'kubectl run web --image=nginx:1.27';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 20_000_000);
  const dns = await page.evaluate(() => {
    const { trace, playhead } = window.__orrery;
    return trace.objectsAt(playhead.us, 'pods/kube-system/coredns-')[0]?.key ?? '';
  });
  await expect(drawn(page, 'kube-proxy/node-1')).toHaveCount(0);

  await showSubjects(page, ['etcd-1~etcd-3', 'kubelet/node-2~kube-apiserver']);
  await showSubjects(page, [`pods/default/web~${dns}`, 'kube-proxy/node-1', 'services/kube-system/kube-dns']);
  await expect(page.locator('[data-pod]').filter({ has: drawn(page, dns) })).toContainText('CoreDNS');
  await expectAccessible(page, 'the scene with subjects');
});

test('a stopped kube-proxy is marked on its node', async ({ stage: page }) => {
  await page.evaluate(() =>
    window.__orrery.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-proxy/node-1' } }),
  );
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: 'kubectl get nodes' }, 1_000_000);
  await expect(page.getByRole('region', { name: /^node-1,/ })).toContainText('kube-proxy stopped');
});
