/** The first Pod in the user's own cluster, with nothing chosen or saved. */
import { expect, test } from 'vitest';
import { TestBrowser } from './driver/test-browser.ts';
import { podOf } from './support/pods.ts';
import { openPaused } from './support/paused.ts';
import { captionOf, nextOf } from './support/regions.ts';
import { actionCount, advanceBy, goToInstant } from './support/time.ts';

const LAPTOP = { width: 1366, height: 768 };

test('Next alone leads to Running', async () => {
  const page = await openPaused(LAPTOP);
  const [caption, next] = [captionOf(page), nextOf(page)];
  await expect(page.getByRole('complementary', { name: 'Evidence' })).toHaveCount(0);

  await page.finish(page.session.runFirstPod());
  await expect(next).toContainText('run web');
  for (let presses = 1; (await next.getAttribute('data-next')) !== 'live'; presses += 1) {
    expect(presses).toBeLessThanOrEqual(14);
    const before = caption.current()?.getAttribute('data-caption');
    await next.click();
    await page.eventually(() => caption.current()?.getAttribute('data-caption')).not.toBe(before);
    // A press during a motion would only finish it.
    await page.input(() => page.session.playhead.finishMotion());
  }
  await expect(caption).toContainText('running');
  expect(podOf(page, 'web')?.status?.phase).toBe('Running');
});

test('in Present, the clicker runs the first Pod, and the last mark skips to its Outcome', async () => {
  const page = await openPaused(LAPTOP);
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: 'Run an nginx Pod' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await page.getByRole('list', { name: 'Chapters and steps' }).getByRole('button').last().click();
  expect(podOf(page, 'web')?.status?.phase).toBe('Running');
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
