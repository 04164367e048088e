import type { Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount, hashesAt, nowUs } from './support/time.ts';

const run = (page: Page, line: string) => page.evaluate((words) => window.__orrery.kubectl(words), line);
const banner = (page: Page, text: string) => page.getByRole('status').filter({ hasText: text });

/** Crashes the worker, and holds back the next one's replay until the returned function is called. */
async function crashAndHoldReplay(page: Page): Promise<() => Promise<void>> {
  const release = await page.evaluateHandle(() => {
    const post: (this: Worker, message: unknown) => void = Reflect.get(Worker.prototype, 'postMessage');
    const held: (() => void)[] = [];
    Worker.prototype.postMessage = function wrapped(command: { kind?: string }) {
      if (command.kind === 'start' || held.length > 0) held.push(() => post.call(this, command));
      else post.call(this, command);
    };
    window.__orrery.ask({ kind: 'misbehave', how: 'throw' }, () => true);
    return () => {
      Worker.prototype.postMessage = post;
      for (const send of held) send();
    };
  });
  await expect(banner(page, 'crashed and is restarting')).toBeVisible();
  return () => release.evaluate((sendHeld) => sendHeld());
}

test('the work survives a crashed worker, cleared storage and a second tab', async ({ page, context }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await run(page, 'kubectl run web --image=nginx:1.27');
  await expectActionCount(page, 1);
  await advanceBy(page, 8_000_000);

  await test.step('a crashed worker is replaced, and the scene is hidden meanwhile', async () => {
    const instants = [await nowUs(page)];
    const before = await hashesAt(page, instants);
    const finishReplay = await crashAndHoldReplay(page);
    await expect(page.locator('#map .react-flow')).toBeHidden();
    await finishReplay();
    await expect(banner(page, 'Your work has been restored.')).toBeVisible();
    await expect(page.locator('#map .react-flow')).toBeVisible();
    expect(await hashesAt(page, instants)).toEqual(before);
  });

  await test.step('storage that is cleared while the tab is open is written again', async () => {
    const devtools = await context.newCDPSession(page);
    await devtools.send('Storage.clearDataForOrigin', {
      origin: new URL(page.url()).origin,
      storageTypes: 'indexeddb,local_storage',
    });
    await expect(banner(page, 'has been saved again')).toBeVisible();
    await run(page, 'kubectl run db --image=nginx:1.27');
    await page.reload();
    await waitForWorld(page);
    await expectActionCount(page, 2);
    expect(await page.evaluate(() => window.__orrery.state.banners)).toEqual([]);
  });

  await test.step('a second tab gets the session lock when the first closes', async () => {
    await page.evaluate(() => window.__orrery.playhead.pause());
    const second = await context.newPage();
    await second.goto('/');
    await expect(banner(second, 'open in another tab')).toBeVisible();
    await page.close();
    await expectActionCount(second, 2);
  });
});
