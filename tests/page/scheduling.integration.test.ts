import { expect, test } from 'vitest';
import { FIRST_POD, FIRST_POD_KEY } from '../../src/ui/scene/first-pod.ts';
import { openOnCanvas, setInside } from '../../src/ui/session/change-canvas.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld } from './support/controls.ts';
import { buttonOf, insideViewOf } from './support/regions.ts';
import { openPaused } from './support/paused.ts';
import { actionCount, goToInstant, goToStoryStep, runAndAdvance } from './support/time.ts';

const apply = (page: TestPage, manifest: object, inUs: number) =>
  runAndAdvance(page, 'kubectl apply -f object.json', inUs, { 'object.json': JSON.stringify(manifest) });

const podRequesting = (requests: object) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'web', image: 'nginx:1.27', resources: { requests } }] },
});

const decisionOf = (page: TestPage) => page.getByRole('region', { name: 'Which node for Pod web?' });

/** Schedules a Pod, and opens the table of that decision. */
async function openDecision(cpu: string): Promise<TestPage> {
  const page = await openPaused();
  await apply(page, podRequesting({ cpu }), 1_000_000);
  openOnCanvas(page.session, { kind: 'decision', pod: FIRST_POD_KEY });
  await page.getByRole('button', { name: 'Details' }).click();
  await expect(decisionOf(page)).toBeVisible();
  return page;
}

test('the scene checks a guess, and What if asks the scheduler again', async () => {
  const page = await openPaused();
  await changeWorld(page, FIRST_POD.preset);
  await runAndAdvance(page, FIRST_POD.setup, 30_000_000, FIRST_POD.files);
  await runAndAdvance(page, FIRST_POD.line, 10_000_000, FIRST_POD.files);
  openOnCanvas(page.session, { kind: 'decision', pod: FIRST_POD_KEY });
  const scene = page.getByRole('region', { name: 'The path of Pod web' });
  await expect(scene).toBeVisible();
  await goToInstant(page, page.session.storySteps[0]?.standUs ?? 0);
  await scene.getByRole('button', { name: 'I guess node-1' }).click();

  // The guess survives a visit to Details.
  await scene.getByRole('button', { name: 'Details' }).click();
  await expect(scene).toHaveCount(0);
  await buttonOf(page, 'Scene').click();
  await expect(scene).toBeVisible();

  await goToStoryStep(page, 'scene.schedule.score');
  await buttonOf(page, /^Next/).click();
  await expect(scene).toHaveAttribute('data-motion', 'choose');
  await expect(scene).toContainText('You guessed node-1, but it was filtered out: Insufficient cpu.');

  await goToStoryStep(page, 'scene.whatIf.ask');
  await scene.getByRole('button', { name: 'Taint node-3' }).click();
  await expect(scene).toContainText('The Pod would go to node-2.');
  await scene.getByRole('slider', { name: 'CPU request' }).fill('2500');
  await expect(scene).toContainText(
    '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu.',
  );
  expect(actionCount(page), 'What if does not change the cluster').toBe(2);

  await scene.getByRole('button', { name: 'Whole cluster' }).click();
  await page.locator('[data-pod="web"]').getByRole('button').click();
  await page.getByRole('button', { name: 'Follow this Pod' }).click();
  await expect(scene).toHaveAttribute('data-motion', 'submit');
});

test('the table has the whole decision, and the player keeps the scene’s steps', async () => {
  const page = await openDecision('2');
  await expect(decisionOf(page).getByRole('row', { name: /chosen|random pick/ })).toHaveCount(1);
  expect(page.session.storySteps.map(({ what }) => what.code)).toContain('scene.schedule.score');
});

test('an unschedulable Pod has no scores, and each node has its reason', async () => {
  const decision = decisionOf(await openDecision('5'));
  await expect(decision.getByRole('cell', { name: 'Insufficient cpu' })).toHaveCount(3);
  await expect(decision.getByRole('row', { name: /chosen|random pick/ })).toHaveCount(0);
});

test('the scheduler explains why each node was rejected, and what would have to change', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl taint node node-3 gpu=yes:NoSchedule', 2_000_000);
  await apply(page, podRequesting({ cpu: '2', memory: '24Gi' }), 2_000_000);
  setInside(page.session, { part: 'kube-scheduler/cp-1', view: 'details' });
  const queue = insideViewOf(page).getByRole('region', { name: 'unschedulable' });
  await expect(queue).toContainText('web');
  await expect(queue).toContainText(
    'retried on: Pod deleted, node added or changed, taint removed, node added',
  );
  const whyNot = insideViewOf(page).getByRole('region', { name: 'Why not' });
  await whyNot.getByRole('combobox').selectOption('node-1');
  await expect(whyNot).toContainText('needs 16.2Gi more to pass');
  await whyNot.getByRole('combobox').selectOption('node-3');
  await expect(whyNot).toContainText('if the Pod tolerated gpu=yes:NoSchedule');
});
