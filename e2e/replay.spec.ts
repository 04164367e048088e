/** End-to-end tests of the player: the Live pace, Skip ahead, the caption and the replay of a command. */
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { chooseInPaceMenu, expectPace } from './support/controls.ts';
import { expectAccessible } from './support/axe.ts';
import { shareLink } from './support/share.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

const CREATE = 'kubectl create deployment web --image=nginx:1.27';

test.beforeEach(async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
});

test('a replay shows the decision and the running Pod, and returns to Live', async ({ page }) => {
  await typeLine(page, CREATE);
  const start = page.getByRole('button', { name: `Replay: ${CREATE}` });
  const bar = page.getByRole('region', { name: 'Replay', exact: true });
  const caption = page.getByRole('region', { name: 'What happens and why' });
  await start.click();
  const command = page.locator('[data-replayed-command]');
  await expect(command).toContainText(CREATE);
  await expect(bar).toBeFocused();
  await expect(terminalOf(page).locator('textarea')).toBeHidden();
  await expect(bar.getByRole('listitem')).toHaveText(['Store', 'Reconcile', 'Schedule', 'Run']);
  await caption.getByRole('button', { name: 'Pause' }).click();
  await bar.getByRole('button').nth(1).click();
  await expectAccessible(page, 'replay');

  const lastSegment = bar.getByRole('listitem').last().getByRole('button').last();
  const next = caption.getByRole('button', { name: 'Next', exact: true });
  await bar.getByRole('button', { name: /^kube-scheduler binds/ }).click();
  await bar.getByRole('button', { name: 'Expand' }).click();
  await expect(page.locator('section[data-motion="enqueue"]')).toBeVisible();
  await page.waitForFunction(() => !window.__orrery.playhead.isInMotion);
  await next.click();
  await expect(page.locator('section[data-motion="filter"]')).toBeVisible();
  await page.getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('heading', { name: /^Which node for Pod web-/ })).toBeVisible();
  await expect(caption).toContainText('Filter: web-');
  await expect(terminalOf(page)).toContainText('deployment.apps/web created');
  await bar.getByRole('button', { name: 'Collapse' }).click();
  await lastSegment.click();
  await expect(caption).toContainText('Running');
  await page
    .locator('#map')
    .getByRole('button', { name: /^Pod web-[^,]*, Running/ })
    .click();
  await page
    .getByRole('complementary', { name: 'Inspector' })
    .getByRole('button', { name: 'Show scheduling' })
    .click();
  await expect(page.locator('section[data-motion="enqueue"]')).toBeVisible();
  await page.getByRole('button', { name: 'Whole cluster', exact: true }).click();
  await expect(page.locator('section[data-motion]')).toHaveCount(0);
  await lastSegment.click();
  await caption.getByRole('button', { name: 'Play', exact: true }).click();
  await expectPace(page, 'live');

  await start.click();
  await expect(bar).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByText('running in real time')).toBeVisible();
  await expect(start).toBeFocused();

  await start.click();
  await bar.getByRole('button', { name: 'Back to Live' }).click();
  await expect(bar).toHaveCount(0);
  await typeLine(page, 'kubectl get deployment web -o name');
  await expect
    .poll(() => page.evaluate(() => window.__orrery.state.branches.map(({ journal }) => journal.length)))
    .toEqual([2]);
});

test('Next in Live shows the caption, and neither the button nor the canvas moves', async ({ page }) => {
  // Paused at a fixed instant: in real time the story may end first, and Next becomes Play again.
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: CREATE }, 100_000);
  await expectPace(page, 'live');
  await expect(terminalOf(page)).toContainText('deployment.apps/web created');
  const next = page.getByRole('button', { name: 'Next', exact: true });
  const boxes = async () => [
    await next.boundingBox(),
    await page.getByRole('application', { name: 'Cluster' }).boundingBox(),
  ];
  const before = await boxes();
  await next.click();
  await expectPace(page, 'step');
  await expect(page.getByRole('region', { name: 'What happens and why' })).toBeVisible();
  await expect(next).toBeFocused();
  expect(await boxes()).toEqual(before);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expectPace(page, 'slow');
});

test('Skip ahead ends a long wait', { tag: '@full' }, async ({ page }) => {
  await typeLine(page, 'sleep 200 && kubectl get nodes -o name');
  await page.getByRole('button', { name: /^Skip ahead \d+ s$/ }).click();
  await expect(terminalOf(page)).toContainText('node/node-1');
});

test('the caption has one size in every mode, however long it is', async ({ page }) => {
  const caption = page.locator('[data-caption]');
  const sizes = () =>
    caption.locator('p').evaluateAll((lines) => lines.slice(0, 2).map((p) => getComputedStyle(p).fontSize));
  const line = 'kubectl run web --image=myapp:dev';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 8_000_000);
  await chooseInPaceMenu(page, 'Step');
  await expect(caption).toContainText('cannot pull');
  const inPlayground = await sizes();
  await page.setViewportSize({ width: 800, height: 720 });
  for (const depth of [1, 2] as const) {
    await page.evaluate((shown) => window.__orrery.set({ mode: 'learn', depth: shown }), depth);
    await expect(caption).toHaveAttribute('data-look', depth === 1 ? 'story' : 'line');
    expect(await sizes()).toEqual(inPlayground);
    const text = caption.locator('[data-problem]');
    expect(await text.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  }
});

test('the pace settings open clear of Back, Play and Next', async ({ page }) => {
  await chooseInPaceMenu(page, 'Step');
  await page.evaluate(() => window.__orrery.runFirstPod());
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 720 });
    await page.getByRole('button', { name: /^Pace/ }).click();
    await expect(page.getByRole('dialog', { name: 'Pace' })).toBeInViewport({ ratio: 1 });
    for (const name of ['Back', 'Play', 'Next'])
      await page.getByRole('button', { name, exact: true }).click({ trial: true, timeout: 10_000 });
    await page.keyboard.press('Escape');
  }
});

test('a link and an embed open the scheduling step that was on screen', async ({ page, context }) => {
  await typeLine(page, CREATE);
  await page.getByRole('button', { name: `Replay: ${CREATE}` }).click();
  // A replay goes to its first step once it has been computed.
  await page.waitForFunction(() => window.__orrery.playhead.isReplaying && window.__orrery.playhead.playing);
  await page.getByRole('button', { name: /^kube-scheduler binds/ }).click();
  await page.getByRole('button', { name: 'Expand' }).click();
  await page
    .getByRole('button', { name: /^Score/ })
    .first()
    .click();
  const caption = { name: 'What happens and why' };
  const sentence = await page.getByRole('region', caption).getByRole('paragraph').first().innerText();
  const inReplay = new URL(await shareLink(page)).hash;
  // The same step, as Show scheduling has it.
  await page.keyboard.press('Escape');
  const place = await page.evaluate(() => ({
    us: window.__orrery.playhead.us,
    inside: window.__orrery.state.inside,
  }));
  await page.getByRole('button', { name: 'Back to live' }).click();
  await page.evaluate(({ us, inside }) => {
    window.__orrery.playhead.pause();
    window.__orrery.playhead.seek(us);
    window.__orrery.set({ inside });
  }, place);
  const inDecision = new URL(await shareLink(page)).hash;
  await page.close();
  for (const path of [`/${inReplay}`, `/?embed=1${inReplay}`, `/?embed=1${inDecision}`]) {
    const other = await context.newPage();
    await other.goto(path);
    await expect(other.locator('section[data-motion="score"]')).toBeVisible();
    await expect(other.getByRole('region', caption)).toContainText(sentence);
    await other.close();
  }
});
