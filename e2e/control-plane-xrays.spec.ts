import type { Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

const run = (page: Page, line: string) =>
  performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 3_000_000);

const picture = (page: Page, form: string) => page.locator(`[data-subject^="${form}:"]`);
const subject = (page: Page, name: string) => page.locator(`[data-xray] [data-subject~="${name}"]`);

test('kube-apiserver shows where a request stopped, an earlier request, and the watches', async ({
  stage: page,
}) => {
  await run(page, 'kubectl run web --image=nginx:1.27');
  await run(page, 'kubectl run Shop --image=nginx:1.27');
  await page.evaluate(() => window.__orrery.set({ xray: 'kube-apiserver/cp-1' }));
  await expect(page.locator('[data-subject~="response"]')).toHaveText('422 Invalid');
  await expect(page.getByRole('region', { name: 'Request pipeline' })).toContainText('Invalid value: "Shop"');
  await expectAccessible(page, 'gates');

  await page.getByRole('radio', { name: 'Details' }).click();
  await expect(subject(page, 'validation')).toContainText('422 Invalid');
  await expect(subject(page, 'storage')).toContainText('Not reached');
  await expectAccessible(page, 'request view');

  await page.getByRole('combobox', { name: 'Request to show' }).selectOption({ index: 2 });
  await expect(subject(page, 'mutating-admission')).toContainText('serviceAccountName: default');
  await expect(subject(page, 'watch')).toContainText('scheduler');

  await page.getByRole('radio', { name: 'Watches' }).click();
  await expect(picture(page, 'watches')).toContainText('watch cache');
  await page.getByRole('radio', { name: 'All watchers' }).click();
  await expect(page.getByRole('row', { name: /scheduler/ })).toContainText('ADDED');
  await expectAccessible(page, 'watches view');
});

test('the controller manager shows what each controller compared and wrote', async ({ stage: page }) => {
  await run(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=3');
  await page.evaluate(() => window.__orrery.set({ xray: 'kube-controller-manager/cp-1' }));
  await expect(picture(page, 'selector')).toContainText('ReplicaSet controller');
  await expectAccessible(page, 'reconcile loop');

  await page.getByRole('combobox', { name: 'Controller to show' }).selectOption('Deployment');
  await expect(picture(page, 'owners')).toContainText('nginx:1.27');
  await page.getByRole('radio', { name: 'Details' }).click();
  await expect(subject(page, 'write')).toContainText('POST');
});

test('an older name of a view, or a subject that the picture lacks, opens Details', async ({
  stage: page,
}) => {
  await run(page, 'kubectl create deployment shop --image=nginx:1.27');
  for (const [xray, xrayView, name, view] of [
    ['kube-apiserver/cp-1', '', 'authorization', 'Request'],
    ['kube-apiserver/cp-1', '', 'groups', 'Details'],
    ['kube-apiserver/cp-1', 'request', 'authorization', 'Details'],
    ['kube-controller-manager/cp-1', '', 'work-queue', 'Details'],
    ['kube-controller-manager/cp-1', 'loop', 'desired', 'Details'],
  ] as const) {
    await page.evaluate((change) => window.__orrery.set(change), { xray, xrayView, subjects: [name] });
    await expect(page.getByRole('radio', { name: view })).toBeChecked();
    const home = page.locator(view === 'Request' ? '[data-card="stage"]' : '[data-xray]');
    await expect(home.locator(`[data-subject~="${name}"]`)).toBeInViewport();
  }
});
