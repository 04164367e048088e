/** End-to-end tests of commands that wait, are skipped, typed ahead and replayed, and of a lesson's task. */
import { lessonFolders, readLessonFolder } from '../scripts/build/lesson-files.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

const { lesson: LESSON } = readLessonFolder(
  lessonFolders().find((folder) => folder.endsWith('let-in-not-drawn-in')) ?? '',
);

test.describe('with the panels open', () => {
  test.use({ depth: 2 });

  test('a paused command is skipped, the queued one follows, and the first is replayed', async ({
    stage: page,
  }) => {
    const terminal = terminalOf(page);
    await typeLine(page, 'create configmap a');
    await typeLine(page, 'get configmap a -o name');
    await expect(terminal).toContainText('Slow motion: the');
    await page.evaluate(() => window.__orrery.playhead.pause());
    await expect(terminal).toContainText('Paused. The command continues when time does.');
    await expect(terminal).toContainText('queued: get configmap a -o name');

    const skip = page.locator('[data-session]').getByRole('button', { name: 'Skip ahead' });
    await skip.click();
    await expect(terminal).toContainText('configmap/a created');
    await expect(terminal).toContainText('$ kubectl get configmap a -o name');
    await skip.click();
    await expect(page.locator('[data-session="t1"]')).toHaveAttribute('data-running', 'false');

    await page.keyboard.press('Tab');
    await expect(page.getByRole('button', { name: 'Replay: kubectl create configmap a' })).toBeFocused();
    await page.keyboard.press('Enter');
    const command = page.locator('[data-replayed-command]');
    await expect(command).toContainText('kubectl create configmap a');
    await expect(page.getByRole('region', { name: 'Replay', exact: true })).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(command).toHaveCount(0);
    await expect(terminal).toContainText('$ kubectl get configmap a -o name');
  });
});

test.describe('at Story depth', () => {
  test.use({ depth: 1 });

  test('looking around leaves a task open with its hints, and the outcome solves it', async ({
    stage: page,
  }) => {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(LESSON.texts.en.title);
    await page.getByRole('option', { name: LESSON.texts.en.title }).first().click();
    const lesson = page.locator('[data-step]');
    await expect(lesson).toBeAttached();
    await page.evaluate(() => window.__orrery.playhead.pause());
    for (const { text } of LESSON.steps.slice(1, LESSON.steps.findIndex(({ kind }) => kind === 'try') + 1)) {
      await page.keyboard.press('PageDown');
      await expect(lesson).toHaveAttribute('data-step', text);
    }
    await page.getByRole('button', { name: 'Hint 1 of 3' }).click();
    await page.getByRole('button', { name: 'Open the terminal' }).click();
    await typeLine(page, 'get nodes -o name');
    await expect(terminalOf(page)).toContainText('node/node-3');
    await expect(page.getByRole('button', { name: 'Hint 2 of 3' })).toBeVisible();
    await expect(lesson).toHaveAttribute('data-step', 'mark-it');

    await typeLine(page, 'label nodes node-3 gpu=yes');
    await expect(terminalOf(page)).toContainText('node/node-3 labeled');
    await expect(page.getByText('Solved with one command.')).toBeVisible();
    await expect(terminalOf(page)).not.toContainText('^C');
  });
});
