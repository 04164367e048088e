import type { Locator, Page } from '@playwright/test';
import { goToOutcome, runPod, settle, waitForWorld } from '../scripts/browser/moments.ts';
import { showSceneFrame, waitForFirstPage } from '../scripts/browser/scene.ts';
import { smallTexts } from '../scripts/browser/small-texts.ts';
import { textProblems } from '../scripts/browser/text-problems.ts';
import { waitForCamera } from './support/camera.ts';
import { nextOf, openSection } from './support/controls.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount } from './support/time.ts';
import { changeViewport, compose, fakeVisualViewport, touch } from './support/touch.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, hasFirstPage: true });

/** The camera's zoom causes rounding errors. */
const WHOLLY = { ratio: 0.99 };

const sceneOf = (page: Page): Locator => page.getByRole('region', { name: 'The path of Pod web' });

async function expectReadable(page: Page): Promise<void> {
  await settle(page);
  // The folded terminal has one line, and ends the command and its result with an ellipsis.
  const isPrompt = (text: string) => /^clipped: (?:.*\(_command_|"pod\/web created")/.test(text);
  const problems = (await textProblems(page)).filter((text) => !isPrompt(text));
  expect([...problems, ...(await smallTexts(page, 11))]).toEqual([]);
}

test('the first Pod can be followed on a phone', async ({ page }) => {
  await test.step('on the first page, a guess and What if work by touch', async () => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('/');
    await waitForFirstPage(page);
    const scene = sceneOf(page);
    await expect(page.getByRole('banner').getByRole('button', { name: 'More' })).toBeInViewport({ ratio: 1 });
    await scene.getByRole('button', { name: 'I guess node-2' }).tap();
    await page.getByRole('button', { name: 'Run your first Pod' }).tap();
    for (const motion of ['admission', 'store', 'enqueue', 'filter', 'score', 'choose']) {
      await page.getByRole('button', { name: 'Next', exact: true }).tap();
      await expect(scene).toHaveAttribute('data-motion', motion);
    }
    for (const text of ['Insufficient cpu', '131', 'Free capacity', /^You guessed node-2/])
      await expect(scene.getByRole('img').getByText(text, { exact: true })).toBeInViewport(WHOLLY);

    await showSceneFrame(page, 15, 1);
    await scene.getByRole('button', { name: 'Taint node-3' }).tap();
    await expect(scene).toContainText('The Pod would go to node-2.');
    await scene.getByRole('slider', { name: 'CPU request' }).tap({ position: { x: 300, y: 20 } });
    await expect(scene.getByText('No node fits')).toBeInViewport(WHOLLY);

    await page.setViewportSize({ width: 844, height: 390 });
    await expect(scene.getByRole('button', { name: 'Taint node-2' })).toBeInViewport(WHOLLY);
    await expect(page.getByRole('button', { name: 'Next lesson' })).toBeInViewport(WHOLLY);
  });

  await test.step('a Pod in the user’s own cluster is readable up to Running', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await openSection(page, 'Playground');
    await page.evaluate(() => {
      window.__orrery.set({ reducedMotion: false });
      return window.__orrery.reset();
    });
    await page.waitForFunction(() => !window.__orrery.state.hasActed);
    await waitForWorld(page);
    const apiserver = page.getByRole('button', { name: /^kube-apiserver/ });
    await expect(apiserver).toBeInViewport({ ratio: 1 });
    await expectReadable(page);

    await runPod(page);
    await expectActionCount(page, 1);
    await advanceBy(page, 10_000_000);
    await page.evaluate(() =>
      window.__orrery.set({
        canvas: { kind: 'decision', pod: 'pods/default/web', under: { kind: 'cluster' } },
      }),
    );
    await sceneOf(page).getByRole('button', { name: 'Details' }).tap();
    await expect(sceneOf(page)).toHaveCount(0);
    await expect(page.getByRole('row', { name: /chosen|random pick/ })).toBeInViewport();
    await expectReadable(page);

    await page.getByRole('button', { name: 'Scene', exact: true }).tap();
    await page.getByRole('button', { name: 'Whole cluster', exact: true }).tap();
    const pod = page.locator('[data-pod="web"]');
    await expect(pod).toContainText('Running');
    await expect(pod).toBeInViewport(WHOLLY);
    await waitForCamera(page);
    expect((await pod.boundingBox())?.y).toBeGreaterThan((await apiserver.boundingBox())?.y ?? Infinity);
    await expectReadable(page);

    await goToOutcome(page);
    await expect(nextOf(page)).toBeInViewport(WHOLLY);
    await expectReadable(page);

    await page.getByRole('banner').getByRole('button', { name: 'More' }).tap();
    await page.getByRole('menuitem', { name: 'All lessons' }).tap();
    await expect(page.getByRole('heading', { name: 'Kubernetes in 12 lessons' })).toBeVisible();
  });
});

const KEYBOARD_IN_PX = 380;

test('a finger and a screen keyboard are enough', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const bottomOf = (target: Locator) => target.evaluate((one) => one.getBoundingClientRect().bottom);
  const expectAboveKeyboard = (target: Locator) =>
    expect.poll(() => bottomOf(target)).toBeLessThanOrEqual(844 - KEYBOARD_IN_PX);
  const expectNoZoom = async (field: Locator) =>
    expect(await field.evaluate((one) => parseFloat(getComputedStyle(one).fontSize))).toBeGreaterThanOrEqual(
      16,
    );
  const shell = page.getByRole('textbox', { name: 'Type a kubectl command.' });
  const screen = page.locator('.xterm-screen');
  await page.addInitScript(fakeVisualViewport);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // Cards can be moved only on a larger screen.
  await page.setViewportSize({ width: 1180, height: 820 });
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await runInTerminal(page, 'kubectl run web --image=nginx; seq 1001 1060');
  await advanceBy(page, 10_000_000);

  await test.step('dragging a Pod moves nothing, and holding a button explains it', async () => {
    const pod = page.locator('[data-pod="web"]');
    await expect(pod).toBeInViewport(WHOLLY);
    await waitForCamera(page);
    const bottom = await bottomOf(pod);
    const drag = await touch(pod);
    await drag.moveDown(90);
    await settle(page);
    expect(await bottomOf(pod)).toBe(bottom);
    await drag.lift();

    const hold = await touch(page.getByRole('button', { name: /^Search/ }));
    await expect(page.getByRole('tooltip')).toContainText('Search');
    await hold.lift();
    await settle(page);
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  await test.step('the terminal ignores pinch zoom, and stays above the keyboard', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await screen.tap();
    await expectNoZoom(shell);
    await changeViewport(page, { scale: 2 });
    expect(await bottomOf(button('Tab'))).toBe(844);
    await changeViewport(page, { scale: 1, coveredInPx: KEYBOARD_IN_PX });
    await page.setViewportSize({ width: 320, height: 844 });
    for (const key of await page.getByRole('group', { name: 'Terminal keys' }).getByRole('button').all()) {
      await expectAboveKeyboard(key);
      await expect(key).toBeInViewport(WHOLLY);
      const { width = 0, height = 0 } = (await key.boundingBox()) ?? {};
      expect(Math.min(width, height)).toBeGreaterThanOrEqual(44);
    }
  });

  await test.step('it scrolls by dragging, and its keys follow a composed word', async () => {
    await expect(terminalOf(page)).toContainText('1060');
    const drag = await touch(screen);
    await drag.moveDown(120);
    await expect(terminalOf(page)).not.toContainText('1060');
    await drag.lift();

    await page.keyboard.insertText('kubectl get ');
    await compose(page, 'namesp');
    await settle(page);
    await button('Tab').tap();
    await expect(terminalOf(page)).toContainText('$ kubectl get namespaces');
    await button('Ctrl').tap();
    await compose(page, 'w');
    await expect(terminalOf(page)).not.toContainText('namespaces');
    await expect(shell).toBeFocused();
  });

  await test.step('the folded terminal and the palette stay above the keyboard', async () => {
    await changeViewport(page, { coveredInPx: 0 });
    await button('Fold').tap();
    const line = page.getByRole('textbox', { name: 'Type a command' });
    await line.tap();
    await changeViewport(page, { coveredInPx: KEYBOARD_IN_PX });
    await expectAboveKeyboard(line);

    await changeViewport(page, { coveredInPx: 0 });
    await page.getByRole('button', { name: /^Search/ }).tap();
    await expectNoZoom(page.getByRole('combobox'));
    await changeViewport(page, { coveredInPx: KEYBOARD_IN_PX });
    await expectAboveKeyboard(page.getByRole('dialog'));
  });
});

test('a tap on an arrow opens its evidence below the whole picture', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#intro/3');
  await page.locator('[data-focus^="evidence:events"]').first().tap();
  const panel = page.getByRole('complementary', { name: 'Evidence' });
  await expect(panel.getByText('201 Created')).toBeInViewport();
  await expect(sceneOf(page).getByRole('img', { name: /./ }).first()).toBeInViewport(WHOLLY);
  await panel.getByRole('button', { name: /^WAL/ }).tap();
  await expect(panel.getByRole('figure', { name: /^Replication/ })).toBeInViewport();
});

test('a dialog that is closed by a tap leaves no tooltip, and the keyboard still gets one', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1180, height: 820 });
  await page.goto('/?mode=learn');
  const details = page.getByRole('button', { name: 'Details: Service types' });
  await details.tap();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).tap();
  await expect(details).toBeFocused();
  await expect(details).toHaveAttribute('data-state', 'closed');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('tooltip')).toHaveText('Details: Service types');
});
