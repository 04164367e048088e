import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { podRow, showPods } from './support/pods.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { actionCount, advanceBy, computeFirstPodLifecycle, hashesAt, nowUs } from './support/time.ts';

const banner = (page: TestPage, text: string) => page.getByRole('status').filter({ hasText: text });

const crashEngine = (page: TestPage): void =>
  page.workers.at(-1)?.send({ kind: 'broken', message: 'planted failure', stack: '' });

test('an engine that crashes or hangs is reported, and replaced at the same instant', async () => {
  const page = await openPaused();
  await showPods(page);
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 8_000_000);
  const expectRecovery = async (message: string, fail: () => unknown) => {
    const before = await hashesAt(page, nowUs(page));
    await fail();
    await expect(banner(page, message)).toBeVisible();
    await expect(podRow(page, 'web')).toContainText('Running');
    expect(nowUs(page)).toBe(before.atUs);
    expect(await hashesAt(page, before.atUs)).toEqual(before);
    await advanceBy(page, 1_000_000);
  };

  await expectRecovery('The simulator crashed and was restarted.', () => crashEngine(page));
  await expectRecovery('stopped responding and was restarted', async () => {
    for (const worker of page.workers) worker.isHung = true;
    page.session.ask({ kind: 'record' }, () => true);
    await expect(banner(page, 'The simulator is busy.')).toBeVisible();
  });
  await expect(banner(page, 'The simulator is busy.')).toHaveCount(0);
  expect(page.workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, false]);
});

test('an action that breaks the engine is named, and can be undone without a reload', async () => {
  const page = await openPage();
  page.profile.engineBreaksOn = (command) => {
    const isPoisoned = JSON.stringify(command).includes('run poison');
    if (isPoisoned) page.workers.at(-1)?.send({ kind: 'step-begun', count: 2 });
    return isPoisoned;
  };
  const run = (line: string) => page.input(() => void page.session.kubectl(line));
  await run('kubectl run web --image=nginx:1.27');
  await run('kubectl run poison --image=nginx:1.27');
  await expect(banner(page, 'keeps crashing')).toContainText('kubectl run poison');
  await page.getByRole('button', { name: 'Undo it and continue' }).click();
  await expect(banner(page, 'This action was undone')).toBeVisible();
  await run('kubectl run db --image=nginx:1.27');
  await page.eventually(() => actionCount(page)).toBe(2);
});

test('commands typed during a recovery wait, and then run in the restored cluster', async () => {
  const page = await openPage('/?mode=playground');
  await runInTerminal(page, 'kubectl create deployment shop --image=nginx:1.27');
  page.profile.engineGate.hold();
  crashEngine(page);
  await expect(banner(page, 'crashed and is restarting')).toBeVisible();
  await expect(page.locator('#map')).toContainText('Restoring the cluster');
  await typeLine(page, 'kubectl scale deployment shop --replicas=2');
  await typeLine(page, 'kubectl get deployment shop -o jsonpath=replicas={.spec.replicas}:');
  await expect(page.getByRole('list', { name: /^These 2 actions run when/ })).toContainText('kubectl scale');

  page.profile.engineGate.release();
  await expect(terminalOf(page)).toContainText('replicas=2:');
  await expect(banner(page, 'Your work has been restored.')).toBeVisible();
  await expect(page.locator('#map')).not.toContainText('Restoring the cluster');
  expect(actionCount(page)).toBe(3);
});

test('a command that the engine refuses is reported, and the engine keeps running', async () => {
  const page = await openPage();
  page.session.switchBranch('nowhere');
  const refusal = banner(page, 'there is no branch "nowhere"');
  await refusal.getByRole('button', { name: 'Close' }).click();
  await expect(refusal).toHaveCount(0);
  await advanceBy(page, 1_000_000);
  expect(page.workers).toHaveLength(1);
});
