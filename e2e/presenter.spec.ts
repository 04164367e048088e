import type { Page } from '@playwright/test';
import { computeFirstPodLifecycle, settle, waitForWorld } from '../scripts/browser/moments.ts';
import { smallTexts } from '../scripts/browser/small-texts.ts';
import { promptOf, terminalOf, typeInPrompt } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ viewport: { width: 1920, height: 1080 }, trace: 'off' });

const MAP_LEAST_IN_PX = 18;
const WORDS_LEAST_IN_PX = 24;

async function expectLarge(page: Page): Promise<void> {
  await settle(page);
  expect(await smallTexts(page, MAP_LEAST_IN_PX), 'on the map').toEqual([]);
  const hidden = await page.addStyleTag({ content: '#map { visibility: hidden }' });
  expect(await smallTexts(page, WORDS_LEAST_IN_PX), 'below the scene').toEqual([]);
  await hidden.evaluate((style) => (style as HTMLStyleElement).remove());
}

test('a class reads everything from the last row, and the speaker steers it from a window of its own', async ({
  stage: page,
}) => {
  await page.keyboard.press('p');
  const caption = page.getByRole('region', { name: 'What happens' });
  await expect(page.getByRole('banner')).toHaveCount(0);
  await computeFirstPodLifecycle(page);
  // A clicker's key, while the focus is on the map.
  await page.getByRole('application', { name: 'Cluster' }).focus();
  await page.keyboard.press('PageDown');
  // A press during the motion would only finish it.
  await page.waitForFunction(() => !window.__orrery.playhead.isInMotion);
  await expectLarge(page);
  const popup = page.waitForEvent('popup');
  await page.keyboard.press('w');
  const speaker = await popup;
  const sentence = caption.getByRole('paragraph').first();
  const said = await sentence.innerText();
  await expect(speaker.getByRole('main')).toContainText(said);
  await expect(speaker.frameLocator('iframe').getByText(said).first()).toBeVisible();
  await speaker.keyboard.press('PageDown');
  await expect(sentence).not.toHaveText(said);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('banner')).toBeVisible();
  await expect.poll(() => speaker.isClosed()).toBe(true);
});

test('a teacher runs a command, replays it, and acts on a Pod and a node without leaving Present', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await button(/^Present/).click();
  await typeInPrompt(page, 'kubectl run web --image=nginx:1.27');

  await button(/^Replay$/).click();
  await expect(button('Back to live')).toBeVisible();
  await expect(button(/^Next$/)).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(button('Tools')).toBeVisible();

  await button(/^Pod web, Running/).click();
  await button('Delete this Pod').click();
  await button('Skip to result').click();
  await expect(promptOf(page)).toContainText('deleted');
  await button(/^node-1, /).click();
  await expect(button('Power off')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(button('Power off')).toBeHidden();
  await expect(button('Tools')).toBeVisible();
});

test('a teacher tries something in the middle of a lesson, and returns to the same step', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name });
  const place = () =>
    page.evaluate(() => {
      const { lesson, branch, branches, playheadUs, playing, view, inside, subjects } = window.__orrery.state;
      const { journal } = branches.find(({ id }) => id === branch) ?? {};
      return { lesson, branch, journal, playheadUs, playing, view, inside, subjects };
    });
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/#how-the-scheduler-chooses@5');
  await waitForWorld(page);
  await page.keyboard.press('p');
  await expect(page.getByText(/^Step 5 of/)).toBeVisible();
  await settle(page);
  const before = await place();

  await typeInPrompt(page, 'cordon node-2');
  await expect(promptOf(page)).toContainText('node/node-2 cordoned');
  await page.evaluate(() => window.__orrery.act({ kind: 'add-machine', machine: 'node-4' }));
  await expect(promptOf(page)).toContainText('# Add node-4');
  await promptOf(page).getByRole('button', { name: 'Terminal' }).click();
  await expect(terminalOf(page)).toContainText('# Add node-4');
  await button('Fold').click();
  await button('Back to the lesson').click();
  await expect.poll(place).toEqual(before);

  await button('What if…?').click();
  await expect.poll(place).toMatchObject({ lesson: null, playing: false, view: 'cluster', inside: null });
  await page.evaluate((branch) => window.__orrery.switchBranch(branch), before.branch);
  await expect.poll(place).toEqual(before);
});

test('the step number on screen opens that step', async ({ page }) => {
  await page.goto('/#how-the-scheduler-chooses:5');
  await expect(page.getByText(/^Step 5 of/)).toBeVisible({ timeout: 30_000 });
});
