import type { Route } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { promptOf, typeInPrompt } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ viewport: { width: 1366, height: 768 }, hasFirstPage: true });

/** Gzipped, with the fonts. The goal is 450. */
const FIRST_PICTURE_BUDGET_IN_KB = 470;

const TO_THE_END =
  'admission store enqueue filter score choose bind deliver sandbox pull start status summary whatIf';

test('the first page plays a Pod to Running, and leads into the Playground with its cluster', {
  tag: '@quick',
}, async ({ page }) => {
  await page.goto('/');
  // This click comes before the cluster is there.
  await page.getByRole('button', { name: 'Run your first Pod' }).click();
  const scene = page.getByRole('region', { name: 'The path of Pod web' });
  await expect(scene).toHaveAttribute('data-motion', 'request');
  // kube-apiserver opens while the motion plays.
  await expect(scene.getByText('Authentication')).toBeInViewport({ ratio: 1 });

  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
  await page.keyboard.press('PageUp');
  await expect(scene).toHaveAttribute('data-motion', 'submit');
  // Every component is lit here. Later steps dim the ones that they are not about.
  await expectAccessible(page, 'the first page');
  await page.keyboard.press('PageDown');

  for (const motion of TO_THE_END.split(' ')) {
    await page.keyboard.press('ArrowRight');
    await expect(scene).toHaveAttribute('data-motion', motion);
  }
  await expect(scene).toContainText('Running');

  await page.getByRole('button', { name: 'Continue in the Playground' }).click();
  await expect(promptOf(page)).toContainText('pod/web created');
  await typeInPrompt(page, 'get pods -o wide --no-headers');
  const rows = Object.entries({ api: 2, auth: 1, cache: 2, db: 1, log: 3, web: 3 }).map(
    ([app, node]) => `${app}.*Running.*node-${node}.*`,
  );
  await expect(promptOf(page).locator('pre')).toHaveText(new RegExp(`^${rows.join('\n')}$`));
  await expect.poll(() => page.workers().length).toBe(1);
});

test('the first picture needs no engine, takes a guess, and is replaced by an identical one', async ({
  page,
  context,
}) => {
  const held: Route[] = [];
  const later = /assets\/(?!index-|start-|rolldown-runtime-).*\.js$/;
  await context.route(later, (route) => void held.push(route));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await page.getByRole('button', { name: 'I guess node-2' }).click();
  const loadedInKb = await page.evaluate(async () => {
    await document.fonts.ready;
    const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
    return files.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0) / 1024;
  });
  expect(loadedInKb).toBeLessThan(FIRST_PICTURE_BUDGET_IN_KB);
  const shapes = () =>
    page.locator('#map [role=img] :is(rect, text, path)').evaluateAll((all) =>
      all.map((shape) => {
        const { x, y, width, height } = shape.getBoundingClientRect();
        return [shape.outerHTML, ...[x, y, width, height].map(Math.round)].join();
      }),
    );
  const recorded = await shapes();
  expect(recorded.join()).toContain('kube-apiserver');

  await context.route(later, (route) => route.continue());
  await Promise.all(held.map((route) => route.continue()));
  await expect(page.locator('[data-first-picture]')).toHaveCount(0);
  await expect(page.locator('[data-motion=submit]')).toBeVisible();
  expect(await shapes()).toEqual(recorded);
});

test('the steps have distinct names and one tab stop, with arrow keys inside', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  const steps = page.getByRole('list', { name: 'Steps of the decision' });
  const marks = steps.getByRole('button');
  await expect(marks.nth(14)).toBeEnabled();
  const names = await marks.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
  expect([...new Set(names)]).toEqual(names);
  await marks.first().press('Tab');
  await expect(steps.locator(':focus')).toHaveCount(0);
  for (const key of ['Shift+Tab', 'ArrowRight', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(marks.nth(2)).toHaveAttribute('aria-current', 'step');
  await page.keyboard.press('Home');
  await expect(marks.first()).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(steps.locator(':focus')).toHaveCount(0);

  await marks.nth(4).click();
  await page.keyboard.press('ArrowRight');
  await expect(marks.nth(5)).toHaveAttribute('aria-current', 'step');
});

test('saved work opens instead of the first page, which #intro still shows', async ({ page, context }) => {
  await page.goto('/');
  await waitForWorld(page);
  await page.evaluate(async () => {
    await window.__orrery.kubectl('kubectl run mine --image=nginx:1.27');
    await window.__orrery.saveNow();
  });
  await page.close();

  const next = await context.newPage();
  const scene = next.getByRole('region', { name: 'The path of Pod web' });
  await next.goto('/');
  await expect(next.getByRole('button', { name: 'Undo' })).toBeVisible();
  await expect(scene).toHaveCount(0);
  await next.goto('/?from=slides#intro');
  await waitForWorld(next);
  await expect(scene).toHaveAttribute('data-motion', 'submit');
});

test('Learn leads to the lessons and from there to the same first page, which replaces no work', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name });
  await page.goto('/');
  await button('Skip to the Playground').click();
  await expect(promptOf(page)).toContainText('sample-apps.yaml');
  await button('Start empty').click();
  await typeInPrompt(page, 'create configmap mine');
  await expect(promptOf(page)).toContainText('configmap/mine created');

  await page.getByRole('radio', { name: 'Learn' }).click();
  await expect(button('Step through my own cluster')).toBeVisible();
  await button('Your first Pod').click();
  await expect(page.getByRole('region', { name: 'The path of Pod web' })).toBeVisible();
  await button('Skip to the Playground').click();
  await expect(promptOf(page)).toContainText('configmap/mine created');
  await typeInPrompt(page, 'get pods');
  await expect(promptOf(page)).toContainText('No resources found');
});

test('the fold survives a reload, and a file opens from it without losing the draft', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const editor = page.locator('.cm-content');
  await page.goto('/');
  await page.getByRole('radio', { name: 'Playground' }).click();
  await button('Terminal').click();
  await page.getByRole('tab', { name: 'Editor' }).click();
  await editor.fill('# my draft');
  await button('Fold').click();
  await page.reload();
  await expect(button('sample-apps.yaml')).toBeVisible();
  await expectAccessible(page, 'the folded terminal');
  await button('sample-apps.yaml').click();
  await expect(editor).toContainText('nodeName');
  await button('Use that text').click();
  await expect(editor).toHaveText('# my draft');
});
