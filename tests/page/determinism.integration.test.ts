/** The engine's hashes show that branches, undo and saved sessions give exactly the same run. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NODE_FLAGS } from '../../scripts/check/node-flags.ts';
import { testSize } from '../../src/base/testing/test-size.ts';
import { runScenarioFile } from '../../src/host/node/run-scenario.ts';
import { TestBrowser } from './driver/test-browser.ts';
import { resetCluster } from './support/controls.ts';
import { podOf, podRow, podsTable, showPods } from './support/pods.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal } from './support/terminal.ts';
import {
  advanceBy,
  computeFirstPodLifecycle,
  goToInstant,
  hashesAt,
  nowUs,
  runAndAdvance,
} from './support/time.ts';

const ROOT = join(import.meta.dirname, '../..');
const BOOTED_US = 12_000_000;
const LONG_SESSION_IN_US = testSize('LONG_SESSION_SECONDS', 60, 356) * 1_000_000;

/** Stores a session in the format of the database's first version. */
function storeSession(browser: TestBrowser, record: object, playheadUs: number): Promise<unknown> {
  const request = browser.indexedDB.open('kube-orrery', 1);
  request.addEventListener('upgradeneeded', () =>
    request.result
      .createObjectStore('session')
      .put({ record, playheadUs, playedToUs: playheadUs }, 'current'),
  );
  return new Promise((resolve) => request.addEventListener('success', () => resolve(request.result.close())));
}

test('a scenario has the same hash on the command line and in the page, and another with another seed', async () => {
  const scenario = join(ROOT, 'src/engine/world/scenarios/first-pod.yaml');
  const args = [...NODE_FLAGS, join(ROOT, 'src/host/node/sim.ts'), scenario, '--seed', '42'];
  const output = execFileSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 1e8 });
  const hash = /^hash ([0-9a-f]{16})\n$/m.exec(output)?.[1];
  const other = runScenarioFile(scenario, { seed: '7', until: undefined });
  expect(other.timeline.simulator.trace.hashText()).not.toBe(hash);

  const entry = (atUs: number, line: string) => ({ atUs, action: { kind: 'kubectl', session: 't1', line } });
  const journal = [
    entry(4_000_000, 'kubectl run web --image=nginx:1.27'),
    entry(12_000_000, 'kubectl get pods -o wide'),
  ];
  const browser = new TestBrowser();
  await storeSession(browser, { version: 1, seed: 42, preset: 'standard', journal }, 20_000_000);
  const page = await browser.open();
  expect((await hashesAt(page, 20_000_000)).traceHash).toBe(hash);
});

test('an action in the past opens a branch, and leaves the first branch unchanged', async () => {
  const page = await openPaused();
  await showPods(page);
  await computeFirstPodLifecycle(page);
  const actedUs = nowUs(page);
  const endUs = actedUs + 10_000_000;
  await goToInstant(page, endUs);
  const first = await hashesAt(page, endUs);
  await goToInstant(page, actedUs + 6_000_000);
  await runInTerminal(page, 'kubectl delete pod web --now');
  await expect(
    page.getByRole('status').filter({ hasText: 'The previous branch is in the branch menu' }),
  ).toBeVisible();
  const branch = page.getByRole('button', { name: /^Branch: / });
  await expect(branch).toContainText('2 of 2');
  await advanceBy(page, 10_000_000);
  expect(podOf(page, 'web')).toBeUndefined();
  const second = await hashesAt(page, endUs);
  expect(second).not.toEqual(first);

  await branch.click();
  await page.getByRole('menuitem', { name: /^main/ }).click();
  await expect(branch).toContainText('1 of 2');
  await goToInstant(page, endUs);
  expect(await hashesAt(page, endUs)).toEqual(first);
  await expect(podRow(page, 'web')).toContainText('Running');
  await branch.click();
  await page.getByRole('menuitem', { name: /^branch-2/ }).click();
  await expect(branch).toContainText('2 of 2');
  expect(await hashesAt(page, endUs)).toEqual(second);
});

test('Undo removes an action, Redo repeats it, and Reset restores the booted cluster', async () => {
  const page = await openPaused();
  await showPods(page);
  const booted = await hashesAt(page, BOOTED_US);
  await computeFirstPodLifecycle(page);
  const actedUs = nowUs(page);
  await advanceBy(page, 8_000_000);
  const endUs = nowUs(page);
  const done = await hashesAt(page, endUs);
  await expect(podRow(page, 'web')).toContainText('Running');

  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(podsTable(page)).toContainText('No Pods yet');
  await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled();
  expect(nowUs(page)).toBeLessThanOrEqual(actedUs);
  await goToInstant(page, endUs);
  expect(await hashesAt(page, endUs)).not.toEqual(done);
  await page.getByRole('button', { name: 'Redo' }).click();
  await expect(page.getByRole('button', { name: 'Redo' })).toBeDisabled();
  await goToInstant(page, endUs);
  await expect(podRow(page, 'web')).toContainText('Running');
  expect(await hashesAt(page, endUs)).toEqual(done);

  await resetCluster(page);
  await expect(podsTable(page)).toContainText('No Pods yet');
  expect(await hashesAt(page, BOOTED_US)).toEqual(booted);
});

test('after a long session, Reset runs on from 12 s, and Undo returns to the old instant', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=3', 0);
  await goToInstant(page, LONG_SESSION_IN_US);
  await resetCluster(page);
  await page.eventually(() => page.session.state.openedAtUs).toBe(BOOTED_US);
  await page.wait(1_000);
  expect(nowUs(page)).toBeGreaterThan(BOOTED_US);
  expect(nowUs(page)).toBeLessThan(BOOTED_US + 5_000_000);
  page.session.playhead.pause();
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.eventually(() => nowUs(page)).toBe(LONG_SESSION_IN_US);
});
