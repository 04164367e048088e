/** The accessibility and the exported picture of a scheduling decision. */
import { readFileSync } from 'node:fs';
import { goToStoryStep, performAndAdvance } from '../scripts/browser/moments.ts';
import { openScene } from '../scripts/browser/scene.ts';
import { FIRST_POD } from '../src/ui/scene/first-pod.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy } from './support/time.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('a scheduling decision is accessible as a scene, a table and a comparison', async ({ stage: page }) => {
  const scene = page.getByRole('region', { name: 'The path of Pod web' });
  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
  await openScene(page, FIRST_POD);

  await test.step('guess a node in the scene', async () => {
    await scene.getByRole('button', { name: 'I guess node-1' }).click();
    await expectAccessible(page, 'the scene');
  });

  await test.step('open the table', async () => {
    await scene.getByRole('button', { name: 'Details' }).click();
    await expect(page.getByRole('region', { name: 'Which node for Pod web?' })).toBeVisible();
    await expect(page.getByRole('row', { name: /chosen|random pick/ })).toBeVisible();
    await expectAccessible(page, 'the table of a decision');
    await page.getByRole('button', { name: 'Scene', exact: true }).click();
    await expect(scene).toBeVisible();
  });

  await test.step('export a picture with the scores', async () => {
    await goToStoryStep(page, 'scene.schedule.score');
    await page.getByRole('button', { name: /^Next/ }).click();
    await expect(scene).toHaveAttribute('data-motion', 'choose');
    await page.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
    await page.getByRole('button', { name: 'Video, transcript, trace…' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Picture of the scene, SVG' }).click();
    expect(readFileSync(await (await download).path(), 'utf8')).toContain('>131</text>');
    await page.evaluate(() => window.__orrery.set({ overlay: null }));
  });

  await test.step('ask What if', async () => {
    await goToStoryStep(page, 'scene.whatIf.ask');
    await scene.getByRole('button', { name: 'Taint node-3' }).click();
    await scene.getByRole('slider', { name: 'CPU request' }).fill('2500');
    await expect(scene).toContainText('0/3 nodes are available');
    await expectAccessible(page, 'What if');
    await scene.getByRole('button', { name: 'Whole cluster' }).click();
  });

  await test.step('compare it with a branch without the Pod', async () => {
    // Only an action in the past starts a branch.
    await advanceBy(page, -10_000_000);
    const line = 'kubectl delete pod web --now';
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 5_000_000);
    await page.evaluate(() => window.__orrery.compare('main'));
    await expect(page.getByRole('row', { name: /^web .* absent$/ })).toBeVisible();
    await expectAccessible(page, 'a comparison');
  });
});
