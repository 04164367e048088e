/** Storage that does not respond is reported within seconds, and nothing is lost when it responds later. */
import { expect, test } from 'vitest';
import { splitLabFile } from '../../src/labs/format/lab-file.ts';
import type { LabRun } from '../../src/ui/labs/state/run.ts';
import { TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { labsOf, openRun, runInLab, waitForLab } from './support/labs.ts';
import { expectPlace } from './support/places.ts';
import { buttonOf } from './support/regions.ts';
import { actionCount, runAndAdvance } from './support/time.ts';

const REPORTED_IN_MS = 6_000;
const WARNING = 'Browser storage is not responding';
const LAB = '/?lab=canary-release&seed=1';
const EARLIER = ['touch earlier', 'touch earlier-too'];
const MEANWHILE = 'touch meanwhile';

const warningOf = (page: TestPage) => page.getByText(new RegExp(`^${WARNING}`));

async function openStalled(address: string, browser = new TestBrowser()): Promise<TestPage> {
  browser.storageGate.hold();
  const page = await browser.open(address);
  await page.until(() => expect(page.root.textContent).toContain(WARNING), REPORTED_IN_MS);
  return page;
}

async function respond(page: TestPage): Promise<void> {
  page.profile.storageGate.release();
  await expect(warningOf(page)).toHaveCount(0);
  await page.wait(1_000);
}

/** The commands of the attempt, and then those of its other branches. */
function workOf(page: TestPage) {
  const { attempt, branches = [] } = labsOf(page).tasks[0] ?? {};
  return [attempt, ...branches].flatMap((one) =>
    one?.actions ? [one.actions.map(({ action }) => (action.kind === 'kubectl' ? action.line : ''))] : [],
  );
}

async function browserWithLabWork(): Promise<TestBrowser> {
  const browser = new TestBrowser();
  const page = await browser.open(LAB);
  await waitForLab(page);
  for (const line of EARLIER) await runInLab(page, line);
  await page.goto('/?mode=labs');
  // The write on leaving is pending, and would be found without the database.
  for (const key of Object.keys(browser.localStorage))
    if (key.includes('.pending.')) browser.localStorage.removeItem(key);
  await page.close();
  return browser;
}

test('the Playground says that it is not saving, and saves when storage responds', async () => {
  const page = await openStalled('/?mode=playground');
  await runAndAdvance(page, MEANWHILE, 1_000_000);
  await respond(page);
  await page.reload();
  await page.eventually(() => actionCount(page)).toBe(1);
});

test('a tab that waits for another one does not blame storage', async () => {
  const browser = new TestBrowser();
  await browser.open();
  const second = await browser.open();
  await second.wait(REPORTED_IN_MS);
  await expect(second.getByText(/open in another tab/)).toBeVisible();
  await expect(warningOf(second)).toHaveCount(0);
});

test('the list of labs appears, and gains the saved runs when storage responds', async () => {
  const page = await openStalled('/?mode=labs', await browserWithLabWork());
  await expect(page.getByRole('heading', { name: 'Labs', exact: true })).toBeVisible();
  await expect(buttonOf(page, /^Continue/)).toHaveCount(0);
  await respond(page);
  await expect(buttonOf(page, /^Continue/).first()).toBeVisible();
});

test('a new lab opens, and its work is saved when storage responds', async () => {
  const page = await openStalled(LAB);
  await waitForLab(page);
  await runInLab(page, MEANWHILE);
  await respond(page);
  await page.reload();
  await waitForLab(page);
  expect(workOf(page)).toEqual([[MEANWHILE]]);
});

test.each([
  ['nothing', [], false, [EARLIER]],
  ['other work', [MEANWHILE], false, [EARLIER, [MEANWHILE]]],
  ['more work', [MEANWHILE, 'ls', 'pwd'], false, [[MEANWHILE, 'ls', 'pwd'], EARLIER]],
  ['other work, and left', [MEANWHILE], true, [EARLIER, [MEANWHILE]]],
])('a saved lab comes back after the student did %s', async (_, lines, leaves, expected) => {
  const page = await openStalled(LAB, await browserWithLabWork());
  await waitForLab(page);
  for (const line of lines) await runInLab(page, line);
  if (leaves) await buttonOf(page, 'Leave lab').click();
  await respond(page);
  if (!leaves) {
    await expect(page.getByText(/^Your earlier work is back/)).toBeVisible();
    expect(workOf(page)).toEqual(expected);
  }
  await page.goto(LAB);
  await waitForLab(page);
  expect(workOf(page)).toEqual(expected);
});

test('the address of a saved exam says why it cannot open, and opens on another try', async () => {
  const { source } = splitLabFile(
    'one.lab',
    'kind: build\nchecks:\n  done: { expect: { run: "ls done" } }\nsolutions: [ls]\n--- en\n# One\n## task\nDo it.\n## check.done\nDone\n',
  );
  const run: LabRun = {
    title: 'Quiz',
    mode: 'exam',
    limitInSeconds: 600,
    labs: [1, 2].map((seed) => ({ id: source.id, seed, source })),
  };
  const browser = new TestBrowser();
  const first = await openRun(browser, run);
  const address = first.url();
  await first.close();
  for (const key of Object.keys(browser.localStorage))
    if (key.includes('.pending.')) browser.localStorage.removeItem(key);

  const page = await openStalled(address, browser);
  await expect(page.getByText(/^This work cannot be opened until/)).toBeVisible();
  await respond(page);
  await buttonOf(page, 'Try again').click();
  await expectPlace(page, 'lab');
  await waitForLab(page);
});
