import type { Page } from '@playwright/test';
import { computeFirstPodLifecycle, settle } from '../scripts/browser/moments.ts';
import { smallTexts } from '../scripts/browser/small-texts.ts';
import { leaveChapter, nextOf } from './support/controls.ts';
import { holdEngine } from './support/hold-engine.ts';
import { typeInPrompt } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ viewport: { width: 1920, height: 1080 }, trace: 'off' });

const MAP_MIN_IN_PX = 18;
const CAPTION_MIN_IN_PX = 24;

async function expectLarge(page: Page): Promise<void> {
  await settle(page);
  expect(await smallTexts(page, MAP_MIN_IN_PX), 'on the map').toEqual([]);
  const hidden = await page.addStyleTag({ content: '#map { visibility: hidden }' });
  expect(await smallTexts(page, CAPTION_MIN_IN_PX), 'below the scene').toEqual([]);
  await hidden.evaluate((style) => (style as HTMLStyleElement).remove());
}

async function openSpeakerView(page: Page): Promise<Page> {
  const popup = page.waitForEvent('popup');
  await page.keyboard.press('w');
  return popup;
}

async function dropPlaylist(page: Page, bytes: Uint8Array): Promise<void> {
  await page.evaluate(
    (content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(content)], 'week.playlist'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [...bytes],
  );
}

test('a teacher presents in large type, and controls the page from the speaker view', async ({
  stage: page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });

  await test.step('the back row can read everything', async () => {
    await page.keyboard.press('p');
    await expect(page.getByRole('banner')).toHaveCount(0);
    await computeFirstPodLifecycle(page);
    // A clicker's key, while the focus is on the map.
    await page.getByRole('application', { name: 'Cluster' }).focus();
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('list', { name: 'Chapters and steps' })).toBeVisible();
    // A press during the motion would only finish it.
    await page.waitForFunction(() => !window.__orrery.playhead.isInMotion);
    await expectLarge(page);
  });

  await test.step('the speaker view mirrors and controls the page, and closes with Present', async () => {
    const speaker = await openSpeakerView(page);
    const sentence = page.getByRole('region', { name: 'What happens' }).getByRole('heading');
    const said = await sentence.innerText();
    await expect(speaker.getByRole('main')).toContainText(said);
    await expect(speaker.frameLocator('iframe').getByText(said).first()).toBeVisible();
    await speaker.keyboard.press('PageDown');
    await expect(sentence).not.toHaveText(said);
    await leaveChapter(page);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('banner')).toBeVisible();
    await expect.poll(() => speaker.isClosed()).toBe(true);
  });

  await test.step('a typed command plays in the presenter’s player', async () => {
    await button(/^Present/).click();
    await typeInPrompt(page, 'kubectl create namespace notes');
    await expect(page.getByRole('list', { name: 'Chapters and steps' })).toBeVisible();
    await expect(nextOf(page)).toHaveCount(1);
    await page.keyboard.press('Escape');
    await button('Tools').waitFor();
  });

  await test.step('the speaker view shows the notes of a dropped playlist', async () => {
    const playlist = 'playlist: 1\ntitle: Größe\nitems: [{ slide: Hello, notes: Take a vote. }]\n';
    await dropPlaylist(page, Buffer.from(playlist));
    const present = page.getByRole('dialog').getByRole('button', { name: 'Present', exact: true });
    await present.waitFor();
    // The error must be in sight while the editor is open.
    await dropPlaylist(page, Buffer.from(playlist, 'latin1'));
    await expect(page.getByText('Line 2 of the file is not UTF-8 text.')).toBeInViewport();
    await present.click();
    await expect(page.getByRole('heading', { name: 'Hello', level: 1 })).toBeVisible();
    const speaker = await openSpeakerView(page);
    await expect(speaker.getByRole('main')).toContainText('Take a vote.');
  });
});

test('Present keeps a lesson that is still loading, and What if has a way back beside the terminal', async ({
  page,
}) => {
  await page.setViewportSize({ width: 768, height: 1024 });
  const release = await holdEngine(page);
  await page.goto('/#it-comes-back:1', { waitUntil: 'commit' });
  await page.getByRole('button', { name: /^Present/ }).click();
  release();
  await expect(page.getByRole('button', { name: 'What if…?' })).toBeVisible();
  await page.getByRole('button', { name: 'What if…?' }).click();
  await page.locator('[data-unfold]').click();
  const back = page.locator('[data-panels="open"]').getByRole('button', { name: 'Back to the lesson' });
  await expect(back).toBeInViewport({ ratio: 1 });
  await back.click();
  await expect(page.getByRole('button', { name: 'What if…?' })).toBeVisible();
});
