import { expect, test } from 'vitest';
import type { TestPage } from './driver/test-page.ts';
import { openWithFirstPod } from './support/first-pod.ts';
import { podRow, podsTable, showPods } from './support/pods.ts';
import { buttonOf, captionOf, nextOf } from './support/regions.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { advanceBy, expectOneInstant, goToInstant, hashesAt, nowUs } from './support/time.ts';

async function openEmptyCluster(): Promise<TestPage> {
  const page = await openPaused();
  await showPods(page);
  return page;
}

test('one click leads from an empty cluster to a running Pod', async () => {
  const page = await openEmptyCluster();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.getByRole('button', { name: 'Run an nginx Pod' }).click();
  await expect(nextOf(page)).toContainText('run web');
  await expect(podRow(page, 'web')).toContainText('Running');
  await buttonOf(page, 'Pause').click();
  await expect(terminalOf(page)).toContainText('pod/web created');
  await expect(podRow(page, 'web').getByRole('cell')).toHaveText(['web', '1/1', 'Running', '0', /^\d+s$/]);
  await expect(page.getByRole('button', { name: 'Pod web, Running' })).toBeVisible();
  await expectOneInstant(page);

  const latestUs = nowUs(page);
  await page.getByRole('slider', { name: 'Timeline' }).press('Home');
  expect(nowUs(page)).toBe(0);
  await page.getByRole('slider', { name: 'Timeline' }).press('End');
  expect(nowUs(page)).toBeGreaterThanOrEqual(latestUs);
});

test('the keyboard starts, pauses, speeds up and rewinds the first Pod', async () => {
  const page = await openEmptyCluster();
  await page.getByRole('button', { name: 'Run an nginx Pod' }).press('Enter');
  await expect(nextOf(page)).toContainText('run web');
  await page.locator('#map').focus();
  await page.keyboard.press('Space');
  await expect(buttonOf(page, 'Play')).toBeVisible();
  const pausedUs = nowUs(page);
  expect(pausedUs).toBeGreaterThan(12_000_000);
  await page.keyboard.press('Space');
  await page.eventually(() => nowUs(page)).toBeGreaterThan(pausedUs);
  await page.keyboard.type(']'.repeat(8));
  await expect(podRow(page, 'web')).toContainText('Running');
  await page.keyboard.press('Space');
  await expect(buttonOf(page, 'Play')).toBeVisible();
  await expect(terminalOf(page)).toContainText('pod/web created');

  const end = await hashesAt(page, nowUs(page));
  for (let i = 0; i < 6; i += 1) await page.keyboard.press('PageUp');
  expect(nowUs(page)).toBeLessThan(end.atUs);
  await expect(captionOf(page)).toBeVisible();
  await page.keyboard.press('Home');
  expect(nowUs(page)).toBe(0);
  await page.keyboard.press('End');
  expect(nowUs(page)).toBeGreaterThanOrEqual(end.atUs);
  expect(await hashesAt(page, end.atUs)).toEqual(end);
});

test('the Pods table matches the output of kubectl get pods', async () => {
  const page = await openWithFirstPod();
  await showPods(page);
  // In the middle of a second, so that the Pod's age does not change while the command runs.
  await goToInstant(page, Math.floor(nowUs(page) / 1_000_000) * 1_000_000 + 8_300_000);
  const table = podsTable(page);
  for (const flags of ['', ' -o wide']) {
    const output = await runInTerminal(page, `kubectl get pods${flags}`);
    if (flags !== '') await table.getByRole('button', { name: '-o wide' }).click();
    await expect(table).toHaveAttribute('data-kubectl', `kubectl get pods${flags}`);
    await expectOneInstant(page);
    expect((await table.getAttribute('data-text'))?.trimEnd()).toBe(output.trimEnd());
    expect(output).toMatch(/^NAME +READY +STATUS +RESTARTS +AGE.*\nweb +1\/1 +Running +0 +\d+s/);
  }
});

test('an exported trace opens again as a branch with the same state', async () => {
  const page = await openWithFirstPod();
  const { session } = page;
  await advanceBy(page, 3_000_000);
  const end = await hashesAt(page, nowUs(page));
  // The export covers everything that was played, wherever the playhead is.
  await advanceBy(page, -1_000_000);
  session.set({ overlay: 'take-home' });
  await page.getByRole('button', { name: 'Video, transcript, trace…' }).click();
  await page.getByRole('button', { name: 'Trace, JSON' }).click();
  await page.eventually(() => page.downloads).toHaveLength(1);
  const trace = (await page.downloads[0]?.text()) ?? '';

  const { traceEvents } = JSON.parse(trace) as { readonly traceEvents: unknown };
  await page.drop(new File([JSON.stringify(traceEvents)], 'trace.json'));
  await expect(page.getByRole('alert')).toContainText('it comes from another program');
  await page.drop(new File([trace], 'trace.json'));
  await page.eventually(() => session.state.branches).toHaveLength(2);
  await page.eventually(() => nowUs(page)).toBe(end.atUs);
  expect(await hashesAt(page, end.atUs)).toEqual(end);
  expect(session.state.banners.map(({ text }) => text.code)).not.toContain('share.differs');
});
