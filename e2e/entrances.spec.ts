import { playLessonSteps } from '../scripts/browser/lesson-steps.ts';
import { lessonFolders, readLessonFolder } from '../scripts/build/lesson-files.ts';
import { openLessonFromPalette } from './support/open-lesson.ts';
import { expect, test } from './support/test-fixture.ts';

const { lesson } = readLessonFolder(
  lessonFolders().find((folder) => folder.endsWith('/service-types')) ?? '',
);

test('the Service types lesson adds one address after another, and counts the requests that survive a node', async ({
  stage: page,
}) => {
  await openLessonFromPalette(page, lesson);
  const form = page.getByRole('region', { name: 'Paths to a Service' });
  await playLessonSteps(page, lesson, async ({ text }, problems) => {
    expect(problems, text).toEqual([]);
    if (text === 'cluster-ip') await expect(form.getByText(/^10\.96\./)).toHaveCount(3);
    if (text === 'any-node') await expect(form.getByText(':30080', { exact: true })).toHaveCount(3);
    if (text === 'still-reachable') {
      await expect(form.getByRole('button', { name: 'node-1, no power' })).toBeVisible();
      await expect(form.locator('[data-subject="clients"]')).toHaveText(/^Clients5\dsucceeded$/);
    }
  });
});
