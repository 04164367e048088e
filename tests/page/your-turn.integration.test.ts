/** YAML beside the record, a task with blanks, and each step's command, in a teacher's own lesson. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { asLessonStep, storyStepAt } from '../../src/ui/narration/story-step.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { builtInLesson, openLessonFromPalette, runningLesson, stepLessonTo } from './support/lessons.ts';

const PROJECTOR = { width: 1280, height: 720, media: ['prefers-reduced-motion: reduce'] };
const LESSON = readFileSync('src/ui/learn/fill-in/testing/write-a-service.lesson', 'utf8');

async function openAt(step: string): Promise<TestPage> {
  const page = await openPage('/?mode=playground', PROJECTOR);
  await page.drop(new File([LESSON], 'write-a-service.lesson'));
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'intro');
  await stepLessonTo(page, step);
  return page;
}

const partsOf = (page: TestPage) => ({
  picture: page.getByRole('region', { name: 'YAML and its record' }),
  status: page.getByRole('group', { name: /^Your turn/ }).getByRole('status'),
  selector: page.getByRole('textbox', { name: 'Value of spec.selector.app' }),
  port: page.getByRole('textbox', { name: 'Value of spec.ports.0.targetPort' }),
  apply: page.getByRole('button', { name: 'Apply', exact: true }),
  stored: () =>
    page.session.trace.objectAt('services/default/shop', page.session.trace.frontierUs - 1)?.object,
});

test('a step shows ten lines beside the record, and the whole file on request', async () => {
  const page = await openAt('deployment');
  const { picture } = partsOf(page);
  await expect(picture).toContainText('10 of 15 lines · Show all');
  await expect(picture).toContainText('$ kubectl apply -f shop.yaml');
  await expect(picture.getByRole('button', { name: /^Pod shop-.*app=shop, nginx:1.27/ })).toHaveCount(3);
  await page.getByRole('button', { name: 'Show all of shop.yaml' }).click();
  await expect(page.getByRole('dialog', { name: 'shop.yaml' })).toContainText('apiVersion: apps/v1');
});

test('typing previews an answer, a wrong one fails its check, and the right one goes on', async () => {
  const page = await openAt('write-a-service');
  const { picture, status, selector, port, apply, stored } = partsOf(page);
  await expect(apply).toHaveAttribute('aria-disabled', 'true');
  await selector.fill('shops');
  await expect(status).toContainText('No Pod has the label app=shops. The nearest is app=shop.');
  await selector.fill('shop');
  await port.fill('70000');
  await expect(status).toContainText(/^Rejected: .*70000/);
  await port.fill('9000');
  await expect(picture).toContainText('would select 3 Pods');
  await expect(picture).toContainText('Preview');
  expect(stored()).toBeUndefined();

  await apply.click();
  await expect(status).toContainText(
    'Check failed: http://shop answers. The target does not listen on port 9000.',
  );
  await expect(picture).toContainText('Selects the 3 shop Podspassed');
  expect(stored()).toMatchObject({ spec: { ports: [{ targetPort: 9000 }] } });
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'write-a-service');

  await port.fill('80');
  await port.press('Enter');
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'it-works');
  await expect(picture).toContainText('http://shop answerspassed');
  expect(stored()).toMatchObject({ spec: { ports: [{ targetPort: 80 }] } });
});

test('typed values survive a reload with their preview, and can then be applied', async () => {
  const page = await openAt('write-a-service');
  const { picture, selector, port, apply } = partsOf(page);
  await selector.fill('shop');
  await port.fill('80');
  await page.reload();
  await expect(selector).toHaveValue('shop');
  await expect(port).toHaveValue('80');
  await expect(picture).toContainText('would select 3 Pods');
  await apply.click();
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'it-works');
});

test.each(['Apply', 'Skip'])(
  'back at a task after %s, the answer is not applied yet, and can be',
  async (name) => {
    const page = await openAt('write-a-service');
    const { picture, status, selector, port, apply } = partsOf(page);
    await selector.fill('shop');
    await port.fill('80');
    await page.getByRole('button', { name, exact: true }).click();
    await expect(runningLesson(page)).toHaveAttribute('data-step', 'it-works');
    await expect(picture).toContainText('http://shop answerspassed');

    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await expect(runningLesson(page)).toHaveAttribute('data-step', 'write-a-service');
    await expect(picture).toContainText('http://shop answersnot checked');
    await expect(status).not.toContainText('All checks passed');
    await apply.click();
    await expect(runningLesson(page)).toHaveAttribute('data-step', 'it-works');
  },
);

test('Skip applies the right answer, and later steps show their commands', async () => {
  const page = await openAt('write-a-service');
  const { picture, selector, stored } = partsOf(page);
  await selector.fill('cart');
  await page.getByRole('button', { name: 'Skip', exact: true }).click();
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'it-works');
  await expect(picture).toContainText('http://shop answerspassed');
  expect(stored()).toMatchObject({ spec: { selector: { app: 'shop' } } });

  const command = page.getByRole('figure', { name: "This step's command" });
  await expect(command).toHaveCount(0);
  await stepLessonTo(page, 'how-many');
  await expect(command).toHaveText('$ kubectl delete pod -l app=cart --wait=false');
  await stepLessonTo(page, 'listed');
  await expect(command).toHaveText('$ kubectl get pods -l app=shop');
});

test('Enter in a blank moves on to one that is still empty', async () => {
  const page = await openAt('write-a-service');
  const { selector, port } = partsOf(page);
  await selector.fill('shop');
  await selector.press('Enter');
  await expect(port).toBeFocused();
});

test('back at a solved task, a wrong answer keeps the focus and never shows the next step', async () => {
  const page = await openPage('/?mode=playground', PROJECTOR);
  await openLessonFromPalette(page, builtInLesson('it-comes-back'));
  await stepLessonTo(page, 'write-a-deployment');
  page.session.set({ reducedMotion: false });
  const { status } = partsOf(page);
  const replicas = page.getByRole('textbox', { name: 'Value of spec.replicas' });
  await replicas.fill('3');
  await page.getByRole('textbox', { name: /image$/ }).fill('nginx:1.27');
  await replicas.press('Enter');
  await expect(page.getByText(/^Step 13 of/)).toBeVisible();
  const { session } = page;
  await page.eventually(() => session.state.playing || session.state.searching).toBe(false);
  await page.keyboard.press('PageUp');
  await expect(page.getByText(/^Step 12 of/)).toBeVisible();
  await page.eventually(() => session.state.playing || session.state.searching).toBe(false);

  const seen = new Set<number | undefined>();
  session.playhead.subscribe(() => {
    seen.add(asLessonStep(storyStepAt(session.storySteps, session.playhead.us))?.position.step);
  });
  await replicas.fill('2');
  await replicas.press('Enter');
  await expect(status).toContainText('Check failed');
  await page.eventually(() => session.playhead.isActing).toBe(false);
  expect([...seen]).not.toContain(13);
  await expect(replicas).toBeFocused();
});
