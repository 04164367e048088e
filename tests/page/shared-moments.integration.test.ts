import { expect, test } from 'vitest';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { shareLink } from './support/controls.ts';
import { expectPlace } from './support/places.ts';
import { openPaused } from './support/paused.ts';
import {
  actionCount,
  advanceBy,
  computeFirstPodLifecycle,
  goToInstant,
  hashesAt,
  nowUs,
  performAndAdvance,
} from './support/time.ts';

async function runCommand(page: TestPage, line: string): Promise<void> {
  await page.finish(page.session.kubectl(line));
}

test('a shared moment opens in the same state in another browser, without changing its preferences', async () => {
  const view = { locale: 'zh-CN' } as const;
  const page = await openPaused();
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 2_345_678);
  await performAndAdvance(page, { kind: 'fault', fault: { kind: 'crash', part: 'etcd-2' } }, 1_234_567);
  page.session.set(view);
  const link = await shareLink(page);
  await expect(page.getByRole('dialog')).toContainText('共 2 步操作');
  const shared = await hashesAt(page, nowUs(page));

  const browser = new TestBrowser();
  const other = await browser.open(link);
  await other.eventually(() => nowUs(other)).toBe(shared.atUs);
  expect(other.session.state).toMatchObject(view);
  expect(await hashesAt(other, shared.atUs)).toEqual(shared);

  // The link leaves the address, so that a reload restores the work done since.
  expect(new URL(other.url()).hash).toBe('');
  await runCommand(other, 'kubectl delete pod web --now');
  await other.reload();
  await other.eventually(() => actionCount(other)).toBe(3);
  expect(other.session.state).toMatchObject(view);

  const later = await browser.open();
  expect(later.session.state).toMatchObject({ locale: 'en' });
});

test('the user’s own choice replaces a preference from a link, also after a reload', async () => {
  const sender = await openPaused();
  sender.session.set({ locale: 'zh-CN' });
  const page = await openPage(await shareLink(sender));
  await page.eventually(() => page.session.state.locale).toBe('zh-CN');
  await page.input(() => page.session.set({ locale: 'en' }));
  await page.reload();
  await expectPlace(page, 'playground');
  expect(page.session.state.locale).toBe('en');
});

test('a link pasted into an open tab opens, and one click returns to the user’s session', async () => {
  const page = await openPaused();
  await computeFirstPodLifecycle(page);
  const sharedUs = nowUs(page);
  const link = await shareLink(page);
  await page.keyboard.press('Escape');
  await runCommand(page, 'kubectl run own --image=nginx:1.27');
  expect(actionCount(page)).toBe(2);

  await page.input(() => (page.window.location.hash = new URL(link).hash));
  await page.eventually(() => [actionCount(page), nowUs(page)]).toEqual([1, sharedUs]);
  expect(new URL(page.url()).hash).toBe('');
  await page.getByRole('status').getByRole('button', { name: 'Return to that session' }).click();
  await page.eventually(() => actionCount(page)).toBe(2);
});

test('a truncated link is reported with its readable part, and the session is unchanged', async () => {
  const page = await openPaused();
  await computeFirstPodLifecycle(page);
  await goToInstant(page, 15_000_000);
  const link = await shareLink(page);
  await page.keyboard.press('Escape');
  await page.input(() => (page.window.location.hash = new URL(link).hash.slice(0, -12)));
  const dialog = page.getByRole('dialog', { name: 'Cannot open this link or file' });
  await expect(dialog.getByRole('alert')).toContainText('The link is incomplete.');
  await expect(dialog.getByRole('textbox', { name: 'Readable content' })).toHaveValue(/kubectl run web/);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  expect(actionCount(page)).toBe(1);
  await shareLink(page);
});
