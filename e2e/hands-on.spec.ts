/** The cluster by hand: Submit, the menus, Why Pending and placing a Pod. */
import type { Locator, Page } from '@playwright/test';
import { expectAccessible, expectTranslated } from './support/axe.ts';
import { nodeOf } from './support/pods.ts';
import { promptOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { actionCount } from './support/time.ts';

test.use({ hasFirstPage: true, viewport: { width: 1366, height: 768 } });

const buttonOf = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const podsOf = (page: Page, app: string, status: RegExp = /Running/): Locator =>
  page.locator(`[data-pod^="${app}"]`).getByRole('button', { name: status });

test.beforeEach(async ({ page }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Skip to the Playground' }).click();
  await expect(podsOf(page, 'api')).toBeVisible();
});

test('a whole demo needs only the mouse', async ({ page }) => {
  const button = (name: string | RegExp) => buttonOf(page, name);
  await button('Submit').click();
  await button('Skip to result').click();
  await page.getByRole('switch', { name: 'Slow motion' }).click();
  for (const name of ['shop', 'blog', 'chat', 'mail']) {
    await button('Submit').click();
    await expect(promptOf(page)).toContainText(`pod/${name} created`);
  }

  await podsOf(page, 'mail', /Pending/).click();
  await expect(page.getByRole('img', { name: /(?:node-\d: Insufficient cpu.*){3}/ })).toBeVisible();
  const remedy = page.getByRole('group', { name: /Add a node/ });
  await remedy.hover();
  await expect(page.getByRole('heading', { name: 'mail would run on node-4.' })).toBeVisible();
  await remedy.getByRole('button', { name: 'Apply' }).click();
  await expect.poll(() => nodeOf(page, 'mail')).toBe('node-4');

  const count = await actionCount(page);
  await podsOf(page, 'api').click();
  await button('More replicas').hover();
  await expect(promptOf(page)).toContainText('kubectl scale deployment api --replicas=2');
  await expect(page.getByRole('region', { name: /node-4/ })).toContainText('1 Pod would start');
  expect(await actionCount(page)).toBe(count);
  await button('More replicas').click();
  await expect(podsOf(page, 'api')).toHaveCount(2);

  await button('Broken version').click();
  await expect(podsOf(page, 'api', /ImagePull/)).toBeVisible();
  await expect(page.getByText('Revision 2 is failing. Revision 1 still serves.')).toBeVisible();
  await button('Roll back').click();
  await expect(page.locator('[data-pod^="api"]')).toHaveCount(2);

  await button(/^node-1, /).click({ position: { x: 60, y: 14 } });
  await button('Drain').click();
  await expect(promptOf(page)).toContainText('node/node-1 drained');
  await button('Undo').click();
  await expect(page.getByRole('region', { name: /node-1/ }).locator('[data-pod]')).toHaveCount(2);
});

test('a Pod is placed by dragging or with keys, and the kubelet has the last word', async ({ page }) => {
  const press = async (...keys: readonly string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await buttonOf(page, /^Change the new Pod/).press('Enter');
  await page.getByRole('slider', { name: /^Requests/ }).press('ArrowRight');
  await expect(promptOf(page)).toContainText('cpu: 1250m');
  await expect(page.getByRole('group', { name: 'Placement' })).toHaveText(
    /Spreading node-3.*Bin packing node-2/,
  );
  await expectAccessible(page, 'the Submit card');
  await page.getByRole('switch', { name: 'Slow motion' }).click();
  await buttonOf(page, /^By hand/).click();
  await buttonOf(page, 'Submit').click();

  await buttonOf(page, 'Pick up web').dragTo(buttonOf(page, 'Bind to node-1'));
  await expect(page.getByRole('heading', { name: 'The kubelet rejects it' })).toBeVisible();
  await expectAccessible(page, 'a rejected Binding');
  await expectTranslated(page, 'a rejected Binding');
  await buttonOf(page, 'Undo and try again').click();

  await expect(buttonOf(page, 'Pick up web')).toBeEnabled();
  await buttonOf(page, 'Details').focus();
  await press('Tab', 'Space');
  await expect(page.getByRole('heading', { name: '1 filter refuses node-1' })).toBeVisible();
  await press('ArrowDown', 'Space');
  await expect(
    page.getByRole('heading', { name: 'You chose node-2. The scheduler would have chosen node-3.' }),
  ).toBeVisible();
  await press('Escape');

  await podsOf(page, 'log').press('Enter');
  await expectAccessible(page, 'the menu of an app');
  await page.getByRole('spinbutton', { name: 'Replicas' }).press('ArrowUp');
  await expect(podsOf(page, 'log')).toHaveCount(2);
});

test.describe('by touch', () => {
  test.use({ hasTouch: true });

  test('the first tap on a node previews, and the second binds', async ({ page }) => {
    await page.getByRole('switch', { name: 'By hand' }).tap();
    await expect(page.getByRole('heading', { name: /would wait for you/ })).toBeVisible();
    await buttonOf(page, 'Submit').tap();
    await buttonOf(page, 'Bind to node-3').tap();
    await expect(page.getByRole('heading', { name: 'Every filter accepts node-3' })).toBeVisible();
    expect(await nodeOf(page, 'web')).toBe('');
    await buttonOf(page, 'Bind to node-3').tap();
    await buttonOf(page, 'Skip to result').tap();
    await expect(page.getByRole('heading', { name: /as the scheduler would have/ })).toBeVisible();
  });
});

test("a Pod's menu opens its Deployment's rollout in place of the cluster", async ({ page }) => {
  await podsOf(page, 'api').click();
  await page.getByRole('group', { name: 'Show' }).getByRole('button', { name: 'Rollout' }).click();
  const form = page.locator('[data-subject~="rollout:deployments.apps/default/api"]');
  await expect(form).toBeVisible();
  await expectAccessible(page, 'a form in the Playground');
  await buttonOf(page, 'Cluster').last().click();
  await expect(form).toHaveCount(0);
  await expect(podsOf(page, 'api')).toBeVisible();
});
