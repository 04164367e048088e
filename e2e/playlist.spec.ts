/** End-to-end tests of playlists. */
import type { Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { dropCustomLesson } from './support/custom-lesson.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const FILE = `playlist: 1
title: Week 1
items:
  - { slide: Hello <i>class</i>, minutes: 1, notes: Take a vote. }
  - { lesson: first-pod, from: who-chose-the-node, to: who-chose-the-node, minutes: 4 }
  - { component: etcd-1, view: stores, minutes: 2 }
`;

async function openFile(page: Page, text = FILE): Promise<void> {
  await page.goto('/?playlist=architecture');
  await expect(page.getByRole('textbox', { name: 'Playlist title' })).toHaveValue(/90 minutes/);
  await waitForWorld(page);
  const file = { name: 'week.playlist.yaml', mimeType: 'application/yaml', buffer: Buffer.from(text) };
  await page.getByRole('dialog').locator('input[type="file"]').setInputFiles(file);
  await expect(page.getByRole('textbox', { name: 'Playlist title' })).toHaveValue('Week 1');
}

test('the clicker runs through a playlist and reveals an answer, and a reload keeps the place', async ({
  page,
}) => {
  await openFile(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Hello <i>class</i>' })).toBeVisible();
  const popup = page.waitForEvent('popup');
  await page.keyboard.press('w');
  const speaker = await popup;
  await expect(speaker.getByRole('main')).toContainText('Take a vote.');
  await speaker.close();
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-step="who-chose-the-node"]')).toBeAttached();
  await expect(page.getByText('Preparing the cluster…')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-lesson-card]')).toContainText('Answer:');
  await page.keyboard.press('PageDown');
  const xray = () => page.evaluate(() => `${window.__orrery.state.xray} ${window.__orrery.state.xrayView}`);
  await expect.poll(xray).toBe('etcd-1 stores');
  await page.evaluate(() => window.__orrery.saveNow());
  await page.reload();
  await expect(page.getByRole('timer')).toContainText(/Item 3 of 3 · \d+:\d\d of 7 min/);
  await expect.poll(xray).toBe('etcd-1 stores');
});

test('a playlist is edited, opens from its link and prints as slides @full', async ({ page }) => {
  await openFile(page);
  await page.getByRole('textbox', { name: 'Speaker notes' }).fill('Ask who runs a cluster.');
  await page.getByRole('button', { name: 'Get link' }).click();
  const link = await page.getByRole('textbox', { name: 'Link to this playlist' }).inputValue();
  await expectAccessible(page, 'the playlist editor');
  await page.getByRole('button', { name: 'Delete playlist' }).click();
  await page.goto(link);
  await expect(page.getByRole('textbox', { name: 'Speaker notes' })).toHaveValue('Ask who runs a cluster.');
  await page.getByRole('button', { name: 'Print slides' }).click();
  await expect(page.getByRole('button', { name: 'Print or save as PDF' })).toBeEnabled({ timeout: 60_000 });
  const slides = page.getByRole('dialog').getByRole('article');
  await expect(slides).toHaveCount(3);
  await expect(slides.last().getByRole('img', { name: 'Inside etcd-1' })).toContainText('etcd v2');
  await expect(slides.first()).not.toContainText('Ask who runs a cluster.');
  await page.getByRole('radio', { name: 'With notes' }).click();
  await expect(slides.first()).toContainText('Ask who runs a cluster.');
});

test('a printed slide keeps the indentation of YAML @full', async ({ stage: page }) => {
  await dropCustomLesson(page, (text) =>
    text.replace(
      'subjects: ["motion:store", pods/default/web]',
      'show: { yaml: pods/default/web, mark: [spec.containers.0.image] }',
    ),
  );
  await expect(page.locator('[data-lesson-id="~mine"]')).toBeAttached();
  await page.evaluate(() => window.__orrery.saveNow());
  await openFile(
    page,
    'playlist: 1\ntitle: Week 1\nitems: [{ lesson: "~mine", from: written, to: written, minutes: 1 }]',
  );
  await page.getByRole('button', { name: 'Print slides' }).click();
  await expect(page.getByRole('button', { name: 'Print or save as PDF' })).toBeEnabled({ timeout: 60_000 });
  const leftOf = async (line: string) =>
    Number(await page.getByRole('dialog').getByText(line, { exact: true }).getAttribute('x'));
  expect(await leftOf('containers:')).toBeGreaterThan((await leftOf('spec:')) + 10);
});
