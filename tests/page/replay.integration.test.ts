import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { chooseInPaceMenu, shareLink } from './support/controls.ts';
import { RUN_WEB } from './support/first-pod.ts';
import { buttonOf, captionOf, inspectorOf, sceneOf } from './support/regions.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { advanceBy, goToInstant, goToStoryStep, performAndAdvance, runAndAdvance } from './support/time.ts';

const CREATE = 'kubectl create deployment web --image=nginx:1.27';

const openPlayground = () => openPage('/?mode=playground');
const replayButton = (page: TestPage) => page.getByRole('button', { name: `Replay: ${CREATE}` });
const barOf = (page: TestPage) => page.getByRole('region', { name: 'Replay', exact: true });
const motionOf = (page: TestPage, name: string) => page.locator(`section[data-motion="${name}"]`);
const expectPace = (page: TestPage, pace: string) =>
  page.eventually(() => page.session.state.pace).toBe(pace);

test('a replay shows the scheduling decision and the running Pod, and returns to Live', async () => {
  const page = await openPlayground();
  const bar = barOf(page);
  const caption = captionOf(page);
  await typeLine(page, CREATE);
  await replayButton(page).click();
  await expect(page.locator('[data-replayed-command]')).toContainText(CREATE);
  await expect(bar).toBeFocused();
  await expect(bar.getByRole('listitem')).toHaveText(['Store', 'Reconcile', 'Schedule', 'Run', 'Outcome']);
  await caption.getByRole('button', { name: 'Pause' }).click();

  await bar.getByRole('button', { name: /^kube-scheduler binds/ }).click();
  await bar.getByRole('button', { name: 'Expand' }).click();
  await expect(motionOf(page, 'enqueue')).toBeVisible();
  page.session.playhead.finishMotion();
  await caption.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(motionOf(page, 'filter')).toBeVisible();
  await page.getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('heading', { name: /^Which node for Pod web-/ })).toBeVisible();
  await expect(caption).toContainText('Filter: web-');
  await expect(terminalOf(page)).toContainText('deployment.apps/web created');
  await bar.getByRole('button', { name: 'Collapse' }).click();

  const lastStep = bar.getByRole('listitem').last().getByRole('button').last();
  await lastStep.click();
  await expect(caption).toContainText('1 Pod is running');
  await page
    .locator('#map')
    .getByRole('button', { name: /^Pod web-[^,]*, Running/ })
    .click();
  await inspectorOf(page).getByRole('button', { name: 'Commands and tools' }).click();
  await inspectorOf(page).getByRole('button', { name: 'Show scheduling' }).click();
  await expect(motionOf(page, 'enqueue')).toBeVisible();
  await buttonOf(page, 'Whole cluster').click();
  await expect(page.locator('section[data-motion]')).toHaveCount(0);
  await lastStep.click();
  await caption.getByRole('button', { name: 'Play', exact: true }).click();
  await expectPace(page, 'live');

  await replayButton(page).click();
  await expect(bar).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByText('running in real time')).toBeVisible();
  await expect(replayButton(page)).toBeFocused();

  await replayButton(page).click();
  await bar.getByRole('button', { name: 'Back to Live' }).click();
  await expect(bar).toHaveCount(0);
  await typeLine(page, 'kubectl get deployment web -o name');
  await page.eventually(() => page.session.state.branches.map(({ journal }) => journal.length)).toEqual([2]);
});

test.each([
  ['playing', 'Pause'],
  ['paused', 'Play'],
])('a cluster that was %s before a replay is so again afterwards', async (state, button) => {
  const page = await openPlayground();
  await runAndAdvance(page, CREATE, 10_000_000);
  if (state === 'playing') await buttonOf(page, 'Play').click();
  await replayButton(page).click();
  await barOf(page).getByRole('button', { name: 'Back to Live' }).click();
  await expect(barOf(page)).toHaveCount(0);
  await expect(buttonOf(page, button)).toBeVisible();
  expect(page.session.state.playing).toBe(state === 'playing');
});

test('a fault is replayed from the scene', async () => {
  const page = await openPlayground();
  await runAndAdvance(page, `${CREATE} --replicas=3`, 15_000_000);
  const fault = { kind: 'power-off', machine: 'node-2' } as const;
  await performAndAdvance(page, { kind: 'fault', fault }, 1_000_000);
  await buttonOf(page, 'Replay').click();
  await buttonOf(page, /the taint for 300 s/).click();
  await expect(page.locator('#map')).toContainText('300 s toleration');
  await page.keyboard.press('Escape');
  await expect(page.locator('#map')).toContainText('API says Ready');
});

test('Next in Live switches to Step and shows the caption, and Play continues in slow motion', async () => {
  const page = await openPlayground();
  await runAndAdvance(page, CREATE, 100_000);
  await expectPace(page, 'live');
  await expect(terminalOf(page)).toContainText('deployment.apps/web created');
  await buttonOf(page, 'Next').click();
  await expectPace(page, 'step');
  await expect(captionOf(page)).toBeVisible();
  await expect(buttonOf(page, 'Next')).toBeFocused();
  await buttonOf(page, 'Play').click();
  await expectPace(page, 'slow');
});

test('Next plays one step, and the scene opens that step’s subject', async () => {
  const page = await openPlayground();
  const { playhead } = page.session;
  await advanceBy(page, 15_000_000);
  await runAndAdvance(page, RUN_WEB, 8_000_000);
  await chooseInPaceMenu(page, 'Step');
  await goToStoryStep(page, 'Score');
  await expect(sceneOf(page).locator('[data-subject="verdicts"]')).toHaveCount(3);
  await goToStoryStep(page, 'token');
  await buttonOf(page, /^Next/).click();
  expect(playhead.isInMotion).toBe(true);
  await page.eventually(() => playhead.isInMotion).toBe(false);
  await expect(sceneOf(page).getByText('creating the sandbox')).toBeVisible();
});

test('Skip ahead ends a long wait', async () => {
  const page = await openPlayground();
  await typeLine(page, 'sleep 200 && kubectl get nodes -o name');
  await buttonOf(page, /^Skip ahead \d+ s$/).click();
  await expect(terminalOf(page)).toContainText('node/node-1');
});

test('a link and an embed open the scheduling step that was on screen', async () => {
  const page = await openPlayground();
  const { session } = page;
  await typeLine(page, CREATE);
  await replayButton(page).click();
  // A replay goes to its first step once it has been computed.
  await page.eventually(() => session.playhead.isReplaying && session.playhead.playing).toBe(true);
  await buttonOf(page, /^kube-scheduler binds/).click();
  await page.getByRole('button', { name: 'Expand' }).click();
  await buttonOf(page, /^Score/)
    .first()
    .click();
  const sentence = await captionOf(page).locator('h2').text();
  const inReplay = new URL(await shareLink(page)).hash;

  // The same step, as Show scheduling opens it.
  await page.keyboard.press('Escape');
  const { us } = session.playhead;
  const { canvas } = session.state;
  await page.getByRole('button', { name: 'Back to Live' }).click();
  await goToInstant(page, us);
  await page.input(() => session.set({ canvas }));
  const inDecision = new URL(await shareLink(page)).hash;
  await page.close();

  for (const address of [`/${inReplay}`, `/?embed=1${inReplay}`, `/?embed=1${inDecision}`]) {
    const other = await openPage(address);
    await expect(motionOf(other, 'score')).toBeVisible();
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
  await barOf(page).getByRole('listitem').last().getByRole('button').last().click();
  const sentence = await captionOf(page).locator('h2').text();
  const { hash } = new URL(await shareLink(page));
  await page.close();

  const other = await openPage(`/${hash}`);
  await expect(captionOf(other)).toContainText(sentence);
  await other.locator('#map').getByRole('button', { name: 'Diagnose', exact: true }).click();
  await expect(inspectorOf(other).getByRole('tab', { name: /^Diagnos/, selected: true })).toBeVisible();
  await expect(inspectorOf(other)).toContainText('nginx:no-such-tag');
});
