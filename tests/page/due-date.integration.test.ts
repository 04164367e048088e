/** Lateness depends on when the work was finished, and not on when the hand-in was made. */
import { expect, test } from 'vitest';
import { OWN_LAB } from '../../src/ui/labs/assignments/testing/samples.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { waitForLab } from './support/labs.ts';

const HOUR_IN_MS = 3_600_000;
/** The browser's clock starts at 09:00. */
const ASSIGNMENT = {
  kubeOrreryAssignment: 1,
  title: 'Quiz',
  mode: 'exam',
  due: '2026-01-15T10:00:00Z',
  labs: ['one', 'two'].map((id) => ({ id, file: OWN_LAB })),
};

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const fileOf = (json: object) => new File([JSON.stringify(json)], 'file.json');

async function start(terms: object = {}): Promise<TestPage> {
  const page = await openPage('/?mode=labs');
  await page.drop(fileOf({ ...ASSIGNMENT, ...terms }));
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await button(page, 'Start').click();
  await waitForLab(page);
  return page;
}

const confirm = (page: TestPage) =>
  page
    .getByRole('dialog')
    .getByRole('button', { name: /^Submit/ })
    .click();

async function submit(page: TestPage, then: string): Promise<void> {
  await waitForLab(page);
  await button(page, 'Submit task').click();
  await confirm(page);
  await button(page, then).click();
}

async function choose(page: TestPage, name: string): Promise<void> {
  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name }).click();
}

async function submitAll(page: TestPage): Promise<void> {
  await choose(page, 'Submit all tasks');
  await confirm(page);
}

async function download(page: TestPage, name: string): Promise<string> {
  const { length } = page.downloads;
  await button(page, name).click();
  await page.eventually(() => page.downloads).toHaveLength(length + 1);
  return new Blob(page.downloads.slice(length)).text();
}

async function returnAfterDueDate(page: TestPage): Promise<void> {
  const address = page.url();
  await page.close();
  page.profile.clock.jump(3 * HOUR_IN_MS);
  await page.goto(address);
}

/** The teacher's row, and its line in the CSV file. */
async function grade(page: TestPage, change = (handIn: string) => handIn) {
  const handIn = change(await download(page, 'Save as file'));
  await page.goto('/?mode=labs&page=grading');
  for (const file of [fileOf(ASSIGNMENT), new File([handIn], 'ada.json')])
    await page.locator('main input[type="file"]').setInputFiles(file);
  const row = page.getByRole('row', { name: /^Ada/ });
  await expect(row).toContainText('Ada');
  await expect(button(page, 'Export CSV')).toBeEnabled();
  return { row, csv: await download(page, 'Export CSV') };
}

test.each([
  ['Submit all tasks', submitAll],
  ['the last Submit', (page: TestPage) => submit(page, 'Next task').then(() => submit(page, 'Show results'))],
])('work that %s ended on time is not late when it is handed in afterwards', async (_, finish) => {
  const page = await start();
  await finish(page);
  await returnAfterDueDate(page);
  const { row, csv } = await grade(page);
  await expect(row).not.toContainText('Late');
  await expect(row.locator('time')).toHaveAttribute('datetime', /^2026-01-15T09:00/);
  expect(csv).toMatch(/"Hand-in created \(UTC\)","Notes","Failed checks","File","Finished \(UTC\)"\r\n/);
  expect(csv).toMatch(/,"2026-01-15T12:00[^"]*","",.*"ada.json","2026-01-15T09:00[^"]*"\r\n$/);
});

test('a time limit that ends while the tab is closed finishes the work at its deadline', async () => {
  const page = await start({ limitInSeconds: 600 });
  await returnAfterDueDate(page);
  const { row } = await grade(page);
  await expect(row).not.toContainText('Late');
  await expect(row.locator('time')).toHaveAttribute('datetime', /^2026-01-15T09:10/);
});

test('one task that is submitted after the due date makes the work late', async () => {
  const page = await start();
  await submit(page, 'Next task');
  await returnAfterDueDate(page);
  await submit(page, 'Show results');
  await expect((await grade(page)).row).toContainText('Finished 2 hours after the due date');
});

test('a lab-run file keeps the time at which each task was submitted', async () => {
  const page = await start();
  await submit(page, 'Next task');
  await waitForLab(page);
  await choose(page, 'Save a private copy');
  const other = await openPage('/?mode=labs');
  other.profile.clock.jump(3 * HOUR_IN_MS);
  await other.drop(new File(page.downloads, 'quiz.lab-run.json'));
  await waitForLab(other);
  await submitAll(other);
  expect(JSON.parse(await download(other, 'Save as file')).attempts).toMatchObject([
    { finished: expect.stringMatching(/^2026-01-15T09:00/) },
    { finished: expect.stringMatching(/^2026-01-15T12:00/) },
  ]);
});

test('a hand-in without finishing times is judged by when it was created', async () => {
  const page = await start();
  await submitAll(page);
  await returnAfterDueDate(page);
  const { row, csv } = await grade(page, (handIn) => handIn.replaceAll(/"finished": "[^"]*",/g, ''));
  await expect(row).toContainText('Created 2 hours after the due date');
  expect(csv).toMatch(/"ada.json",\r\n$/);
});
