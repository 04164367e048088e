/** An author opens lesson files in the editor, corrects them and shares them. */
import { expect, test } from 'vitest';
import { readLabFile } from '../../src/ui/labs/assignments/load-assignment.ts';
import { openPage, PLAYGROUND } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { openPaused } from './support/paused.ts';
import { runAndAdvance } from './support/time.ts';

const LESSON = `minutes: 2
goal:
  - { object: pods/default/web }
steps:
  - question: intro
  - break: stop
    offer:
      - { text: stop-button, stop: kube-scheduler/cp-1 }
  - say: stopped
  - predict: phase
    choose: [Pending, Running]
    answer: { field: status.phase, of: pods/default/web, at: created }
  - say: created
    do: { kubectl: "run web --image=nginx:1.27" }
    wait: 3s
  - check: who
    click: part
    answer: { sender: { message: POST, about: "*/pods*" } }
  - end: summary
--- en
# Mine

a subtitle
${[
  'intro',
  'stop',
  'stop-button',
  'stopped',
  'phase',
  'phase.after',
  'created',
  'who',
  'who.after',
  'summary',
]
  .map((id) => `\n## ${id}\nWhy?\n`)
  .join('')}`;

const button = (page: TestPage, name: string) => page.getByRole('button', { name, exact: true });
const field = (page: TestPage, name: string) => page.getByRole('textbox', { name, exact: true });
const edit = (page: TestPage, text: string) =>
  page
    .getByRole('dialog')
    .locator('input[type="file"]')
    .setInputFiles(new File([text], 'mine.lesson'));

async function openEditor(text: string): Promise<TestPage> {
  const page = await openPage(PLAYGROUND);
  await page.input(() => page.session.set({ overlay: 'lesson-maker' }));
  await expect(button(page, 'Open lesson…')).toBeVisible();
  await edit(page, text);
  return page;
}

test('a draft that files have replaced can be restored, also after a reload', async () => {
  const page = await openEditor(LESSON);
  await field(page, 'Title').fill('An hour of work');
  for (const title of ['Second', 'Third']) {
    await edit(page, LESSON.replace('# Mine', `# ${title}`));
    await expect(field(page, 'Title')).toHaveValue(title);
  }
  await page.reload();
  await page.input(() => page.session.set({ overlay: 'lesson-maker' }));
  for (const title of ['An hour of work', 'Third']) {
    await button(page, 'Restore previous draft').click();
    await expect(field(page, 'Title')).toHaveValue(title);
  }
});

test('the editor asks before a third draft displaces the previous one', async () => {
  const page = await openEditor(LESSON);
  await field(page, 'Title').fill('Monday');
  await edit(page, LESSON);
  await expect(field(page, 'Title')).toHaveValue('Mine');
  await field(page, 'Title').fill('Tuesday');
  await edit(page, LESSON);
  await expect(page.getByRole('alert')).toContainText('“Monday”');
  await button(page, 'Cancel').click();
  await button(page, 'Restore previous draft').click();
  await expect(field(page, 'Title')).toHaveValue('Monday');

  await edit(page, LESSON);
  await button(page, 'Discard and continue').click();
  await expect(field(page, 'Title')).toHaveValue('Mine');
  await button(page, 'Restore previous draft').click();
  await expect(field(page, 'Title')).toHaveValue('Monday');
});

test('a stray step is removed and comes back with its text, but not one that others need', async () => {
  const stray = '  - say: typo\n    do: { kubectl: get podz }\n';
  const page = await openEditor(
    `${LESSON.replace('  - check: who', `${stray}$&`)}\n## typo\nMy own words.\n`,
  );
  await button(page, 'Remove step').click();
  await expect(page.getByRole('dialog')).not.toContainText('get podz');
  await expect(button(page, 'Preview')).toBeEnabled();
  await button(page, 'Remove question').first().click();
  await page.getByRole('combobox', { name: 'View', exact: true }).first().selectOption('objects');
  await page.keyboard.press('Escape');
  await page.input(() => page.session.set({ overlay: 'lesson-maker' }));
  for (let i = 0; i < 3; i += 1) await button(page, 'Undo').click();
  await expect(page.getByRole('dialog')).toContainText('My own words.');
  await expect(button(page, 'Undo')).toHaveCount(0);
});

test('a preview leads back to the editor', async () => {
  const page = await openEditor(LESSON);
  await button(page, 'Preview').click();
  await button(page, 'Back to the editor').click();
  await expect(field(page, 'Title')).toHaveValue('Mine');
  expect(page.session.state.place.kind).toBe('playground');
});

test('a mistake that the editor has no field for leads to a text editor', async () => {
  const page = await openPage(PLAYGROUND);
  await page.drop(new File([LESSON.replace('    wait', '\twait')], 'mine.lesson'));
  await expect(page.getByRole('dialog')).toContainText(/mine\.lesson:15 invalid YAML.*text editor/);
  await expect(button(page, 'Fix in the editor')).toHaveCount(0);

  await edit(page, LESSON.replace('  - end', '\t- end'));
  await expect(page.getByRole('alert')).toContainText(/^mine\.lesson:19 invalid YAML: [^:]+$/);

  await edit(page, LESSON.replace('wait', 'wiat'));
  await expect(page.getByRole('dialog')).toContainText(/text editor.*Line \d+: unknown key "wiat"/);
});

test('the editor shows a draft in the language that it is written in', async () => {
  const page = await openEditor(LESSON);
  await expect(field(page, 'Title')).toHaveValue('Mine');
  await edit(page, LESSON.replace('--- en\n# Mine', '--- zh-CN\n# 我的课'));
  await expect(field(page, 'Title')).toHaveValue('我的课');
});

test('a broken file that is dropped on the open editor says why it does not open', async () => {
  const page = await openEditor(LESSON);
  await expect(field(page, 'Title')).toHaveValue('Mine');
  await page.drop(new File([LESSON.replace('wait', 'wiat')], 'other.lesson'));
  await expect(page.getByRole('dialog')).toContainText('other.lesson:15 unknown key "wiat"');
});

test("the editor shows a step's wait, lists each choice once, and keeps them on Escape", async () => {
  const page = await openEditor(LESSON);
  await expect(page.getByRole('dialog')).toContainText('Then 3s of simulated time passes.');
  await field(page, 'Choices, separated by commas').fill('Pending, Running, Pending');
  await field(page, 'Title').click();
  await expect(field(page, 'Choices, separated by commas')).toHaveValue('Pending, Running');

  await field(page, 'Choices, separated by commas').fill('Pending, Running, Failed');
  await page.keyboard.press('Escape');
  await page.input(() => page.session.set({ overlay: 'lesson-maker' }));
  await expect(field(page, 'Choices, separated by commas')).toHaveValue('Pending, Running, Failed');
});

test('Share says that a link does not contain a lesson from a file', async () => {
  const page = await openPage(PLAYGROUND);
  await page.drop(new File([LESSON], 'mine.lesson'));
  await expect(page.getByText(/^Step \d of/)).toBeVisible();
  await button(page, 'Share this moment').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('The link and the embed do not contain your lesson');
  expect(await dialog.text()).not.toMatch(/whole state|for everyone/);
});

test('another question type replaces only the texts that the author has not changed', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create deployment web --image=nginx', 10_000_000);
  await page.input(() => page.session.set({ overlay: 'lesson-maker' }));
  await button(page, 'Create from this session').click();
  const question = field(page, 'Question').nth(1);
  await question.fill('How many replicas do you expect?');
  await page.getByRole('combobox', { name: 'Question type' }).first().selectOption('creator');
  await expect(field(page, 'Text shown with the answer').first()).toHaveValue('{answer} did.');
  await expect(question).toHaveValue('How many replicas do you expect?');
});

test('a lesson whose choices lack the correct answer is not called complete', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create deployment web --image=nginx', 10_000_000);
  await page.input(() => page.session.set({ overlay: 'lesson-maker' }));
  await button(page, 'Create from this session').click();
  for (const name of ['Title', 'Subtitle', 'Caption']) await field(page, name).last().fill('Text');
  await expect(page.getByRole('dialog')).toContainText('The lesson is complete.');
  await field(page, 'Choices, separated by commas').first().fill('4, 5');
  await field(page, 'Title').click();
  await expect(page.getByRole('dialog')).toContainText('The lesson plays, but has 1 warning.');
  await expect(page.getByRole('dialog')).toContainText('when 1 Pod of web is Running');
});

test('saving a lesson updates the copy that playlists play', async () => {
  const page = await openEditor(LESSON);
  await button(page, 'Preview').click();
  await button(page, 'Back to the editor').click();
  await field(page, 'Question').first().fill('Is this the new text?');
  await button(page, 'Save as file').click();
  await page.input(() => page.session.set({ overlay: 'playlists' }));
  await button(page, 'New playlist').click();
  await button(page, 'Add: Lesson').click();
  await page.getByRole('combobox', { name: 'Lesson', exact: true }).selectOption('~mine');
  await expect(page.getByRole('dialog')).toContainText('1. Is this the new text?');
});

test("a playlist's link says that it does not contain a lesson from a file", async () => {
  const page = await openPage(PLAYGROUND);
  await page.drop(new File([LESSON], 'mine.lesson'));
  await expect(page.getByText(/^Step \d of/)).toBeVisible();
  await page.input(() => page.session.set({ overlay: 'playlists' }));
  await button(page, 'New playlist').click();
  await button(page, 'Add: Lesson').click();
  await page.getByRole('combobox', { name: 'Lesson', exact: true }).selectOption('~mine');
  await button(page, 'Get link').click();
  await expect(page.getByRole('dialog')).toContainText('do not contain your own lessons');
  await expect(page.getByRole('dialog')).toContainText('works only on this computer');
});

test('an assignment refuses a lesson file and says what it is', async () => {
  await expect(readLabFile(new File([LESSON], 'mine.lesson'))).rejects.toMatchObject({
    text: { code: 'assignment.bad.lesson' },
  });
});

test('Share names the header that an embed needs from its host', async () => {
  const page = await openPage(PLAYGROUND);
  await button(page, 'Share this moment').click();
  await page.getByText('Embed in a web page').click();
  await expect(page.getByRole('dialog')).toContainText('Access-Control-Allow-Origin: *');
});
