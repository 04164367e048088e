import type { Locator, Page } from '@playwright/test';
import { playLessonSteps } from '../scripts/browser/lesson-steps.ts';
import { lessonFolders, readLessonFolder } from '../scripts/build/lesson-files.ts';
import { expect, test } from './support/test-fixture.ts';
import { playAtMaxSpeed } from './support/time.ts';

test.use({ depth: 1 });

const LESSONS = lessonFolders().map((folder) => readLessonFolder(folder).lesson);
/** Every CI run plays these. LESSONS_OF_DAY=all adds the others. */
const IN_EVERY_RUN = ['api-server-dies'];
const PRESENTED_IN_EVERY_RUN = 'between-you-and-etcd';
const isInEveryRun = (id: string): boolean =>
  process.env['LESSONS_OF_DAY'] === 'all' || IN_EVERY_RUN.includes(id);

const caption = (page: Page) => page.getByRole('region', { name: 'What happens and why' });
const running = (page: Page) => page.locator('[data-step]');

/** The cards of the map that something lies over. */
const coveredBy = (thing: Locator): Promise<readonly string[]> =>
  thing.evaluate((element) => {
    const own = element.getBoundingClientRect();
    return [...document.querySelectorAll<HTMLElement>('[data-card][data-id]')].flatMap((card) => {
      const { left, right, top, bottom } = card.getBoundingClientRect();
      const isUnder = left < own.right && own.left < right && top < own.bottom && own.top < bottom;
      return isUnder ? [card.dataset['id'] ?? ''] : [];
    });
  });

for (const lesson of LESSONS) {
  const { id, texts, steps } = lesson;
  const tag = isInEveryRun(id) ? [] : ['@full'];
  test(`the lesson ${id} shows the subjects of every step`, { tag }, async ({ stage: page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(texts.en.title);
    await expect(page.getByRole('option', { name: texts.en.title }).first()).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(running(page)).toHaveAttribute('data-lesson-id', id);
    await playLessonSteps(page, lesson, async (step, problems) => {
      expect.soft(problems, step.text).toEqual([]);
      if (steps[steps.indexOf(step) - 1]?.kind === 'try' && ['say', 'end'].includes(step.kind))
        await expect(page.getByText('Solved with'), 'the task was skipped').toHaveCount(0);
    });
    const onward = steps.at(-1)?.subjects.length ? 'Open in Playground' : 'Try next';
    await expect(page.getByText(onward, { exact: true }).filter({ visible: true })).toBeVisible();
  });
}

for (const lesson of LESSONS) {
  const tag = lesson.id === PRESENTED_IN_EVERY_RUN ? [] : ['@full'];
  test(`in Present, every step of ${lesson.id} moves and is legible`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`/#${lesson.id}@1`);
    await expect(running(page)).toHaveAttribute('data-lesson-id', lesson.id);
    await page.keyboard.press('p');
    await expect(caption(page)).toHaveAttribute('data-look', 'projector');
    await playLessonSteps(page, lesson, (step, problems) => expect.soft(problems, step.text).toEqual([]));
  });
}

test('a lesson is found by its question, answered on the map, left to play and taken up again, also after a reload', async ({
  stage: page,
}) => {
  await page.getByRole('button', { name: 'All lessons' }).click();
  const index = page.getByRole('dialog', { name: 'All lessons' });
  await index.getByRole('searchbox').fill('What happens after I press Enter on kubectl run?');
  await index
    .getByRole('complementary', { name: 'Your first Pod: from kubectl run to Running' })
    .getByRole('button', { name: 'Start', exact: true })
    .click();
  await expect(running(page)).toBeAttached();
  await expect(caption(page)).toContainText('What does the cluster do when you run this command?');
  await playAtMaxSpeed(page);
  // It asks, and stands still for as long as one likes.
  const answers = page.getByRole('group', { name: /^Which component will start the container/ });
  await expect(answers.getByRole('button', { name: 'etcd' })).toBeVisible();
  for (const badge of await answers.getByText('?').all()) await expect(badge).toBeInViewport({ ratio: 1 });
  await answers.getByRole('button', { name: 'kube-scheduler' }).click();
  const feedback = page.getByRole('group', { name: 'What happened' });
  await expect(feedback).toContainText(/only chooses a node\. The kubelet on node-\d started it\./);
  await expect(caption(page)).toContainText('web is Running.');
  for (const width of [1024, 1366]) {
    await page.setViewportSize({ width, height: 768 });
    await expect.poll(() => coveredBy(feedback), `at ${width} px`).toEqual([]);
    await expect(feedback).toBeInViewport({ ratio: 1 });
  }

  await page.getByRole('button', { name: 'Exit lesson' }).click();
  await expect(running(page)).toHaveCount(0);
  await page.evaluate(() => window.__orrery.kubectl('kubectl delete pod web'));
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(feedback).toBeVisible();

  await page.reload();
  await expect(feedback).toBeVisible();
  await feedback.getByRole('button', { name: /^Test it: / }).click();
  const detour = page.getByRole('group', { name: 'A short detour' });
  await expect(detour).toBeVisible();
  await expect(caption(page)).toHaveAttribute('data-caption', /^lesson\./);
  await detour.getByRole('button', { name: 'Back to the lesson' }).click();
  await feedback.getByRole('button', { name: 'Continue' }).click();
  await page.getByRole('button', { name: 'Run “ngnix”' }).click();
  await expect(caption(page)).toContainText('bad-image cannot start');
});

test('the longest lesson title is whole beside the count of active faults', async ({ page }) => {
  const [longest] = LESSONS.toSorted((a, b) => b.texts.en.title.length - a.texts.en.title.length);
  await page.goto(`/#${longest?.id}@1`);
  await expect(running(page)).toBeAttached();
  await page.evaluate(() =>
    window.__orrery.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-3' } }),
  );
  const bar = page.getByRole('banner');
  await expect(bar.getByRole('button', { name: /fault/ })).toBeVisible();
  for (const width of [1280, 1366, 1600, 1700]) {
    await page.setViewportSize({ width, height: 720 });
    const cutInPx = () => bar.locator('strong').evaluate((title) => title.scrollWidth - title.clientWidth);
    await expect.poll(cutInPx, `at ${width} px`).toBe(0);
  }
});
