/** The built site on a static host that sets no security headers and serves it below the root, as Pages does. */
import { join } from 'node:path';
import { preview } from 'vite';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { readLessonFolder } from '../scripts/build/lesson-files.ts';
import { expectCurrentRelease, shareLink } from './support/share.ts';
import { expect, test } from './support/test-fixture.ts';
import { actionCount, advanceBy, expectActionCount, hashesAt, nowUs } from './support/time.ts';

const BASE = '/course/kube-orrery/';
const LESSON = readLessonFolder(join(import.meta.dirname, '../src/lessons/content/node-unplugged')).lesson
  .texts.en;

test.use({ serviceWorkers: 'allow' });

test('the site works under a sub-path', async ({ page, context, browser }) => {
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
    expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(site);

    await test.step('the worker loads an add-on on demand', async () => {
      await page.evaluate(() => window.__orrery.kubectl('kubectl run alerts --image=prom/alertmanager'));
      await expectActionCount(page, 1);
      await advanceBy(page, 12_000_000);
      const pod = await page.evaluate(() => {
        const { trace, playhead } = window.__orrery;
        return JSON.stringify(trace.objectAt('pods/default/alerts', playhead.us));
      });
      expect(pod).toContain('startedAt');
    });

    await test.step('a share link opens in another profile', async () => {
      const link = await shareLink(page);
      expect(link.split('#')[0]).toBe(site);
      await expectCurrentRelease(link);
      const other = await browser.newPage({ serviceWorkers: 'block' });
      await other.goto(link);
      await waitForWorld(other);
      expect(await actionCount(other)).toBe(1);
      const atUs = await nowUs(other);
      expect(await hashesAt(other, [atUs])).toEqual(await hashesAt(page, [atUs]));
      await other.close();
    });

    await test.step('a lesson opens offline', async () => {
      await context.setOffline(true);
      await page.reload();
      await waitForWorld(page);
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
