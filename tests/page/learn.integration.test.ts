import { expect, test } from 'vitest';
import { lessonCards } from '../../src/lessons/catalog.ts';
import type { Locator } from './driver/locator.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { builtInLesson, runningLesson } from './support/lessons.ts';

const button = (page: TestPage, name: string | RegExp): Locator => page.getByRole('button', { name });
const lesson = (page: TestPage, id: string): Locator => page.locator(`main [data-lesson="${id}"]`);
const resultsOf = (page: TestPage): Locator => page.getByRole('list', { name: 'Results' });

async function openLearn(): Promise<TestPage> {
  const page = await openPage('/?mode=playground', { media: ['prefers-reduced-motion: reduce'] });
  await page.getByRole('radio', { name: 'Learn' }).click();
  await expect(page.getByRole('heading', { name: 'Kubernetes in 12 lessons' })).toBeVisible();
  return page;
}

test('a lesson has the same name and number in the list, its details, the palette and the top bar', async () => {
  const page = await openLearn();
  await expect(page.locator('main li [data-lesson]')).toHaveCount(12);
  await expect(lesson(page, 'first-page')).toContainText('Your first Pod Lesson 1 ·');
  await expect(lesson(page, 'it-comes-back')).toContainText('Controllers and reconciliation Lesson 2 ·');
  await button(page, /^Workloads/).click();
  await expect(lesson(page, 'first-pod')).toContainText('Lesson 13 ·');

  await button(page, 'Details: Controllers and reconciliation').click();
  const details = page.getByRole('dialog', { name: 'Controllers and reconciliation' });
  await expect(details).toContainText(/Lesson 2 ·.*Questions it answers.*Exam topics/);
  await details.getByRole('button', { name: 'Lesson 13 · Your first Pod' }).click();
  await expect(page.getByRole('dialog', { name: /^Your first Pod/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Details: Controllers and reconciliation')).toBeFocused();

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('lesson 2');
  await expect(page.getByRole('option').first()).toContainText(/Controllers and reconciliation.*Lesson 2$/);
  await page.keyboard.press('Escape');

  await lesson(page, 'first-page').focus();
  await page.keyboard.press('ArrowRight');
  await expect(lesson(page, 'it-comes-back')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(runningLesson(page)).toHaveAttribute('data-lesson-id', 'it-comes-back');
  await expect(page.getByRole('banner')).toContainText('Lesson 2 · Controllers and reconciliation');
});

test('results replace the course only while a search or a filter is in use', async () => {
  const page = await openLearn();
  const course = page.getByRole('heading', { name: 'Run it' });
  await page.getByRole('searchbox').fill('do my images still run without dockershim?');
  await expect(resultsOf(page).getByRole('listitem').first()).toContainText('Container runtimes');
  await expect(course).toHaveCount(0);
  await page.getByRole('searchbox').fill('OOMKilled but node has free memory');
  await expect(page.getByRole('note', { name: 'From the glossary' })).toContainText('OOMKilled');
  await page.getByRole('searchbox').fill('xyzzy');
  await expect(page.getByRole('main')).toContainText('No lesson matches “xyzzy”');
  await button(page, 'Back to all lessons').click();
  await expect(course).toBeVisible();

  await button(page, 'Filters').click();
  await expect(course).toBeVisible();
  await page.getByRole('radio', { name: 'CKAD' }).click();
  await button(page, /^Networking, 20% of the exam/).click();
  await expect(lesson(page, 'an-ingress-and-nobody')).toBeVisible();
  await expect(lesson(page, 'it-comes-back')).toHaveCount(0);
  await page.getByRole('combobox', { name: 'Time' }).selectOption('15');
  await expect(lesson(page, 'service-types')).toBeVisible();
  await expect(lesson(page, 'an-ingress-and-nobody')).toHaveCount(0);
  await button(page, 'Filters').click();
  await expect(course).toBeVisible();

  await button(page, 'Playlists').click();
  await expect(page.getByRole('dialog', { name: 'Playlists' })).toBeVisible();
});

test('the count of finished lessons includes lesson 1', async () => {
  const page = await openLearn();
  const lessons = { 'first-page': { done: true }, 'it-comes-back': { done: true } };
  const text = JSON.stringify({ kind: 'kube-orrery.lessons', version: 1, lessons });
  await page.locator('main footer input[type="file"]').setInputFiles(new File([text], 'progress.json'));
  await page.getByRole('main').getByRole('button', { name: 'Clear', exact: true }).click();
  await page.getByRole('main').getByRole('button', { name: 'Undo' }).click();
  await expect(page.locator('main footer')).toContainText(`2 of ${lessonCards.length + 1} done`);
});

test('imported progress moves the primary button, can be cleared and restored, and continues at its step', async () => {
  const page = await openLearn();
  await expect(button(page, 'Start: Your first Pod')).toBeVisible();
  const lessons = { 'it-comes-back': { done: true }, 'which-pods-are-mine': { step: 3 } };
  const text = JSON.stringify({ kind: 'kube-orrery.lessons', version: 1, lessons });
  await page.locator('main footer input[type="file"]').setInputFiles(new File([text], 'progress.json'));
  await expect(button(page, 'Continue: The scheduler')).toBeVisible();
  await page.getByRole('main').getByRole('button', { name: 'Clear', exact: true }).click();
  await expect(button(page, 'Start: Your first Pod')).toBeVisible();
  await page.getByRole('main').getByRole('button', { name: 'Undo' }).click();

  await expect(lesson(page, 'which-pods-are-mine')).toContainText('step 3/');
  await lesson(page, 'which-pods-are-mine').click();
  await expect(runningLesson(page)).toHaveAttribute(
    'data-step',
    builtInLesson('which-pods-are-mine').steps[2]?.text ?? '',
  );
});
