import { computeFirstPodLifecycle, goToStoryStep } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

test("the kubelet's X-ray follows a Pod and grows on a projector", async ({ stage: page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await computeFirstPodLifecycle(page);
  await goToStoryStep(page, 'captions.story.end-pod');
  const ip = await page.evaluate(() => {
    const session = window.__orrery;
    type Pod = { spec: { nodeName: string }; status: { podIP: string } };
    const pod = session.trace.objectHistory('pods/default/web').at(-1)?.object as Pod;
    session.set({ xray: `kubelet/${pod.spec.nodeName}` });
    return pod.status.podIP;
  });
  await expect(page.getByRole('combobox', { name: 'Pod' })).toHaveValue('pods/default/web');
  await expect(page.locator('[data-subject^="processes:"]')).toContainText(ip);
  await page.getByRole('radio', { name: 'Details' }).click();
  const address = page.locator('[data-xray] [data-subject="sandbox"]');
  await expect(address).toContainText(ip);

  await page.keyboard.press('p');
  await expect(page.getByRole('application', { name: 'Cluster' })).toBeVisible();
  const scaleOf = () =>
    address.evaluate((element: HTMLElement) => element.getBoundingClientRect().width / element.offsetWidth);
  await expect.poll(scaleOf).toBeCloseTo(1, 1);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect.poll(scaleOf).toBeGreaterThan(1.4);
});

test('the views of etcd and the scheduler fit in Present and name their subjects', async ({
  stage: page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await computeFirstPodLifecycle(page);
  await goToStoryStep(page, 'captions.story.end-pod');
  await page.keyboard.press('p');
  for (const [xray, xrayView, subjects] of [
    ['etcd-1', 'members', ['raft:quorum']],
    ['etcd-1', 'request', ['raft:layers']],
    ['etcd-1', 'details', ['leader', 'quorum', 'log:etcd-2']],
    ['kube-scheduler/cp-1', 'decision', ['winner', 'score:NodeResourcesFit', 'why-not']],
  ] as const) {
    await page.evaluate((change) => window.__orrery.set(change), {
      xray,
      xrayView,
      xrayAbout: 'pods/default/web',
    });
    for (const subject of subjects)
      await expect(page.locator(`[data-subject~="${subject}"]`).first()).toBeInViewport({ ratio: 0.999 });
  }
});
