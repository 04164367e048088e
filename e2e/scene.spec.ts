import { readFileSync } from 'node:fs';
import { goToStoryStep } from '../scripts/browser/moments.ts';
import { openScene } from '../scripts/browser/scene.ts';
import { SCENE_EXAMPLES, type SceneExample } from '../src/ui/scene/testing/examples.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';
import { expectActionCount } from './support/time.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('a node is guessed, the decision plays, and What if asks the scheduler again', async ({
  stage: page,
}) => {
  await openScene(page, SCENE_EXAMPLES['first-pod'] as SceneExample);
  const scene = page.getByRole('region', { name: 'The path of Pod web' });
  await scene.getByRole('button', { name: 'I guess node-1' }).click();
  await expectAccessible(page, 'the scene');

  // The guess outlasts a visit to Details.
  await scene.getByRole('button', { name: 'Details' }).click();
  await expect(scene).toHaveCount(0);
  await page.getByRole('button', { name: 'Scene', exact: true }).click();
  await expect(scene).toBeVisible();

  await goToStoryStep(page, 'scene.schedule.score');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(scene).toHaveAttribute('data-motion', 'choose');
  await expect(scene).toContainText('You guessed node-1, but it was filtered out: Insufficient cpu.');

  await page.waitForFunction(() => !window.__orrery.playhead.isInMotion);
  await page.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Picture of the scene, SVG' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('>131</text>');
  await page.evaluate(() => window.__orrery.set({ overlay: null }));

  await goToStoryStep(page, 'scene.whatIf.ask');
  await scene.getByRole('button', { name: 'Taint node-3' }).click();
  await expect(scene).toContainText('The Pod would go to node-2.');
  await scene.getByRole('slider', { name: 'CPU request' }).fill('2500');
  await expect(scene).toContainText(
    '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu.',
  );
  await expectAccessible(page, 'What if');
  await expectActionCount(page, 2);

  await scene.getByRole('button', { name: 'Whole cluster' }).click();
  await page.locator('[data-pod="web"]').click();
  await page.getByRole('button', { name: 'Show scheduling' }).click();
  await expect(scene).toHaveAttribute('data-motion', 'enqueue');
});
