import { expect, test } from 'vitest';
import { IS_FULL_RUN } from '../../src/base/testing/test-size.ts';
import type { TestPage } from './driver/test-page.ts';
import { chooseSpeed, resetCluster } from './support/controls.ts';
import { goToPost, openWithFirstPod, phaseOfWeb, selectPost } from './support/first-pod.ts';
import { podRow, showPods } from './support/pods.ts';
import { buttonOf, inspectorOf } from './support/regions.ts';
import { openPaused, reloadPaused } from './support/paused.ts';
import { terminalOf } from './support/terminal.ts';
import {
  advanceBy,
  expectOneInstant,
  goToInstant,
  goToStoryStep,
  type Hashes,
  hashesAt,
  nowUs,
  playLatest,
} from './support/time.ts';
import { untranslatedCodes } from './support/untranslated.ts';

const HASH_SAMPLES = IS_FULL_RUN ? 16 : 4;

/** Steps message by message as far as `untilUs`, and returns the instants on the way. */
function stepUntil({ session: { playhead } }: TestPage, direction: 1 | -1, untilUs: number): number[] {
  const instants: number[] = [];
  for (;;) {
    const before = playhead.us;
    playhead.step(direction, 'hop');
    if (playhead.us === before || (playhead.us - untilUs) * direction > 0) return instants;
    instants.push(playhead.us);
  }
}

async function hashesInOrder(page: TestPage, instants: readonly number[]): Promise<Hashes[]> {
  const hashes: Hashes[] = [];
  for (const us of instants) hashes.push(await hashesAt(page, us));
  return hashes;
}

test('stepping back to the start and forward again passes through the same states', async () => {
  const page = await openWithFirstPod();
  await showPods(page);
  // The boot has thousands of messages, so only the nightly run steps through all of it.
  const startUs = IS_FULL_RUN ? 0 : nowUs(page);
  const endUs = (page.session.trace.objectHistory('pods/default/web').at(-1)?.atUs ?? 0) + 1_000;
  await goToInstant(page, endUs);
  await expect(podRow(page, 'web')).toBeVisible();
  await expect(terminalOf(page)).toContainText('pod/web created');
  const back = [endUs, ...stepUntil(page, -1, startUs)];
  expect(back.length).toBeGreaterThan(100);
  await goToInstant(page, 5_000);
  expect(stepUntil(page, -1, 0).at(-1)).toBeLessThan(1_000);
  await page.keyboard.press('Home');
  expect(nowUs(page)).toBe(0);
  await expect(podRow(page, 'web')).toHaveCount(0);
  await expect(terminalOf(page)).not.toContainText('pod/web created');

  const samples = back.filter((_, i) => i % Math.floor(back.length / HASH_SAMPLES) === 0);
  const hashes = await hashesInOrder(page, samples);
  await goToInstant(page, startUs);
  expect([...stepUntil(page, 1, endUs), endUs]).toEqual([...new Set(back)].reverse());
  expect((await hashesInOrder(page, [...samples].reverse())).reverse()).toEqual(hashes);
  expect(new Set(hashes.map(({ stateHash }) => stateHash)).size).toBeGreaterThan((HASH_SAMPLES * 5) / 8);
});

test('keys go forward and back by message and by bookmark', async () => {
  const page = await openWithFirstPod();
  await goToPost(page);
  const start = await hashesAt(page, nowUs(page));
  const expectRoundTrip = async (use: (name: string) => Promise<void>, forward: string, back: string) => {
    await use(forward);
    expect(nowUs(page), forward).toBeGreaterThan(start.atUs);
    await use(back);
    expect(nowUs(page), back).toBe(start.atUs);
  };
  for (const press of [
    page.keyboard.press,
    (key: string) => page.getByRole('region', { name: 'Time' }).press(key),
  ]) {
    await expectRoundTrip(press, 'ArrowRight', 'ArrowLeft');
    await expect(inspectorOf(page)).toContainText('POST');
    await selectPost(page);
  }
  expect(await hashesAt(page, start.atUs)).toEqual(start);

  await page.keyboard.press('j');
  const bookmarkUs = nowUs(page);
  expect(bookmarkUs).toBeLessThan(start.atUs);
  await page.keyboard.press('l');
  expect(nowUs(page)).toBeGreaterThan(bookmarkUs);
});

test('Go to finds a time, a message number, a resourceVersion and a word', async () => {
  const page = await openWithFirstPod();
  const { trace } = page.session;
  const sheet = page.getByRole('dialog', { name: 'Go to a message' });
  const search = async (text: string) => {
    await page.keyboard.press('g');
    await sheet.getByRole('combobox').fill(text);
    await expect(sheet.getByRole('option').first()).toBeVisible();
  };
  const goTo = async (text: string) => {
    await search(text);
    await page.keyboard.press('Enter');
    await expect(sheet).toHaveCount(0);
  };
  await goTo('13.5s');
  expect(nowUs(page)).toBe(13_500_000);

  await search('3');
  await expect(sheet.getByRole('option').first()).toContainText('Message 3');
  await page.keyboard.press('Escape');
  await goTo('3');
  await expect(inspectorOf(page)).toContainText('GET');
  const actedUs = trace.notes.find(({ code }) => code === 'root.action')?.atUs ?? 0;
  const third = trace.hops.filter(({ atUs, background }) => atUs >= actedUs && !background)[2];
  expect(page.session.state.selection?.id).toBe(String(third?.id));

  const created = trace.events.find((event) => event.kind === 'object' && event.key === 'pods/default/web');
  const version = created?.kind === 'object' ? created.resourceVersion : 0;
  await search(String(version));
  await expect(sheet.getByRole('option', { name: `etcd revision ${version}` })).toBeVisible();
  expect(untranslatedCodes(page)).toEqual([]);
  await sheet.getByRole('option', { name: `resourceVersion ${version}` }).click();
  expect(phaseOfWeb(page)).toBe('Pending');

  await goTo('PullImage');
  await expect(inspectorOf(page)).toContainText('PullImage');
  await expectOneInstant(page);
});

test('2 opens Evidence on the step’s first arrow, 1 closes it, and 3 opens Trace at the same instant', async () => {
  const page = await openWithFirstPod();
  await playLatest(page);
  await goToStoryStep(page, 'bind');
  const us = nowUs(page);
  await page.keyboard.press('2');
  await expect(inspectorOf(page)).toContainText('kube-scheduler');
  await page.keyboard.press('1');
  await expect(inspectorOf(page)).toHaveCount(0);
  await page.keyboard.press('3');
  await expect(page.getByRole('tab', { name: 'Trace', selected: true })).toBeVisible();
  expect(nowUs(page)).toBe(us);
  await page.keyboard.press('2');
  await expect(inspectorOf(page)).toContainText('kube-apiserver');
});

test('a bookmark is named, reached with J and L, kept after a reload, and deleted', async () => {
  const page = await openWithFirstPod();
  await advanceBy(page, 4_321_000);
  const markedUs = nowUs(page);
  await page.keyboard.press('m');
  const sheet = page.getByRole('dialog', { name: /^Bookmark at / });
  await sheet.getByRole('textbox', { name: 'Bookmark name' }).fill('image pulled');
  await page.keyboard.press('Enter');
  await expect(sheet).toHaveCount(0);
  const bookmark = buttonOf(page, /^image pulled, marked at /);
  await expect(bookmark).toBeVisible();
  await page.keyboard.press('j');
  expect(nowUs(page)).toBeLessThan(markedUs);
  await page.keyboard.press('l');
  expect(nowUs(page)).toBe(markedUs);

  await page.finish(page.session.saveNow());
  await reloadPaused(page);
  await expect(bookmark).toBeVisible();
  await goToInstant(page, markedUs + 1_000);
  await bookmark.click();
  expect(nowUs(page)).toBe(markedUs);
  await page.keyboard.press('m');
  await sheet.getByRole('button', { name: 'Delete the bookmark' }).click();
  await expect(bookmark).toHaveCount(0);
});

test('a reset keeps the bookmarks of other branches, also after a reload', async () => {
  const page = await openWithFirstPod();
  await page.input(() => page.session.mark('image pulled'));
  const bookmark = buttonOf(page, /^image pulled, marked at /);
  await expect(bookmark).toBeVisible();
  await resetCluster(page);
  await page.eventually(() => page.session.state.branch).toBe('branch-2');
  await expect(bookmark).toHaveCount(0);

  await reloadPaused(page);
  await page.input(() => page.session.switchBranch('main'));
  await expect(bookmark).toBeVisible();
});

test('the speed changes during playback, which pauses exactly when a Pod becomes Running', async () => {
  const page = await openPaused();
  await page.input(() => page.session.set({ pauseWhen: ['pod-running'] }));
  await page.finish(page.session.runFirstPod());
  await expect(buttonOf(page, 'Pause')).toBeVisible();
  await chooseSpeed(page, '100×');
  await expect(buttonOf(page, 'Speed: 100×')).toBeVisible();
  await expect(page.getByRole('status').filter({ hasText: 'Paused: a Pod became Running.' })).toBeVisible();
  expect(page.session.state.playing).toBe(false);
  expect(phaseOfWeb(page)).toBe('Running');
  await advanceBy(page, -1);
  expect(phaseOfWeb(page)).toBe('Pending');
});
