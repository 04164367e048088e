/** The page recovers from an action that breaks the engine, and from cleared storage. */
import type { Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { expectActionCount } from './support/time.ts';

test.use({ depth: 2 });

const run = (page: Page, line: string) => page.evaluate((words) => window.__orrery.kubectl(words), line);

test('an action that breaks the engine is named, and can be undone without a reload', async ({ page }) => {
  // Stands in for an engine that throws whenever it is given the second action.
  await page.addInitScript(() => {
    const post: (this: Worker, message: unknown) => void = Reflect.get(Worker.prototype, 'postMessage');
    const updates = [
      { kind: 'step-begun', count: 2 },
      { kind: 'broken', message: 'poisoned', stack: '' },
    ];
    Worker.prototype.postMessage = function wrapped(command: unknown) {
      if (!JSON.stringify(command).includes('run poison')) return post.call(this, command);
      for (const data of updates) this.dispatchEvent(new MessageEvent('message', { data }));
    };
  });
  await page.goto('/');
  await waitForWorld(page);
  await run(page, 'kubectl run web --image=nginx:1.27');
  await expectActionCount(page, 1);
  await run(page, 'kubectl run poison --image=nginx:1.27');
  const banner = page.getByRole('status').filter({ hasText: 'keeps crashing' });
  await expect(banner).toContainText('kubectl run poison');
  await banner.getByRole('button', { name: 'Undo it and continue' }).click();
  await expect(page.getByRole('status').filter({ hasText: 'This action was undone' })).toBeVisible();
  await run(page, 'kubectl run db --image=nginx:1.27');
  await expectActionCount(page, 2);
});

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
  await expect(page.getByRole('status').filter({ hasText: 'crashed and is restarting' })).toBeVisible();
  return () => release.evaluate((run) => run());
}

test('commands typed during a recovery wait, and then run in the restored cluster', async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await typeLine(page, 'kubectl create deployment shop --image=nginx:1.27');
  await expect(terminalOf(page)).toContainText('deployment.apps/shop created');
  const finishReplay = await crashAndHoldReplay(page);
  await expect(page.locator('#map')).toContainText('Restoring the cluster');
  await expect(page.locator('#map .react-flow')).toBeHidden();
  await typeLine(page, 'kubectl scale deployment shop --replicas=2');
  await typeLine(page, 'kubectl get deployment shop -o jsonpath=replicas={.spec.replicas}');
  await expect(page.getByRole('list', { name: /^These 2 actions run when/ })).toContainText('kubectl scale');
  await finishReplay();
  await expect(terminalOf(page)).toContainText('replicas=2');
  await expect(page.getByRole('status').filter({ hasText: 'Your work has been restored.' })).toBeVisible();
  await expect(page.locator('#map .react-flow')).toBeVisible();
  await expectActionCount(page, 3);
});

test('storage that is cleared while the tab is open is written again', async ({ stage: page, context }) => {
  await run(page, 'kubectl run web --image=nginx:1.27');
  await expectActionCount(page, 1);
  const devtools = await context.newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', {
    origin: new URL(page.url()).origin,
    storageTypes: 'indexeddb,local_storage',
  });
  await expect(page.getByRole('status').filter({ hasText: 'has been saved again' })).toBeVisible();
  await run(page, 'kubectl run db --image=nginx:1.27');
  await page.reload();
  await waitForWorld(page);
  await expectActionCount(page, 2);
  expect(await page.evaluate(() => window.__orrery.state.banners)).toEqual([]);
});
