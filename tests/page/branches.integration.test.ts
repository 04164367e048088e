import { expect, test } from 'vitest';
import type { Locator } from './driver/locator.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { openWithFirstPod, phaseOfWeb } from './support/first-pod.ts';
import { reloadPaused } from './support/paused.ts';
import { runInTerminal } from './support/terminal.ts';
import {
  advanceBy,
  expectOneInstant,
  goToInstant,
  hashesAt,
  nowUs,
  performAndAdvance,
} from './support/time.ts';

const STOP_SCHEDULER = { kind: 'fault', fault: { kind: 'stop', part: 'kube-scheduler/cp-1' } } as const;

const branchButton = (page: TestPage) => page.getByRole('button', { name: /^Branch: / });
const comparisonOf = (page: TestPage) => page.getByRole('region', { name: 'Compare two branches' });
const branchScene = (page: TestPage, letter: 'A' | 'B'): Locator =>
  page.getByRole('group', { name: `Scene of branch ${letter}` });

async function chooseInBranchMenu(page: TestPage, name: string | RegExp): Promise<void> {
  await branchButton(page).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Deletes the Pod in the past, which starts a second branch. Returns how far the first one was played. */
async function deletePodOnSecondBranch(page: TestPage): Promise<number> {
  const actedUs = nowUs(page);
  await goToInstant(page, actedUs + 10_000_000);
  await goToInstant(page, actedUs + 6_000_000);
  await runInTerminal(page, 'kubectl delete pod web --now');
  await expect(branchButton(page)).toContainText('2 of 2');
  return actedUs + 10_000_000;
}

/** Corrupts the last saved step, as a bad disk would. */
async function corruptLastStep({ profile }: TestPage): Promise<void> {
  const request = profile.indexedDB.open('kube-orrery');
  await new Promise((resolve) => request.addEventListener('success', resolve));
  const transaction = request.result.transaction('steps', 'readwrite');
  const last = transaction.objectStore('steps').openCursor(null, 'prev');
  last.addEventListener('success', () => last.result?.update({ ...last.result.value, check: 'torn' }));
  await new Promise((resolve) => transaction.addEventListener('complete', resolve));
  request.result.close();
}

test('a reload restores the branches, their names and the playhead, even if the last step is corrupt', async () => {
  const page = await openWithFirstPod();
  const endUs = await deletePodOnSecondBranch(page);
  await chooseInBranchMenu(page, 'Rename this branch …');
  const sheet = page.getByRole('dialog', { name: 'Rename branch-2' });
  await sheet.getByRole('textbox', { name: 'New name' }).fill('without web');
  await sheet.getByRole('button', { name: 'Rename' }).click();
  await expect(branchButton(page)).toContainText('without web');
  await advanceBy(page, 1_234_567);
  const placeUs = nowUs(page);
  const hashes = async () => [await hashesAt(page, placeUs), await hashesAt(page, endUs)];
  const before = await hashes();

  await page.finish(page.session.saveNow());
  await reloadPaused(page);
  await expect(branchButton(page)).toContainText('without web 2 of 2');
  expect(nowUs(page)).toBe(placeUs);
  expect(await hashes()).toEqual(before);

  await chooseInBranchMenu(page, /^main/);
  await expect(branchButton(page)).toContainText('1 of 2');
  expect(nowUs(page)).toBe(placeUs);
  await page.eventually(() => phaseOfWeb(page)).toBe('Running');
  // An action before this instant must start a third branch.
  expect(page.session.playhead.playedToUs).toBe(endUs);

  await page.close();
  await corruptLastStep(page);
  await page.goto('/');
  await expect(page.getByRole('status').filter({ hasText: 'Restored 3 of its 4 steps' })).toBeVisible();
  await expect(branchButton(page)).toContainText('without web 2 of 2');
});

test('a comparison shows two branches at the same instant, and lists their differences', async () => {
  const page = await openWithFirstPod();
  await deletePodOnSecondBranch(page);
  await chooseInBranchMenu(page, 'Compare with main');
  const comparison = comparisonOf(page);
  const sideA = comparison.getByRole('region', { name: 'A · main' });
  await expect(sideA).toBeVisible();
  await advanceBy(page, 3_000_000);
  await expect(comparison.getByRole('status')).toHaveText(/^1 difference.*Differences: node-/);
  await expect(branchScene(page, 'A').getByRole('button', { name: 'Pod web, Running' })).toBeVisible();
  await expect(branchScene(page, 'B').getByRole('button', { name: /^node-1/ })).toBeVisible();
  await expect(branchScene(page, 'B').getByRole('button', { name: /^Pod web/ })).toHaveCount(0);
  const pods = comparison.getByRole('table', { name: 'Pods of A and B' });
  await expect(pods.getByRole('row', { name: /^web 1\/1 Running .* absent$/ })).toBeVisible();
  await expectOneInstant(page);

  await goToInstant(page, 13_000_000);
  await expect(comparison.getByText('Same Pods')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expectOneInstant(page);

  await page.keyboard.press('Escape');
  await expect(comparison).toHaveCount(0);
  await expect(branchButton(page)).toContainText('2 of 2');
  await chooseInBranchMenu(page, 'Compare with main');
  await sideA.getByRole('button', { name: 'Open this branch' }).click();
  await expect(comparison).toHaveCount(0);
  await expect(branchButton(page)).toContainText('1 of 2');
});

test('a comparison describes the impact of a fault on one branch', async () => {
  const page = await openWithFirstPod();
  await advanceBy(page, 9_000_000);
  await advanceBy(page, -1_000_000);
  await performAndAdvance(page, STOP_SCHEDULER, 500_000);
  await expect(branchButton(page)).toContainText('2 of 2');
  page.session.compare('main');
  const comparison = comparisonOf(page);
  await expect(comparison.getByRole('region', { name: 'B · branch-2' })).toContainText(
    'kube-scheduler stopped',
  );
  const impact = comparison.getByRole('region', { name: 'Fault impact in B' });
  await expect(impact).toContainText('New objects are stored');
  await expect(impact).toContainText('New Pods are not scheduled');
  await expect(comparison.getByRole('status')).toContainText('kube-scheduler');
});

test('a comparison in the Playground draws both scenes, and highlights what differs', async () => {
  const page = await openPage('/?mode=playground');
  await advanceBy(page, 5_000_000);
  await advanceBy(page, -3_000_000);
  await performAndAdvance(page, STOP_SCHEDULER, 1_000_000);
  page.session.compare('main');
  const a = branchScene(page, 'A').locator('[data-form^="scene"]');
  const b = branchScene(page, 'B').locator('[data-form^="scene"]');
  await expect(b.getByRole('button', { name: /^kube-scheduler, stopped/ })).toHaveAttribute('data-lit');
  await expect(a.getByRole('button', { name: /^kube-scheduler/ })).not.toContainText('stopped');
  await expect(a.locator('[data-lit]')).toHaveCount(0);
});

async function deleteBranch(page: TestPage, answer = 'Delete this branch'): Promise<void> {
  await chooseInBranchMenu(page, 'Delete this branch');
  await page.getByRole('dialog').getByRole('button', { name: answer }).click();
}

test('a branch is deleted only after a question, and the banner does not say that it is in the menu', async () => {
  const page = await openWithFirstPod();
  await deletePodOnSecondBranch(page);
  await deleteBranch(page, 'Cancel');
  expect(page.session.state.branches).toHaveLength(2);
  await deleteBranch(page);
  const banner = page.getByRole('status').filter({ hasText: 'Switched to branch main.' });
  await expect(banner).toBeVisible();
  await expect(banner).not.toContainText('branch menu');
});

test('a branch whose parent was deleted is not called the original in a comparison', async () => {
  const page = await openWithFirstPod();
  await deletePodOnSecondBranch(page);
  await page.finish(page.session.fork('third'));
  await page.finish(page.session.fork('fourth'));
  await chooseInBranchMenu(page, /^third/);
  await deleteBranch(page);
  await chooseInBranchMenu(page, /^fourth/);
  await chooseInBranchMenu(page, 'Compare with main');
  await expect(comparisonOf(page).getByRole('region', { name: 'B · fourth' })).toContainText('forked from');
});
