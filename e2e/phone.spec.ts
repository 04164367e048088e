import type { Locator, Page } from '@playwright/test';
import { goToStoryStep, runPod, settle, waitForWorld } from '../scripts/browser/moments.ts';
import { showSceneFrame, waitForFirstPage } from '../scripts/browser/scene.ts';
import { smallTexts } from '../scripts/browser/small-texts.ts';
import { textProblems } from '../scripts/browser/text-problems.ts';
import { waitForCamera } from './support/camera.ts';
import { openSection } from './support/controls.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount } from './support/time.ts';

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
    await goToStoryStep(page, 'story.end-pod');
    const pod = page.locator('[data-pod="web"]');
    await expect(pod).toContainText('Running');
    await expect(pod).toBeInViewport(WHOLLY);
    await waitForCamera(page);
    expect((await pod.boundingBox())?.y).toBeGreaterThan((await apiserver.boundingBox())?.y ?? Infinity);
    await expectReadable(page);

    await page.getByRole('banner').getByRole('button', { name: 'More' }).tap();
    await page.getByRole('menuitem', { name: 'All lessons' }).tap();
    await expect(page.getByRole('heading', { name: 'Kubernetes in 12 lessons' })).toBeVisible();
  });
});
