/** The first Pod in the user's own cluster, with nothing chosen or saved. */
import { expect, test } from 'vitest';
import { TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { podOf } from './support/pods.ts';
import { openInSlowMotion } from './support/slow-motion.ts';
import { actionCount, advanceBy, goToInstant } from './support/time.ts';

const LAPTOP = { width: 1366, height: 768 };

const captionOf = (page: TestPage) => page.getByRole('region', { name: 'What happens and why' });
const nextOf = (page: TestPage) => captionOf(page).getByRole('button', { name: 'Next', exact: true });

test('Next alone leads to Running', async () => {
  const page = await openInSlowMotion(1, LAPTOP);
  const [caption, next] = [captionOf(page), nextOf(page)];
  await expect(page.getByRole('complementary', { name: 'Evidence' })).toHaveCount(0);

  await page.finish(page.session.runFirstPod());
  await expect(next).toBeVisible();
  for (let presses = 1; next.current() !== undefined; presses += 1) {
    expect(presses).toBeLessThanOrEqual(14);
    const before = await caption.getAttribute('data-caption');
    await next.click();
    await page.eventually(() => caption.getAttribute('data-caption')).not.toBe(before);
    // A press during a motion would only finish it.
    await page.input(() => page.session.playhead.finishMotion());
  }
  await expect(caption).toContainText('Pod web is Running.');
  expect(podOf(page, 'web')?.status?.phase).toBe('Running');
});

test('in Present, the last chapter skips to the end', async () => {
  const page = await openInSlowMotion(1, LAPTOP);
  const running = page.getByRole('list', { name: 'Chapters' }).getByRole('button', { name: /^Running/ });
  await page.keyboard.press('p');
  await page.finish(page.session.runFirstPod());
  await running.click();
  await expect(captionOf(page)).toContainText('Pod web is Running.');
});

test('a command that comes before the cluster has booted still runs', async () => {
  const browser = new TestBrowser(LAPTOP);
  browser.engineGate.hold();
  const page = await browser.open();
  expect(page.session.state.engine).toBe('starting');
  const command = page.session.runFirstPod();
  browser.engineGate.release();
  await page.finish(command);
  await page.eventually(() => actionCount(page)).toBe(1);
  await advanceBy(page, 1_000_000);
  await goToInstant(page, page.session.trace.objectHistory('pods/default/web')[0]?.atUs ?? 0);
  expect(podOf(page, 'web')?.status?.phase).toBe('Pending');
  expect(podOf(page, 'web')?.spec?.nodeName).toBeUndefined();
});
