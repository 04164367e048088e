/** What only a browser has: its history, the tab's title, and code that fails to download. */
import { openLesson, waitForWorld } from '../scripts/browser/moments.ts';
import { expectPlace, openSection } from './support/controls.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ reducedMotion: 'reduce' });

test('Back and Forward return to each place after a reload, and the tab’s title names it', async ({
  page,
}) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await expect(page).toHaveTitle('Playground · Kube Orrery');
  await runInTerminal(page, 'kubectl create namespace mine');
  await openSection(page, 'Learn');
  await openLesson(page, 'first-pod:2');
  const lessonTitle = 'Your first Pod: from kubectl run to Running · Kube Orrery';

  await page.reload();
  await expectPlace(page, 'lesson');
  await expect(page).toHaveURL('/#first-pod:2');
  await expect(page).toHaveTitle(lessonTitle);

  await page.goBack();
  await expectPlace(page, 'learn');
  await expect(page).toHaveTitle('Learn · Kube Orrery');
  await page.goBack();
  await expectPlace(page, 'playground');
  await expect(page).toHaveURL('/?mode=playground');
  await expect(terminalOf(page)).toContainText('namespace/mine created');

  await page.goForward();
  await expectPlace(page, 'learn');
  await page.goForward();
  await expectPlace(page, 'lesson');
  await expect(page).toHaveURL('/#first-pod:2');
  await expect(page).toHaveTitle(lessonTitle);
});

test('a place that cannot be downloaded says so, and can be left or tried again', async ({
  page,
  complaints,
}) => {
  const chunk = /\/snapshot-place-[\w-]+\.js$/;
  const failure = page.getByRole('alert').filter({ hasText: 'could not be downloaded' });
  const openSnapshot = async () => {
    await page.evaluate(() => window.__orrery.set({ overlay: 'presets' }));
    await page.getByRole('button', { name: 'Open a snapshot of a real cluster' }).click();
    await expect(failure).toBeInViewport({ ratio: 1 });
  };
  await page.route(chunk, (route) => route.abort());
  await page.goto('/?mode=playground');
  await waitForWorld(page);

  await test.step('the Playground still works afterwards', async () => {
    await openSnapshot();
    await page.getByRole('button', { name: 'Go to Playground' }).click();
    await expectPlace(page, 'playground');
    expect(await runInTerminal(page, 'kubectl create namespace mine')).toBe('namespace/mine created');
  });

  await test.step('Try again opens the place once the network is back, and the work is kept', async () => {
    await openSnapshot();
    await page.unroute(chunk);
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(page.getByRole('button', { name: 'Try a sample' })).toBeVisible();
    await page.getByRole('button', { name: 'Close', exact: true }).click();
    await expect(terminalOf(page)).toContainText('namespace/mine created');
  });

  // The browser reports the blocked requests as errors.
  complaints.splice(0, complaints.length, ...complaints.filter((text) => !text.includes('ERR_FAILED')));
});
