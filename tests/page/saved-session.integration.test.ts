import { expect, test } from 'vitest';
import { TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { podRow, showPods } from './support/pods.ts';
import { openPaused, reloadPaused } from './support/paused.ts';
import { advanceBy, computeFirstPodLifecycle, goToInstant, hashesAt, nowUs } from './support/time.ts';

const FIRST = 'kubectl run first --image=nginx:1.27';
const SECOND = 'kubectl run second --image=nginx:1.27';

const banner = (page: TestPage, text: string) => page.getByRole('status').filter({ hasText: text });

async function runAndPause(page: TestPage, line: string): Promise<void> {
  await page.finish(page.session.kubectl(line));
  await page.input(() => page.session.playhead.pause());
}

const linesByBranch = (page: TestPage) =>
  page.session.state.branches.map(({ journal }) =>
    journal.map(({ action }) => (action.kind === 'kubectl' ? action.line : action.kind)),
  );

test('a reload restores the session at the same instant', async () => {
  const page = await openPaused();
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 3_333_333);
  const before = await hashesAt(page, nowUs(page));
  await page.finish(page.session.saveNow());
  await reloadPaused(page);
  expect(nowUs(page)).toBe(before.atUs);
  expect(await hashesAt(page, before.atUs)).toEqual(before);
  await showPods(page);
  await expect(podRow(page, 'web')).toContainText('ContainerCreating');
  await expect(page.getByRole('button', { name: 'Undo' })).toBeEnabled();
});

test('while storage is slow the page says so, and then restores the session', async () => {
  const page = await openPaused();
  await runAndPause(page, FIRST);
  await goToInstant(page, 14_000_000);
  page.profile.storageGate.hold();
  await page.reload();
  await expect(banner(page, 'Loading your previous session')).toBeVisible();
  await page.wait(5_000);
  expect(linesByBranch(page)).toEqual([[]]);

  page.profile.storageGate.release();
  await page.eventually(() => linesByBranch(page)).toEqual([[FIRST]]);
  await page.eventually(() => page.session.state.openedAtUs).toBe(14_000_000);
  await expect(banner(page, 'Loading your previous session')).toHaveCount(0);
  await showPods(page);
  await expect(podRow(page, 'first')).toBeVisible();
});

test.each([1, 10])(
  'work done while storage takes %i s becomes a branch of the saved session',
  async (seconds) => {
    const page = await openPaused();
    await runAndPause(page, FIRST);
    page.profile.storageGate.hold();
    await page.reload();
    await runAndPause(page, SECOND);
    const pausedUs = nowUs(page);
    await page.wait(seconds * 1_000);

    page.profile.storageGate.release();
    await expect(banner(page, 'Your previous session was restored')).toBeVisible();
    await page.eventually(() => linesByBranch(page)).toEqual([[FIRST], [SECOND]]);
    await page.eventually(() => nowUs(page)).toBe(pausedUs);
    const branch = page.getByRole('button', { name: /^Branch: / });
    await expect(branch).toContainText('2 of 2');
    await branch.click();
    await page.getByRole('menuitem', { name: /^main/ }).click();
    await expect(branch).toContainText('1 of 2');
  },
);

test('a second tab says where the session is, and takes it over when the first closes', async () => {
  const browser = new TestBrowser();
  const first = await browser.open();
  await runAndPause(first, FIRST);
  const second = await browser.open();
  await expect(banner(second, 'open in another tab')).toBeVisible();
  await runAndPause(second, SECOND);
  await first.close();
  await second.eventually(() => linesByBranch(second)).toEqual([[FIRST], [SECOND]]);
});

test('a page in the back/forward cache hands the session over, and gets it back', async () => {
  const browser = new TestBrowser();
  const page = await browser.open();
  const { window } = page;
  const transition = (type: string) =>
    page.input(() => window.dispatchEvent(new window.PageTransitionEvent(type, { persisted: true })));
  await runAndPause(page, FIRST);
  await transition('pagehide');

  const next = await browser.open();
  await next.eventually(() => linesByBranch(next)).toEqual([[FIRST]]);
  await runAndPause(next, SECOND);
  await next.close();
  await transition('pageshow');
  await page.eventually(() => linesByBranch(page)).toEqual([[FIRST, SECOND]]);
});
