/** What the page says when the browser may delete the user's work or cannot save it, and the files that keep it. */
import { expect, test } from 'vitest';
import { splitLabFile } from '../../src/labs/format/lab-file.ts';
import { OWN_LAB } from '../../src/ui/labs/assignments/testing/samples.ts';
import { readProgressFile } from '../../src/ui/learn/index/progress-file.ts';
import { togglePresenting } from '../../src/ui/session/presenting.ts';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { openRun, runInLab, waitForLab } from './support/labs.ts';
import { expectPlace } from './support/places.ts';
import { buttonOf } from './support/regions.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';

const noticeOf = (page: TestPage) => page.getByRole('region', { name: 'Browser storage' });

async function createConfigMaps(page: TestPage, ...names: readonly string[]): Promise<void> {
  for (const name of names) await runInTerminal(page, `kubectl create configmap ${name}`);
}

async function saveFromNotice(page: TestPage): Promise<File> {
  await noticeOf(page)
    .getByRole('button', { name: /^Save / })
    .click();
  await page.eventually(() => page.downloads).toHaveLength(1);
  return new File(page.downloads, 'renamed.json');
}

test('the Playground says it once, outside Present, and its file opens in another browser', async () => {
  const page = await openPage('/?mode=playground');
  await createConfigMaps(page, 'a', 'b', 'c', 'd');
  await expect(noticeOf(page)).toHaveCount(0);
  await createConfigMaps(page, 'last');
  await expect(noticeOf(page)).toContainText('saved only in this browser, which may delete it');
  const file = await saveFromNotice(page);

  await buttonOf(page, 'Present').click();
  await expect(noticeOf(page)).toHaveCount(0);
  await page.input(() => togglePresenting(page.session));
  await noticeOf(page).getByRole('button', { name: 'Dismiss' }).click();
  await expect(noticeOf(page)).toHaveCount(0);
  await page.reload();
  await expectPlace(page, 'playground');
  await createConfigMaps(page, 'after-reload');
  await expect(noticeOf(page)).toHaveCount(0);

  const other = await openPage('/?mode=playground');
  await other.drop(file);
  await expect(terminalOf(other)).toContainText('configmap/last created');
});

test('a browser that grants persistent storage gets no notice', async () => {
  const browser = new TestBrowser();
  browser.grantsPersistence = true;
  const page = await browser.open('/?mode=playground');
  await createConfigMaps(page, 'a', 'b', 'c', 'd', 'e');
  await page.wait(3_000);
  await expect(noticeOf(page)).toHaveCount(0);
});

test('an exam continues from its file in another browser, and an old file replaces no later work', async () => {
  const { source } = splitLabFile('answer.lab', OWN_LAB);
  const labs = [{ id: source.id, seed: 1, source }];
  const page = await openRun(new TestBrowser(), { title: 'Quiz', mode: 'exam', limitInSeconds: 1_800, labs });
  const code = await page.getByText(/^code=\d+$/).text();
  for (const line of [
    'true',
    'true',
    'true',
    'true',
    `kubectl create configmap answer --from-literal=${code}`,
  ])
    await runInLab(page, line);
  const file = await saveFromNotice(page);

  const other = await openPage('/?mode=labs');
  await other.drop(new File([(await file.text()).replace('"exam"', '"quiz"')], 'damaged.json'));
  await expect(other.getByRole('dialog')).toContainText('mode');
  await other.keyboard.press('Escape');
  await other.locator('footer input[type="file"]').setInputFiles(file);
  await waitForLab(other);
  await expect(terminalOf(other)).toContainText('configmap/answer created');
  await runInLab(other, 'kubectl create configmap later');
  await other.goto('/?mode=labs');
  await other.drop(file);
  await expect(terminalOf(other)).toContainText('configmap/later created');

  await buttonOf(other, 'More actions').click();
  await other.getByRole('menuitem', { name: 'Save a private copy' }).click();
  await other
    .eventually(() => other.downloads.map(({ name }) => name))
    .toEqual(['quiz.private.lab-run.json']);
  const termsOf = async (one: File | undefined) => ({
    ...(JSON.parse((await one?.text()) ?? '') as object),
    tasks: [],
  });
  expect(await termsOf(other.downloads[0])).toEqual(await termsOf(file));
});

test('Learn offers the progress as a file once a lesson is finished', async () => {
  const browser = new TestBrowser();
  browser.localStorage.setItem('kube-orrery.demos', JSON.stringify({ canary: { isDone: true } }));
  const file = await saveFromNotice(await browser.open('/?mode=learn'));
  expect(readProgressFile(await file.text())).toMatchObject({ canary: { isDone: true } });
});

test.each([
  ['Your progress is saved only in this browser, which may delete it.', {}],
  ['Your progress is saved in this browser.', { grantsPersistence: true }],
  ['The browser could not save your progress.', { isLocalStorageFull: true }],
])('once there is progress, Learn says "%s"', async (text, settings) => {
  const page = await Object.assign(new TestBrowser(), settings).open('/?mode=learn');
  const footer = page.locator('main footer');
  await expect(footer).toContainText('0 of');
  expect(await footer.text()).not.toContain('browser');
  const progress = { kind: 'kube-orrery.lessons', version: 1, lessons: { canary: { done: true } } };
  await footer.locator('input[type="file"]').setInputFiles(new File([JSON.stringify(progress)], 'mine.json'));
  await expect(footer).toContainText('Imported progress');
  await expect(footer).toContainText(text);
});
