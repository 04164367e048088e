/** Where the focus goes when a view opens, or when the control that had it is gone. */
import { expect, test } from 'vitest';
import type { Locator } from './driver/locator.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { builtInLesson, openLessonFromPalette, stepLessonTo } from './support/lessons.ts';
import { openPaused } from './support/paused.ts';
import { buttonOf } from './support/regions.ts';
import { runInTerminal, typeLine } from './support/terminal.ts';

const LAPTOP = { width: 1280, height: 720, media: ['prefers-reduced-motion: reduce'] };
const LESSON = builtInLesson('which-pods-are-mine');

async function pressByKeyboard(page: TestPage, control: Locator): Promise<void> {
  await page.keyboard.press('Shift');
  await control.focus();
  await page.keyboard.press('Enter');
}

async function openQuestion(): Promise<TestPage> {
  const page = await openPage('/?mode=playground', LAPTOP);
  await openLessonFromPalette(page, LESSON);
  await stepLessonTo(page, LESSON.steps[1]?.text ?? '');
  return page;
}

test('after an answer, Next has the focus', async () => {
  const page = await openQuestion();
  await pressByKeyboard(page, buttonOf(page, '4'));
  await expect(buttonOf(page, 'Next')).toBeFocused();
});

test('after a click on an answer, nothing takes the focus, so that Space plays', async () => {
  const page = await openQuestion();
  await buttonOf(page, '4').click();
  await expect(page.getByRole('button', { name: 'Just show me' })).toBeHidden();
  await page.wait(1000);
  await expect(page.locator('body')).toBeFocused();
});

test('when the Pod filter closes, the scene has the focus', async () => {
  const page = await openPage('/?mode=playground', LAPTOP);
  await expect(page.getByRole('application', { name: 'Cluster' })).toBeVisible();
  await page.locator('#map').focus();
  await page.keyboard.press('/');
  await expect(page.getByLabel('Filter Pods')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.locator('#map')).toBeFocused();
});

test('Enter on the featured lab that is already selected leads to its start button', async () => {
  const page = await openPage('/?mode=labs', LAPTOP);
  await pressByKeyboard(page, page.getByRole('button', { name: /^Start here/ }));
  await expect(buttonOf(page, 'Start practice')).toBeFocused();
});

test('a sheet opens with the focus on the box that scrolls', async () => {
  const page = await openPaused();
  await page.locator('#map').press('?');
  const sheet = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(sheet.locator(':focus')).toContainText('Play or pause');
});

test('a click beside the terminal’s rows leaves the cursor in it, so that typing runs no shortcuts', async () => {
  const page = await openPage();
  await page.getByText('This is your own cluster.').click();
  await expect(page.getByRole('textbox', { name: 'Type a kubectl command.' })).toBeFocused();
});

test('kubectl edit puts the cursor in the Editor', async () => {
  const page = await openPaused();
  await runInTerminal(page, 'kubectl edit service kubernetes');
  await expect(page.locator('.cm-content')).toBeFocused();
});

test.each(['Browser', 'Events'])('the palette’s %s takes the focus to its panel', async (name) => {
  const page = await openPaused();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill(name);
  await page.getByRole('option', { name, exact: true }).first().click();
  await expect(page.getByRole('tabpanel', { name })).toBeFocused();
});

test('Esc in the palette returns the cursor to the terminal, so that typing runs no shortcuts', async () => {
  const page = await openPaused();
  const terminal = page.getByRole('textbox', { name: 'Type a kubectl command.' });
  await terminal.press('Control+k');
  await expect(page.getByRole('combobox')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(terminal).toBeFocused();
});

test('T leads to vi while it covers the terminal', async () => {
  const page = await openPage('/?mode=playground');
  const editor = page.getByRole('textbox', { name: 'Editor: ~/notes' });
  await typeLine(page, 'vi notes');
  await expect(editor).toBeFocused();
  await page.locator('#map').press('t');
  await expect(editor).toBeFocused();
});

test('Enter on Clients takes the focus to the panel that opens', async () => {
  const page = await openPaused();
  await runInTerminal(page, 'k create deployment web --image=nginx:1.27; k expose deployment web --port=80');
  await pressByKeyboard(page, page.getByRole('button', { name: /^Clients/ }));
  await expect(page.locator('[data-evidence-panel]')).toBeFocused();
});
