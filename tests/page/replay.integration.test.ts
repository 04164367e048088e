import { expect, test } from 'vitest';
import { decisionCanvas } from '../../src/ui/session/testing/canvases.ts';
import { openPage, PLAYGROUND, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { shareLink } from './support/controls.ts';
import { buttonOf, captionOf, inspectorOf, nextOf } from './support/regions.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { goToStoryStep, performAndAdvance, runAndAdvance } from './support/time.ts';

const CREATE = 'kubectl create deployment web --image=nginx:1.27';

const openPlayground = () => openPage('/?mode=playground');
const replayButton = (page: TestPage) => page.getByRole('button', { name: `Replay: ${CREATE}` });
const barOf = (page: TestPage) => page.getByRole('region', { name: 'Replay', exact: true });
const motionOf = (page: TestPage, name: string) => page.locator(`section[data-motion="${name}"]`);
const stepsOf = (page: TestPage) => barOf(page).locator('[data-now="true"]').getByRole('button');

test('a replay shows the scheduling decision and the running Pod, and returns to Live', async () => {
  const page = await openPlayground();
  const bar = barOf(page);
  const caption = captionOf(page);
  await typeLine(page, CREATE);
  await replayButton(page).click();
  await expect(page.locator('[data-replayed-command]')).toContainText(CREATE);
  await expect(bar).toBeFocused();
  await expect(bar.getByRole('listitem')).toContainText('create deployment web Store · step 1 of');
  await caption.getByRole('button', { name: 'Pause' }).click();

  const lastStep = stepsOf(page).last();
  await lastStep.click();
  await expect(caption).toContainText('1 Pod is running');
  await page
    .locator('#map')
    .getByRole('button', { name: /^Pod web-[^,]*, Running/ })
    .click();
  await inspectorOf(page).getByRole('button', { name: 'Follow this Pod' }).click();
  await expect(page.locator('section[data-motion]')).toBeVisible();
  await goToStoryStep(page, 'scene.schedule.enqueue');
  await nextOf(page).click();
  await expect(motionOf(page, 'filter')).toBeVisible();
  await page.getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('heading', { name: /^Which node for Pod web-/ })).toBeVisible();
  await expect(caption).toContainText('Filter: web-');
  await page.getByRole('button', { name: 'Scene', exact: true }).click();
  await buttonOf(page, 'Whole cluster').click();
  await expect(page.locator('section[data-motion]')).toHaveCount(0);
  await expect(caption).toContainText('1 Pod is running');
  await caption.getByRole('button', { name: 'Play', exact: true }).click();
  await page.eventually(() => page.session.state.isLive).toBe(true);

  await replayButton(page).click();
  await expect(bar).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByText('running in real time')).toBeVisible();
  await expect(replayButton(page)).toBeFocused();

  await replayButton(page).click();
  await bar.getByRole('button', { name: 'Live', exact: true }).click();
  await expect(bar).toHaveCount(0);
  await typeLine(page, 'kubectl get deployment web -o name');
  await page.eventually(() => page.session.state.branches.map(({ journal }) => journal.length)).toEqual([2]);
});

test('a fault is replayed from the scene', async () => {
  const page = await openPlayground();
  await runAndAdvance(page, `${CREATE} --replicas=3`, 15_000_000);
  const fault = { kind: 'power-off', machine: 'node-2' } as const;
  await performAndAdvance(page, { kind: 'fault', fault }, 1_000_000);
  await nextOf(page).click();
  await buttonOf(page, /the taint for 300 s/).click();
  await expect(page.locator('#map')).toContainText('300 s toleration');
  await page.keyboard.press('Escape');
  await expect(page.locator('#map')).toContainText('Terminating');
});

test('Next in Live plays the latest command, and keeps the focus', async () => {
  const page = await openPlayground();
  await runAndAdvance(page, CREATE, 100_000);
  await expect(terminalOf(page)).toContainText('deployment.apps/web created');
  await expect(nextOf(page)).toHaveText('Next create deployment web');
  await nextOf(page).click();
  await expect(captionOf(page)).toContainText('Deployment');
  await expect(nextOf(page)).toHaveText(/^Next Step 2 of/);
  await expect(nextOf(page)).toBeFocused();
});

test('Skip ahead ends a long wait', async () => {
  const page = await openPlayground();
  await typeLine(page, 'sleep 200 && kubectl get nodes -o name');
  await nextOf(page).click();
  await expect(barOf(page)).toBeVisible();
  await page.input(() => page.session.player.reset());
  await buttonOf(page, 'Skip ahead To next change').click();
  await expect(terminalOf(page)).toContainText('node/node-1');
  await expect(page.locator('[data-skipped]')).toHaveText(/later: new output in the terminal$/);
  await nextOf(page).click();
  await expect(page.locator('[data-skipped]')).toHaveText('Nothing changed in 2 min');
});

test('a link and an embed open the scheduling step that was on screen', async () => {
  const page = await openPlayground();
  const { session } = page;
  await typeLine(page, CREATE);
  await replayButton(page).click();
  // A replay goes to its first step once it has been computed.
  await page.eventually(() => session.playhead.isReplaying && session.playhead.playing).toBe(true);
  await buttonOf(page, /^kube-scheduler binds/).click();
  const inReplay = [new URL(await shareLink(page)).hash, await captionOf(page).locator('h2').text()];
  await page.keyboard.press('Escape');
  const [pod] = session.trace.objectsAt(session.playhead.us, 'pods/default/');
  await page.input(() => session.set({ canvas: decisionCanvas(pod?.key ?? '') }));
  await goToStoryStep(page, 'scene.schedule.score');
  const inPath = [new URL(await shareLink(page)).hash, await captionOf(page).locator('h2').text()];
  await page.close();

  for (const [hash, sentence = ''] of [inReplay, inPath])
    for (const address of [`/${hash}`, `/?embed=1${hash}`]) {
      const other = await openPage(address);
      await expect(captionOf(other)).toContainText(sentence);
      await other.close();
    }
});

test('a link opens a failed Outcome, whose Diagnose button leads to the cause', async () => {
  const line = 'kubectl run web --image=nginx:no-such-tag';
  const page = await openPlayground();
  await runAndAdvance(page, line, 30_000_000);
  await buttonOf(page, `Replay: ${line}`).click();
  await page.eventually(() => page.session.playhead.isReplaying && page.session.playhead.playing).toBe(true);
  await captionOf(page).getByRole('button', { name: 'Pause' }).click();
  await stepsOf(page).last().click();
  const sentence = await captionOf(page).locator('h2').text();
  const { hash } = new URL(await shareLink(page));
  await page.close();

  const other = await openPage(`/${hash}`);
  await expect(captionOf(other)).toContainText(sentence);
  await other.locator('#map').getByRole('button', { name: 'Diagnose', exact: true }).click();
  await expect(inspectorOf(other).getByRole('tab', { name: /^Diagnos/, selected: true })).toBeVisible();
  await expect(inspectorOf(other)).toContainText('nginx:no-such-tag');
});

test('a Replay whose code cannot be downloaded names that cause', async () => {
  const browser = new TestBrowser();
  browser.chunkFails = (name) => name === 'story-reader';
  const page = await browser.open(PLAYGROUND);
  await typeLine(page, CREATE);
  expect(browser.errors).toEqual([]);
  await replayButton(page).click();
  await expect(page.locator('body')).toContainText('Replay could not be downloaded');
  expect(browser.errors.splice(0)).toEqual([expect.stringContaining('story-reader')]);
});
