/** The ways between the page's places, one case each. `place-walk` combines them at random. */
import { expect, test } from 'vitest';
import { openPage, PLAYGROUND, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { runningLesson } from './support/lessons.ts';
import { choose, expectPlace, recordScreens } from './support/places.ts';
import { promptOf, runInTerminal, terminalOf, typeInPrompt } from './support/terminal.ts';

const addressOf = (page: TestPage): string => page.url().replace('http://localhost/', '');

async function travel(page: TestPage, entries: number): Promise<void> {
  await page.input(() => page.window.history.go(entries));
  await page.wait(50);
}

test('a newcomer’s first click on Learn shows the course, also once the cluster has booted', async () => {
  const browser = new TestBrowser();
  browser.engineGate.hold();
  const page = await browser.open('/');
  await expectPlace(page, 'first-page');
  await choose(page, 'Learn');
  await expectPlace(page, 'learn');
  browser.engineGate.release();
  await page.eventually(() => page.session.state.engine).toBe('ready');
  await page.wait(1_000);
  await expect(page.getByRole('main')).toContainText('Kubernetes in 12 lessons');
  expect([addressOf(page), page.window.document.title]).toEqual(['?mode=learn', 'Learn · Kube Orrery']);

  await travel(page, -1);
  await expectPlace(page, 'first-page');
  expect(addressOf(page)).toBe('');
});

test('after a lesson and a reload, Playground leads to the user’s work, and Back to the lesson', async () => {
  const page = await openPage();
  await runInTerminal(page, 'kubectl create configmap mine');
  await page.goto(`${PLAYGROUND}#first-pod:2`);
  await expect(page.getByText(/^Step 2 of/)).toBeVisible();
  expect(addressOf(page)).toBe('#first-pod:2');
  await page.reload();
  await expect(page.getByText(/^Step 2 of/)).toBeVisible();
  expect(page.session.state.branches).toHaveLength(1 + Number(page.session.state.branch !== 'main'));

  await choose(page, 'Playground');
  await expectPlace(page, 'playground');
  await expect(terminalOf(page)).toContainText('configmap/mine created');
  await travel(page, -1);
  await expect(page.getByText(/^Step 2 of/)).toBeVisible();
  expect(page.window.document.title).toMatch(/^Your first Pod.* · Kube Orrery$/);
});

test('a lesson’s link shows its title and progress, and then the lesson', async () => {
  const browser = new TestBrowser();
  browser.engineGate.hold();
  const page = await browser.open('/#it-comes-back:3');
  await expect(page.locator('[data-place-cover]')).toContainText('Controllers and reconciliation');
  await expect(page.getByRole('progressbar')).toBeVisible();
  const screens = recordScreens(page);
  browser.engineGate.release();
  await expect(page.getByText(/^Step 3 of/)).toBeVisible();
  expect(screens).toEqual(['lesson loading', 'lesson ready']);
});

test('a command in What if runs there, and never in the lesson', async () => {
  const page = await openPage('/#it-comes-back:3');
  await expect(page.getByText(/^Step 3 of/)).toBeVisible();
  await page.keyboard.press('p');
  const journal = () =>
    page.session.state.branches.find(({ id }) => id === page.session.state.branch)?.journal;
  const before = journal();

  await page.getByRole('button', { name: 'What if…?' }).click();
  await typeInPrompt(page, 'kubectl delete deployment shop');
  await expect(promptOf(page)).toContainText('deleted');
  await typeInPrompt(page, 'sleep 600');
  await typeInPrompt(page, 'kubectl create configmap late');
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(page.getByText(/^Step 3 of/)).toBeVisible();
  await page.wait(2_000);
  expect(journal()).toEqual(before);
  await page.keyboard.press('PageDown');
  await expect(runningLesson(page)).not.toHaveAttribute('data-step', '');
  expect(JSON.stringify(page.session.state.branches)).not.toContain('configmap late');
});

test('every section has an address that survives a reload', async () => {
  const page = await openPage();
  await runInTerminal(page, 'kubectl create configmap mine');
  for (const [section, kind, address] of [
    ['Architecture', 'architecture', '?mode=playground&view=architecture'],
    ['Labs', 'labs', '?mode=labs'],
    ['Architecture', 'architecture', '?view=architecture'],
    ['Playground', 'playground', '?mode=playground'],
  ] as const) {
    await choose(page, section);
    await expectPlace(page, kind);
    expect(addressOf(page)).toBe(address);
    await page.reload();
    await expectPlace(page, kind);
  }
  await expect(terminalOf(page)).toContainText('configmap/mine created');
  await page.goto('/');
  await expectPlace(page, 'playground');
});

test('a place whose engine fails says so, and can be tried again', async () => {
  const browser = new TestBrowser();
  browser.engineBreaksOn = ({ kind }) => kind === 'start';
  const page = await browser.open('/#first-pod:2');
  await expect(page.getByRole('alert')).toContainText('The simulator stopped before the cluster was ready.');
  browser.engineBreaksOn = () => false;
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByText(/^Step 2 of/)).toBeVisible();
});
