import { computeFirstPodLifecycle, goToStoryStep } from '../../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

test("the kubelet's X-ray follows a Pod and grows on a projector", async ({ stage: page }) => {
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
  await expect(page.getByRole('region', { name: 'Timeline' })).toContainText(ip);
  await page.getByRole('radio', { name: 'Network' }).click();
  const address = page.locator('[data-subject="pod-ip"]');
  await expect(address).toContainText(ip);

  await page.setViewportSize({ width: 1280, height: 720 });
  await page.keyboard.press('p');
  await expect(page.getByRole('navigation', { name: 'Cluster components' })).toBeHidden();
  const heightOf = async () => (await address.boundingBox())?.height ?? 0;
  const small = await heightOf();
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect.poll(heightOf).toBeGreaterThan(1.4 * small);
});
