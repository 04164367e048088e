import { expect, test } from 'vitest';
import { COURSE } from '../../src/lessons/course.ts';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { leaveChapter } from './support/controls.ts';
import { expectPlace } from './support/places.ts';
import { promptOf, typeInPrompt } from './support/terminal.ts';

const FIRST_VISIT = { width: 1366, height: 768 };
const WITHOUT_MOTION = { ...FIRST_VISIT, media: ['prefers-reduced-motion: reduce'] };
const TO_THE_END =
  'admission store enqueue filter score choose bind deliver sandbox pull start status summary whatIf';

const sceneOf = (page: TestPage) => page.getByRole('region', { name: 'The path of Pod web' });
const button = (page: TestPage, name: string) => page.getByRole('button', { name });

test('the first page plays a Pod to Running, and hands its cluster to the Playground', async () => {
  const browser = new TestBrowser(WITHOUT_MOTION);
  browser.engineGate.hold();
  const page = await browser.open('/');
  // A click before the cluster has booted counts.
  await button(page, 'Run your first Pod').click();
  browser.engineGate.release();
  const scene = sceneOf(page);
  await expect(scene).toHaveAttribute('data-motion', 'request');
  await page.keyboard.press('PageUp');
  await expect(scene).toHaveAttribute('data-motion', 'submit');
  await page.keyboard.press('PageDown');
  for (const motion of TO_THE_END.split(' ')) {
    await page.keyboard.press('ArrowRight');
    await expect(scene).toHaveAttribute('data-motion', motion);
  }
  await expect(scene).toContainText('Running');
  await button(page, 'Details').click();
  await expect(page.getByText('The actual decision, without any changes that you tried.')).toBeVisible();

  await button(page, 'Continue in the Playground').click();
  await expect(promptOf(page)).toContainText('pod/web created');
  await typeInPrompt(page, 'get pods -o wide --no-headers');
  await leaveChapter(page);
  const output = promptOf(page).locator('pre');
  await expect(output).toContainText('Running');
  expect((await output.element()).textContent.trim().split('\n')).toEqual(
    Object.entries({ api: 2, auth: 1, cache: 3, db: 1, log: 2, web: 3 }).map(([app, node]) =>
      expect.stringMatching(new RegExp(`^${app}.*Running.*node-${node}`)),
    ),
  );
  expect(page.workers.filter(({ isTerminated }) => !isTerminated)).toHaveLength(1);
  await page.getByRole('radio', { name: 'Learn' }).click();
  await expect(button(page, 'Continue: Controllers and reconciliation')).toBeVisible();
});

test('the first page ends by explaining its switches, and leads to lesson 2', async () => {
  const page = await new TestBrowser(WITHOUT_MOTION).open('/');
  await button(page, 'Run your first Pod').click();
  await expect(sceneOf(page)).toHaveAttribute('data-motion', 'request');
  for (const motion of TO_THE_END.split(' ')) {
    await page.keyboard.press('ArrowRight');
    await expect(sceneOf(page)).toHaveAttribute('data-motion', motion);
  }
  await expect(page.getByRole('region', { name: 'What happens and why' })).toContainText(
    /A taint keeps out .* A cordon marks a node unschedulable/,
  );
  await button(page, 'Next lesson').click();
  await expect(page.locator('[data-lesson-id][data-step]')).toHaveAttribute('data-lesson-id', COURSE[1].id);
});

test('Learn offers lesson 1 until it is finished', async () => {
  const page = await new TestBrowser(WITHOUT_MOTION).open('/');
  await button(page, 'Run your first Pod').click();
  await expect(sceneOf(page)).toHaveAttribute('data-motion', 'request');
  await page.keyboard.press('ArrowRight');
  await button(page, 'All lessons').click();
  await expect(button(page, 'Start: Your first Pod')).toBeVisible();
});

test('the steps have distinct names and one tab stop', async () => {
  const page = await openPage('/', WITHOUT_MOTION);
  const steps = page.getByRole('list', { name: 'Steps of the decision' });
  const marks = steps.getByRole('button');
  await expect(marks.nth(14)).toBeEnabled();
  const names = marks.elements().map((mark) => mark.getAttribute('aria-label'));
  expect([...new Set(names)]).toEqual(names);
  expect(steps.locator('button[tabindex="0"]').elements()).toHaveLength(1);
});

test('saved work opens instead of the first page, which #intro still shows', async () => {
  const browser = new TestBrowser(FIRST_VISIT);
  const page = await browser.open('/');
  await expectPlace(page, 'first-page');
  await page.finish(page.session.kubectl('kubectl run mine --image=nginx:1.27'));
  await page.finish(page.session.saveNow());
  await page.close();

  const next = await browser.open('/');
  await expect(button(next, 'Undo')).toBeVisible();
  await expect(sceneOf(next)).toHaveCount(0);
  await next.goto('/?from=slides#intro');
  await expect(sceneOf(next)).toHaveAttribute('data-motion', 'submit');
});

test('skipping the first page at once does not run its Pod', async () => {
  const page = await openPage('/', FIRST_VISIT);
  await button(page, 'Skip to the Playground').click();
  await expect(promptOf(page)).toContainText('sample-apps.yaml');
  expect(page.session.state.branches.map(({ journal }) => journal.length)).toEqual([1]);
  const { trace, playhead } = page.session;
  const output = trace.logsOf('t1', playhead.us).filter(({ stream }) => stream === 'stdout');
  expect(output.map(({ text }) => text.split('/')[0])).toEqual(Array(5).fill('deployment.apps'));
});

test('Learn leads back to the first page, which does not replace the user’s work', async () => {
  const page = await openPage('/', FIRST_VISIT);
  await expect(sceneOf(page)).toHaveAttribute('data-motion', 'submit');
  await button(page, 'Skip to the Playground').click();
  await expect(promptOf(page)).toContainText('sample-apps.yaml');
  await button(page, 'Start empty').click();
  await typeInPrompt(page, 'create configmap mine');
  await expect(promptOf(page)).toContainText('configmap/mine created');

  await page.getByRole('radio', { name: 'Learn' }).click();
  await expect(page.getByRole('heading', { name: 'Kubernetes in 12 lessons' })).toBeVisible();
  await button(page, 'Start: Your first Pod').click();
  await expect(sceneOf(page)).toBeVisible();
  await button(page, 'Skip to the Playground').click();
  await expect(promptOf(page)).toContainText('configmap/mine created');
  await typeInPrompt(page, 'get pods');
  await expect(promptOf(page)).toContainText('No resources found');
});

test('the terminal stays folded after a reload, and a file opens from it without losing the draft', async () => {
  const page = await openPage('/', FIRST_VISIT);
  const editor = page.locator('.cm-content');
  await expect(sceneOf(page)).toHaveAttribute('data-motion', 'submit');
  await page.getByRole('radio', { name: 'Playground' }).click();
  await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  await page.getByRole('tab', { name: 'Editor' }).click();
  await editor.fill('# my draft');
  await page.getByRole('button', { name: 'Fold', exact: true }).click();
  await page.reload();
  await promptOf(page).getByRole('button', { name: 'sample-apps.yaml', exact: true }).click();
  await expect(editor).toContainText('kind: Deployment');
  await page.getByRole('treeitem', { name: /^sample-apps\.yaml/ }).click();
  await expect(editor).toHaveText('# my draft');
});

test('a link opens the first page at a step, and a reload stays at the current one', async () => {
  const page = await new TestBrowser(WITHOUT_MOTION).open('/#intro/6');
  await expect(sceneOf(page)).toHaveAttribute('data-motion', 'filter');
  await page.keyboard.press('ArrowRight');
  await expect(sceneOf(page)).toHaveAttribute('data-motion', 'score');
  await page.reload();
  await expect(sceneOf(page)).toHaveAttribute('data-motion', 'score');
});

test('a screen reader hears no English while the Chinese texts load', async () => {
  const page = await openPage('/', { ...FIRST_VISIT, preferences: { locale: 'zh-CN' } });
  await expect(page.locator('[role="log"] p').first()).toContainText(/\p{sc=Han}/u);
});
