/** Lessons, the tour and What if leave the Playground as it was, and each has a way back. */
import { expect, test } from 'vitest';
import { DEFAULT_WORLD } from '../../src/protocol/default-world.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { resetCluster } from './support/controls.ts';
import { runningLesson, stepLessonTo } from './support/lessons.ts';
import { choose, expectPlace } from './support/places.ts';
import { promptOf, terminalOf } from './support/terminal.ts';
import { actionCount } from './support/time.ts';

const PROJECTOR = { width: 1280, height: 720, media: ['prefers-reduced-motion: reduce'] };
const TASKS = [
  { link: '/#it-comes-back:12', wrong: ['3', 'ngnix:1.27'], right: ['3', 'nginx:1.27'], next: 'from-a-file' },
  { link: '/#how-the-scheduler-chooses:12', wrong: ['200'], right: ['200m'], next: 'reserved' },
] as const;

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name });
const branchButton = (page: TestPage) => button(page, /^Branch: /);

async function applyAnswer(page: TestPage, values: readonly string[]): Promise<void> {
  const blanks = page.getByRole('textbox', { name: /^Value of / });
  for (const [i, value] of values.entries()) await blanks.nth(i).fill(value);
  await button(page, /^Apply$/).click();
}

/** Returns a set that gets the ID of every banner from now on, however briefly it is shown. */
function recordBanners({ session }: TestPage): ReadonlySet<string> {
  const ids = new Set<string>();
  session.store.subscribe(({ banners }) => banners.forEach(({ id }) => ids.add(id)));
  return ids;
}

async function openTour(): Promise<TestPage> {
  const page = await openPage('/?view=architecture', PROJECTOR);
  await expectPlace(page, 'architecture');
  await button(page, 'Guided tour').click();
  await expectPlace(page, 'architecture');
  await expect(page.getByText('kube-apiserver is the center').first()).toBeVisible();
  await page.keyboard.press('PageDown');
  return page;
}

async function expectEmptyPlayground(page: TestPage): Promise<void> {
  await choose(page, 'Playground');
  await expectPlace(page, 'playground');
  expect([page.session.state.world, actionCount(page)]).toEqual([DEFAULT_WORLD.preset, 0]);
  await expect(branchButton(page)).toHaveCount(0);
}

test('lessons with a wrong and then a right answer leave no branch menu and no branch banner', async () => {
  const page = await openPage('/?mode=learn', PROJECTOR);
  for (const { link, wrong, right, next } of TASKS) {
    await page.goto(link);
    await expectPlace(page, 'lesson');
    const banners = recordBanners(page);
    await applyAnswer(page, wrong);
    await expect(page.getByRole('group', { name: /^Your turn/ })).toContainText('Check failed');
    await applyAnswer(page, right);
    await expect(runningLesson(page)).toHaveAttribute('data-step', next);
    await stepLessonTo(page, 'your-app');
    await button(page, 'Open in Playground').click();
    await expectPlace(page, 'playground');
    await expect(page.getByRole('region', { name: 'Time' })).toBeVisible();
    await expect(branchButton(page)).toHaveCount(0);
    expect([...banners]).not.toContain('branch');
  }

  await resetCluster(page);
  await expect(branchButton(page)).toContainText('2 of 2');

  // Every stored branch can still be opened.
  const count = page.session.state.branches.length;
  await button(page, /^Cluster: /).click();
  await button(page, `Show all ${count} branches`).click();
  const branches = page.getByRole('region', { name: 'All branches' }).getByRole('button');
  await expect(branches).toHaveCount(count);
  await branches.nth(2).click();
  await expectPlace(page, 'lesson');
  await expect(runningLesson(page)).toHaveAttribute('data-lesson-id', 'it-comes-back');
});

test('deleting a fork of a lesson’s copy leads back to that copy', async () => {
  const page = await openPage('/#it-comes-back:14', PROJECTOR);
  await expectPlace(page, 'lesson');
  await button(page, 'Open in Playground').click();
  await expectPlace(page, 'playground');
  const { branch } = page.session.state;
  await page.finish(page.session.fork('mine'));
  await expect(branchButton(page)).toContainText('mine 2 of 2');
  await branchButton(page).click();
  await page.getByRole('menuitem', { name: 'Delete this branch' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete this branch' }).click();
  await expect(branchButton(page)).toHaveCount(0);
  expect(page.session.state.branch).toBe(branch);
});

test('after Architecture, the Playground has an empty cluster of its own', async () => {
  const page = await openPage('/?view=architecture', PROJECTOR);
  await expectPlace(page, 'architecture');
  await expectEmptyPlayground(page);
});

test('What if leads back to its step of the tour, and its copy does not become the Playground', async () => {
  const page = await openTour();
  const step = page.session.state.place;
  await button(page, 'What if…?').click();
  await expectPlace(page, 'what-if');
  await expect(branchButton(page)).toHaveCount(0);
  await expect(promptOf(page)).toBeVisible();
  await button(page, 'Back to the tour').click();
  await expectPlace(page, 'architecture');
  expect(page.session.state.place).toEqual(step);

  await button(page, 'What if…?').click();
  await expectPlace(page, 'what-if');
  await expectEmptyPlayground(page);
  await expect(terminalOf(page)).toBeVisible();
});

test('What if has one way back to its lesson, in and outside Present, with the terminal open or folded', async () => {
  const page = await openPage('/#it-comes-back:14', PROJECTOR);
  const back = button(page, 'Back to the lesson');
  await expectPlace(page, 'lesson');
  await page.keyboard.press('p');
  await button(page, 'What if…?').click();
  await expectPlace(page, 'what-if');
  await expect(back).toHaveCount(1);
  await button(page, /^Terminal$/).click();
  await expect(terminalOf(page)).toBeVisible();
  await expect(back).toHaveCount(1);
  await button(page, 'Tools').click();
  await button(page, 'Stop presenting').click();
  await expect(back).toHaveCount(1);
  await button(page, 'Fold').click();
  await back.click();
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'your-app');
});
