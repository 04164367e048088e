/** The inside views of the components: their fit, their scale on a projector and their accessibility. */
import type { Page } from '@playwright/test';
import { computeFirstPodLifecycle, performAndAdvance } from '../scripts/browser/moments.ts';
import { insideCanvas } from '../src/ui/session/testing/canvases.ts';
import { expectAccessible } from './support/axe.ts';
import { nodeOf } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy } from './support/time.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const API_SERVER = 'kube-apiserver/cp-1';
const CONTROLLERS = 'kube-controller-manager/cp-1';
/** At a fractional position, the browser reports 0.9999998 for an element that is wholly visible. */
const WHOLE = { ratio: 0.999 };

const open = (page: Page, part: string, view: string, about = '') =>
  page.evaluate((change) => window.__orrery.set(change), { canvas: insideCanvas(part, view, about) });
const subject = (page: Page, name: string, container = '') =>
  page.locator(`${container} [data-subject~="${name}"]`);
const stage = (page: Page, number: number) => page.locator('[data-xray] ol > li').nth(number - 1);
const run = (page: Page, line: string, inUs: number) =>
  performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, inUs);

test('inside views fit at 1280×720, grow on a projector, and are accessible', async ({ stage: page }) => {
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 10_000_000);

  await test.step('the keyboard leads from an inside view through the scene to another', async () => {
    await open(page, `kubelet/${await nodeOf(page, 'web')}`, 'details');
    await page.getByRole('button', { name: 'Whole cluster', exact: true }).press('Shift+Tab');
    await expect(page.getByRole('application', { name: 'Cluster' })).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('main').getByRole('heading', { name: 'kube-apiserver' })).toBeVisible();
  });

  await test.step('in Present, the main parts of etcd and the scheduler are in view', async () => {
    await page.keyboard.press('p');
    for (const [xray, view, shown] of [
      ['etcd-1', 'members', subject(page, 'raft:quorum')],
      ['etcd-1', 'request', subject(page, 'raft:layers')],
      ['etcd-1', 'details', page.getByRole('region', { name: 'Members' })],
      ['kube-scheduler/cp-1', 'decision', page.getByRole('region', { name: 'Why not' })],
    ] as const) {
      await open(page, xray, view, 'pods/default/web');
      await expect(shown.first()).toBeInViewport(WHOLE);
    }
  });

  await test.step('the kubelet’s view grows on a projector', async () => {
    await open(page, `kubelet/${await nodeOf(page, 'web')}`, 'details', 'pods/default/web');
    await expect(page.getByRole('application', { name: 'Cluster' })).toBeVisible();
    const scale = () =>
      stage(page, 3).evaluate(
        (element: HTMLElement) => element.getBoundingClientRect().width / element.offsetWidth,
      );
    await expect.poll(scale).toBeCloseTo(1, 1);
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(scale).toBeGreaterThan(1.4);
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.keyboard.press('p');
    await page.evaluate(() => window.__orrery.set({ canvas: { kind: 'cluster' } }));
  });

  await test.step('the views of kube-apiserver and the controllers fit', async () => {
    await run(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=5', 12_000_000);
    await open(page, API_SERVER, 'gates');
    await expect(page.getByRole('region', { name: 'Request pipeline' })).toBeInViewport(WHOLE);
    await open(page, CONTROLLERS, 'details');
    await expect(subject(page, CONTROLLERS, '[data-form]')).toBeInViewport(WHOLE);
  });

  await test.step('they are accessible', async () => {
    await open(page, CONTROLLERS, '');
    await expect(page.locator('[data-subject^="selector:"]')).toBeVisible();
    await expectAccessible(page, 'a reconcile loop');
    await run(page, 'kubectl run Shop --image=nginx:1.27', 3_000_000);
    await open(page, API_SERVER, '');
    await expect(subject(page, 'gate:response')).toHaveText('422 Invalid');
    await expectAccessible(page, 'the request pipeline');
    await page.getByRole('radio', { name: 'Details' }).click();
    await expect(stage(page, 4)).toBeVisible();
    await expectAccessible(page, 'the details of a request');
    await page.getByRole('radio', { name: 'Watches' }).click();
    await expect(page.locator('[data-subject^="watches:"]')).toBeVisible();
    await expectAccessible(page, 'the watchers');
  });
});
