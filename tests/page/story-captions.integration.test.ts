import { expect, test } from 'vitest';
import type { TestPage } from './driver/test-page.ts';
import { leaveChapter } from './support/controls.ts';
import { nodeOfWeb, RUN_WEB } from './support/first-pod.ts';
import { openPaused } from './support/paused.ts';
import { buttonOf, captionOf, inspectorOf, nextOf } from './support/regions.ts';
import { nowUs, performAndAdvance, playLatest, runAndAdvance } from './support/time.ts';

const chaptersOf = (page: TestPage) => page.getByRole('list', { name: 'Chapters and steps' });

async function showOutcome(page: TestPage): Promise<void> {
  await playLatest(page);
  await chaptersOf(page).locator('[data-now="true"]').getByRole('button').last().click();
}

test('at an Outcome, the Playground offers what to try next', async () => {
  const page = await openPaused();
  await runAndAdvance(page, RUN_WEB, 12_000_000);
  await showOutcome(page);
  await expect(nextOf(page)).toHaveText('Back to Live Time runs again');
  await page.getByRole('button', { name: 'Try next' }).click();
  await page.getByRole('menuitem', { name: 'Power off its node' }).click();
  await page.eventually(() => page.session.trace.faultsAt(nowUs(page) + 1).length).toEqual(1);
});

test('in Present, the bar names the chapters, and Next says what it does', async () => {
  const page = await openPaused();
  await runAndAdvance(page, RUN_WEB, 12_000_000);
  const machine = nodeOfWeb(page) ?? '';
  await page.keyboard.press('p');
  await expect(nextOf(page)).toHaveText('Next run web');
  await showOutcome(page);
  await leaveChapter(page);
  await performAndAdvance(page, { kind: 'fault', fault: { kind: 'power-off', machine } }, 2_000_000);
  await expect(nextOf(page)).toHaveText(`Next ${machine} switched off`);
  await playLatest(page);
  await expect(chaptersOf(page).getByRole('listitem')).toHaveText([/^run web/, /switched off.*step 1 of/]);
  await buttonOf(page, /NotReady/)
    .last()
    .click();
  await expect(nextOf(page)).toHaveText('Next Skips 5 min');
  await nextOf(page).click();
  await expect(nextOf(page)).toHaveText('Next Finish this step');
  await expect(captionOf(page).locator('h2')).toContainText('5 min later');
});

test('the caption, the transcript and the problem bar all name the root cause', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl run web --image=nginx:nope', 8_000_000);
  await showOutcome(page);
  const caption = page.locator('[data-caption]');
  await expect(caption).toContainText('the registry has no tag nope');
  await caption.getByRole('button', { name: 'Why isn’t this working?' }).click();
  const inspector = inspectorOf(page);
  await expect(inspector.getByRole('tab', { name: /^Diagnosis/ })).toHaveAttribute('aria-selected', 'true');
  await expect(inspector).toContainText('Root cause');

  page.session.set({ overlay: 'take-home' });
  await buttonOf(page, 'Video, transcript, trace…').click();
  await buttonOf(page, /Markdown/).click();
  await page.eventually(() => page.downloads[0]?.text()).toContain('the registry has no tag nope');
  await page.keyboard.press('Escape');

  page.session.select(null);
  await expect(inspector).toHaveCount(0);
  await buttonOf(page, 'Live').click();
  await page.getByRole('button', { name: '1 problem' }).click();
  await expect(inspector).toContainText('Root cause');
});
