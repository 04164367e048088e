/** Text in vi or nano that is not yet written when a task ends. */
import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { labsOf, runInLab, waitForLab } from './support/labs.ts';
import { openTab } from './support/controls.ts';
import { typeLine } from './support/terminal.ts';

const LIMIT_IN_SECONDS = 600;

const labWith = (command: string) =>
  [
    `checks:\n  made: { expect: { run: "${command}", prints: ['42'] } }\nsolutions: [ls]`,
    '--- en\n# Write the answer\n## task\nWrite it.\n## check.made\nThe file has the answer\n',
  ].join('\n');

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const passDeadline = (page: TestPage) => page.profile.clock.jump(LIMIT_IN_SECONDS * 1_000);

async function start(command = 'cat ~/answer'): Promise<TestPage> {
  const page = await openPage('/?mode=labs');
  const labs = ['one', 'two'].map((id) => ({ id, file: labWith(command) }));
  const quiz = {
    kubeOrreryAssignment: 1,
    title: 'Quiz',
    mode: 'exam',
    limitInSeconds: LIMIT_IN_SECONDS,
    labs,
  };
  await page.drop(new File([JSON.stringify(quiz)], 'quiz.json'));
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await button(page, 'Start').click();
  await waitForLab(page);
  return page;
}

async function edit(page: TestPage, line = 'vi answer', keys = 'i42'): Promise<void> {
  await typeLine(page, line);
  await expect(page.getByRole('textbox', { name: /^Editor: / })).toBeFocused();
  await page.keyboard.type(keys);
}

async function confirmSubmit(page: TestPage): Promise<void> {
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Submit/ })
    .click();
}

const savesOf = (page: TestPage) =>
  labsOf(page).tasks[0]?.attempt.actions.flatMap(({ action }) =>
    action.kind === 'editor' ? (action.save?.text ?? []) : [],
  );

async function expectPoints(page: TestPage, points: number): Promise<void> {
  await expect(page.getByRole('status').filter({ hasText: 'of 200 points' })).toContainText(
    `${points / 2}% ${points} of 200`,
  );
}

test('the teacher grades the text that was in vi when time ran out', async () => {
  const page = await start();
  await edit(page);
  passDeadline(page);
  await expectPoints(page, 100);
  await button(page, 'Save as file').click();
  await page.eventually(() => page.downloads).toHaveLength(1);
  const { run } = labsOf(page);
  const labs = run?.labs.map(({ id }) => ({ id, file: labWith('cat ~/answer') }));
  const quiz = JSON.stringify({ kubeOrreryAssignment: 1, title: 'Quiz', mode: 'exam', labs });
  await page.goto('/?mode=labs&page=grading');
  for (const file of [new File([quiz], 'quiz.json'), ...page.downloads])
    await page.locator('main input[type="file"]').setInputFiles(file);
  await expect(button(page, /^100 points\. Open the run of Ada/)).toBeVisible();
});

const ENDINGS: Readonly<Record<string, (page: TestPage) => Promise<unknown>>> = {
  async 'time runs out in another task'(page) {
    await button(page, /^Task 2:/).click();
    await waitForLab(page);
    passDeadline(page);
  },
  async 'time runs out after a reload'(page) {
    await page.reload();
    await waitForLab(page);
    await page.wait(2_000);
    passDeadline(page);
  },
  async 'time runs out while the tab is discarded'(page) {
    const { document, Event } = page.window;
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    page.window.dispatchEvent = () => true;
    await page.close();
    passDeadline(page);
    await page.reload();
  },
  async 'all tasks are submitted'(page) {
    await button(page, 'More actions').click();
    await page.getByRole('menuitem', { name: 'Submit all tasks' }).click();
    await confirmSubmit(page);
  },
  async 'its task is submitted'(page) {
    await button(page, 'Submit task').click();
    await confirmSubmit(page);
    await expect(page.locator('[data-verdict]')).toContainText('Passed');
    await expect(page.locator('[data-file-editor]')).toContainText('Saved');
    passDeadline(page);
  },
};

test.each(Object.entries(ENDINGS))('text in vi is graded when %s', async (_, end) => {
  const page = await start();
  await edit(page);
  await end(page);
  await expectPoints(page, 100);
});

test('the hand-in waits until grading has added the text', async () => {
  const page = await start();
  await edit(page);
  page.profile.engineGate.hold();
  passDeadline(page);
  await expect(page.getByRole('heading', { name: 'Results' })).toBeVisible();
  await expect(button(page, 'Save as file')).toHaveCount(0);
  page.profile.engineGate.release();
  await expect(button(page, 'Save as file')).toBeVisible();
});

test('text in nano on a node is graded', async () => {
  const page = await start('ssh node-1 cat /root/answer');
  await runInLab(page, 'ssh node-1');
  await edit(page, 'nano /root/answer', '42');
  passDeadline(page);
  await expectPoints(page, 100);
});

test('of two terminals, the text that would lower the grade is left out', async () => {
  const page = await start('cat ~/answer ~/kept | tr -cd 0-9a-z');
  await runInLab(page, 'echo 2 > kept');
  await edit(page, 'vi kept', 'ddioops');
  await openTab(page, 'Terminal 2');
  await page.locator('[data-session="t2"] .xterm-helper-textarea').focus();
  await page.keyboard.type('vi answer\n');
  await expect(page.getByRole('textbox', { name: 'Editor: ~/answer' })).toBeFocused();
  await page.keyboard.type('i4');
  passDeadline(page);
  await expectPoints(page, 100);
  expect(savesOf(page)).toEqual(['4\n']);
});

test.each([
  ['vi answer', 'i42\x1b:q!\n', []],
  ['vi draft; echo 42 > answer', 'inotes', ['notes\n']],
  ['kubectl edit namespace default', 'i# 42', []],
])('the end of the task does not finish "%s" for the student', async (line, keys, saves) => {
  const page = await start();
  const [first, rest] = keys.split('\x1b');
  await edit(page, line, first);
  await page.keyboard.press('Escape');
  if (rest !== undefined) await page.keyboard.type(rest);
  passDeadline(page);
  await expectPoints(page, 0);
  expect(savesOf(page)).toEqual(saves);
});
