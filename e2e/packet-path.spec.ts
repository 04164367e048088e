/** End-to-end test of a packet's path in the user's own cluster. */
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { chooseInPaceMenu } from './support/controls.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test('Next follows a request from a Pod through DNS, DNAT and back, and the nodes close afterwards', async ({
  page,
}) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await chooseInPaceMenu(page, 'Step');
  for (const line of [
    'create deployment web --image=nginx:1.27 --replicas=2',
    'expose deployment web --port=80',
    'run client --image=busybox:1.36 -- sleep 1d',
    'exec client -- wget -qO- web',
  ])
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: `kubectl ${line}` }, 8_000_000);
  const clusterIp = await page.evaluate(() => {
    const { playhead, storySteps, trace } = window.__orrery;
    const service = JSON.stringify(trace.objectAt('services/default/web', playhead.us));
    playhead.seek(storySteps.find(({ subjects }) => subjects?.[0] === 'packet:dns')?.standUs ?? 0);
    return /"clusterIP":"([\d.]+)"/.exec(service)?.[1] ?? 'no ClusterIP';
  });
  const subject = (part: string) => page.locator(`[data-subject~="packet:${part}"]`);
  const packet = page.locator('[data-subject="packet"]');
  const next = async () => {
    await page.keyboard.press('PageDown');
    await page.waitForFunction(() => !window.__orrery.playhead.isInMotion);
  };
  await expect(packet).toContainText(clusterIp);
  await next();
  await expect(packet).toHaveText(`to${clusterIp}:80`);
  await next();
  await expect(packet).toHaveText(/^to10\.244\.\d+\.\d+:80$/);
  await expect(subject('conntrack')).toContainText(clusterIp);
  await expectAccessible(page, 'a packet in the kernel');
  await next();
  await expect(subject('route')).toBeVisible();
  await next();
  await expect(packet).toHaveText(`200 from${clusterIp}:80`);
  await next();
  await expect(page.getByRole('region', { name: "A packet's path" })).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Pod client, Running' })).toBeAttached();
});
