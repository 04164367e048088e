import { expect, test } from 'vitest';
import type { TestPage } from './driver/test-page.ts';
import { chooseInPaceMenu } from './support/controls.ts';
import { nodeOfWeb, RUN_WEB } from './support/first-pod.ts';
import { buttonOf, inspectorOf } from './support/regions.ts';
import { openInSlowMotion } from './support/slow-motion.ts';
import {
  advanceBy,
  computeFirstPodLifecycle,
  goToInstant,
  nowUs,
  performAndAdvance,
  runAndAdvance,
} from './support/time.ts';

const chaptersOf = (page: TestPage) => page.getByRole('list', { name: 'Chapters' });

test('each step highlights one thing, and the cards stay in place', async () => {
  const page = await openInSlowMotion(1);
  const highlighted = page.getByRole('main').locator('[aria-current="step"]');
  const card = page.locator('[data-id="kube-apiserver"] rect').first();
  const position = async () => [await card.getAttribute('x'), await card.getAttribute('y')];
  const first = await position();
  await expect(highlighted).toHaveCount(0);
  await computeFirstPodLifecycle(page);
  const steps = page.session.storySteps;
  expect(steps.length).toBeGreaterThan(5);
  expect(steps.at(-1)?.ending).toBe('done');
  for (const { standUs } of steps) {
    await goToInstant(page, standUs);
    await expect(highlighted).toHaveCount(1);
    expect(await position()).toEqual(first);
  }
  await expect(page.getByRole('button', { name: 'Pod web, Running' })).toHaveAttribute(
    'aria-current',
    'step',
  );
});

test('at the end of a story, the Playground offers what to try next', async () => {
  const page = await openInSlowMotion(1);
  await runAndAdvance(page, RUN_WEB, 12_000_000);
  await page.getByRole('button', { name: 'Try next' }).click();
  await page.getByRole('menuitem', { name: 'Power off its node' }).click();
  await page.eventually(() => page.session.trace.faultsAt(nowUs(page)).length).toEqual(1);
});

test('in Present, the chapters list only what has happened or can still happen', async () => {
  const page = await openInSlowMotion(1);
  await runAndAdvance(page, RUN_WEB, 12_000_000);
  await page.keyboard.press('p');
  await expect(chaptersOf(page)).toContainText('Running');
  const fault = { kind: 'power-off', machine: nodeOfWeb(page) ?? '' } as const;
  await performAndAdvance(page, { kind: 'fault', fault }, 2_000_000);
  await expect(chaptersOf(page).getByRole('listitem')).toHaveText([/earlier/, 'Fault event', 'Done']);
  // Done stands for an ending that the engine has already computed.
  const last = page.session.storySteps.findLast(({ ending }) => ending !== undefined);
  expect(last?.atUs).toBeGreaterThan(nowUs(page));
});

test('Next leads from a crashed kubelet to the eviction and the replacement Pod', async () => {
  const page = await openInSlowMotion(1);
  const { session } = page;
  await runAndAdvance(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=3', 8_000_000);
  await page.finish(session.act({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet/node-1' } }));
  const caption = page.locator('[data-caption]');
  await expect(caption).toContainText('You crashed kubelet');
  for (const text of ['node-1 is now NotReady.', 'A Pod of Deployment shop is evicted from its node.']) {
    await buttonOf(page, 'Next').click();
    await expect(caption).toContainText(text);
    session.playhead.finishMotion();
  }
  await advanceBy(page, 5_000_000);
  await expect(caption).toContainText('node-1 cannot confirm that it stopped');
  await page.keyboard.press('p');
  await expect(chaptersOf(page).getByText('Scheduled')).toBeVisible();
});

test('the caption, the transcript and the problem bar all name the root cause', async () => {
  const page = await openInSlowMotion(1);
  await runAndAdvance(page, 'kubectl run web --image=nginx:nope', 8_000_000);
  const caption = page.locator('[data-caption]');
  await expect(caption).toContainText('the registry has no tag nope');
  await caption.getByRole('button', { name: 'Why isn’t this working?' }).click();
  const inspector = inspectorOf(page);
  await expect(inspector.getByRole('tab', { name: /^Diagnosis/ })).toHaveAttribute('aria-selected', 'true');
  await expect(inspector).toContainText('Root cause');

  page.session.set({ overlay: 'take-home' });
  await buttonOf(page, 'Video, transcript, trace…').click();
  await buttonOf(page, /Markdown/).click();
  await page.eventually(() => page.downloads[0]?.text()).toContain('the registry has no tag nope');
  await page.keyboard.press('Escape');

  page.session.select(null);
  await expect(inspector).toHaveCount(0);
  await chooseInPaceMenu(page, 'Live');
  await page.getByRole('button', { name: '1 problem' }).click();
  await expect(inspector).toContainText('Root cause');
});
