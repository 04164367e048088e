/** The built site on a static host that sets no security headers and serves it below the root, as Pages does. */
import { join } from 'node:path';
import { preview } from 'vite';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { readLessonFolder } from '../scripts/build/lesson-files.ts';
import { playFirstPod, runAddOn } from './support/lazy-code.ts';
import { expectCurrentRelease, shareLink } from './support/share.ts';
import { expect, test } from './support/test-fixture.ts';
import { throttleFrames } from './support/throttle-frames.ts';
import { actionCount, advanceBy, hashesAt, nowUs } from './support/time.ts';

const BASE = '/course/kube-orrery/';
const LESSON = readLessonFolder(join(import.meta.dirname, '../src/lessons/content/node-unplugged')).lesson
  .texts.en;

test.use({ serviceWorkers: 'allow' });

test('the site works under a sub-path, also without a network after one visit', async ({
  page,
  context,
  browser,
}) => {
  const server = await preview({
    root: join(import.meta.dirname, '..'),
    configFile: false,
    base: BASE,
    appType: 'mpa',
    preview: { port: 0 },
  });
  try {
    const site = server.resolvedUrls?.local[0] ?? '';
    expect(new URL(site).pathname).toBe(BASE);
    const badRequests: string[] = [];
    context.on('response', (response) => {
      const url = response.url();
      if (url.startsWith('http') && (!url.startsWith(site) || response.status() >= 400))
        badRequests.push(url);
    });

    await page.goto(site);
    await waitForWorld(page);
    await advanceBy(page, 0);
    expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(site);

    await test.step('offline, the first Pod runs and the worker loads an add-on', async () => {
      await context.setOffline(true);
      await page.reload();
      await playFirstPod(page);
      await runAddOn(page);
    });

    await test.step('a share link opens in another profile', async () => {
      const link = await shareLink(page);
      expect(link.split('#')[0]).toBe(`${site}?mode=playground`);
      await expectCurrentRelease(link);
      const other = await browser.newPage({ serviceWorkers: 'block' });
      await other.addInitScript(throttleFrames);
      await other.goto(link);
      await waitForWorld(other);
      expect(await actionCount(other)).toBe(2);
      const atUs = await nowUs(other);
      expect(await hashesAt(other, [atUs])).toEqual(await hashesAt(page, [atUs]));
      await other.close();
    });

    await test.step('a lesson opens offline', async () => {
      await page.evaluate(() => window.__orrery.set({ overlay: null }));
      await page.keyboard.press('Control+k');
      await page.getByRole('combobox').fill(LESSON.title);
      await page.getByRole('option', { name: LESSON.title }).first().click();
      await expect(page.getByRole('banner')).toContainText(LESSON.title);
    });

    expect(badRequests).toEqual([]);
  } finally {
    await server.close();
  }
});
