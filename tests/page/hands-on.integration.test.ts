import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { leaveChapter } from './support/controls.ts';
import { podOf } from './support/pods.ts';
import { buttonOf } from './support/regions.ts';
import { promptOf } from './support/terminal.ts';
import { actionCount, advanceBy } from './support/time.ts';
import { untranslatedCodes } from './support/untranslated.ts';

const podsOf = (page: TestPage, app: string, status = /Running/) =>
  page.locator(`[data-pod^="${app}"]`).getByRole('button', { name: status });
const headingOf = (page: TestPage, name: string) => page.getByRole('heading', { name });

async function openSampleCluster(): Promise<TestPage> {
  const page = await openPage('/');
  await expect(page.locator('[data-motion="submit"]')).toBeVisible();
  await page.getByRole('button', { name: 'Skip to the Playground' }).click();
  await expect(podsOf(page, 'api')).toBeVisible();
  return page;
}

/** Clicks a button that runs a command, and skips the time that the cluster takes. */
async function clickAndAdvance(page: TestPage, name: string, inUs: number): Promise<void> {
  const before = actionCount(page);
  await buttonOf(page, name).click();
  await page.eventually(() => actionCount(page)).toBe(before + 1);
  await advanceBy(page, inUs);
}

test('the mouse alone submits Pods, adds a node, scales, rolls back and drains', async () => {
  const page = await openSampleCluster();
  await buttonOf(page, 'Submit').click();
  await leaveChapter(page);
  await page.getByRole('switch', { name: 'Slow motion' }).click();
  for (const name of ['shop', 'blog', 'chat', 'mail']) {
    await clickAndAdvance(page, 'Submit', 1_000_000);
    await expect(promptOf(page)).toContainText(`pod/${name} created`);
  }

  await podsOf(page, 'mail', /Pending/).click();
  await expect(page.getByRole('img', { name: /(?:node-\d: Insufficient cpu.*){3}/ })).toBeVisible();
  const remedy = page.getByRole('group', { name: /Add a node/ });
  await remedy.hover();
  await expect(headingOf(page, 'mail would run on node-4.')).toBeVisible();
  await remedy.getByRole('button', { name: 'Apply' }).click();
  await advanceBy(page, 20_000_000);
  expect(podOf(page, 'mail')?.spec?.nodeName).toBe('node-4');

  const count = actionCount(page);
  await podsOf(page, 'api').click();
  await buttonOf(page, 'More replicas').hover();
  await expect(promptOf(page)).toContainText('kubectl scale deployment api --replicas=2');
  await expect(page.getByRole('region', { name: /node-4/ })).toContainText('1 Pod would start');
  expect(actionCount(page), 'a preview runs nothing').toBe(count);
  await clickAndAdvance(page, 'More replicas', 8_000_000);
  await expect(podsOf(page, 'api')).toHaveCount(2);

  const menu = page.locator('[data-actions-menu]');
  await expect(menu).toHaveCount(0);
  await podsOf(page, 'api').first().click();
  await clickAndAdvance(page, 'Broken version', 8_000_000);
  await expect(menu).toHaveCount(0);
  await podsOf(page, 'api', /ImagePull/).click();
  await expect(page.getByText('Revision 2 is failing. Revision 1 still serves.')).toBeVisible();
  await clickAndAdvance(page, 'Roll back', 8_000_000);
  await expect(page.locator('[data-pod^="api"]')).toHaveCount(2);

  await buttonOf(page, /^node-1, /).click();
  await clickAndAdvance(page, 'Drain', 10_000_000);
  await expect(promptOf(page)).toContainText('node/node-1 drained');
  await buttonOf(page, 'Undo').click();
  await expect(page.getByRole('region', { name: /node-1/ }).locator('[data-pod]')).toHaveCount(2);
});

test('a Pod is bound by hand, and the kubelet rejects it if it does not fit', async () => {
  const page = await openSampleCluster();
  await buttonOf(page, /^Change the new Pod/).press('Enter');
  await expect(page.getByRole('group', { name: 'Placement' })).toHaveText(
    /Spreading node-2.*Bin packing node-3/,
  );
  await page.getByRole('slider', { name: /^Requests/ }).press('ArrowRight');
  await expect(promptOf(page)).toContainText('cpu: 1250m');
  await page.getByRole('switch', { name: 'Slow motion' }).click();
  await buttonOf(page, /^By hand/).click();
  await buttonOf(page, 'Submit').click();

  await buttonOf(page, /^Pick up web/).click();
  await buttonOf(page, 'Bind to node-1').hover();
  await expect(headingOf(page, '1 filter refuses node-1')).toBeVisible();
  await buttonOf(page, 'Bind to node-1').click();
  await expect(headingOf(page, 'The kubelet rejects it')).toBeVisible();
  expect(untranslatedCodes(page)).toEqual([]);
  await buttonOf(page, 'Undo and try again').click();

  await buttonOf(page, /^Pick up web/).click();
  await buttonOf(page, 'Bind to node-2').click();
  await expect(headingOf(page, 'You chose node-2. The scheduler would have chosen node-3.')).toBeVisible();
});

test('a Pod that is bound by hand to the best node matches the scheduler’s choice', async () => {
  const page = await openSampleCluster();
  await buttonOf(page, /^Change the new Pod/).click();
  await buttonOf(page, /^By hand/).click();
  await expect(headingOf(page, 'would wait for you')).toBeVisible();
  await buttonOf(page, 'Close').click();
  await expect(buttonOf(page, /^Change the new Pod/)).toContainText('By hand');
  await buttonOf(page, 'Submit').click();
  await buttonOf(page, 'Bind to node-2').click();
  await leaveChapter(page);
  await expect(headingOf(page, 'as the scheduler would have')).toBeVisible();
});

test('an app’s menu scales it with the keyboard, and opens its rollout in place of the cluster', async () => {
  const page = await openSampleCluster();
  await page.getByRole('switch', { name: 'Slow motion' }).click();
  await podsOf(page, 'log').press('Enter');
  await page.getByRole('spinbutton', { name: 'Replicas' }).press('ArrowUp');
  await expect(podsOf(page, 'log')).toHaveCount(2);

  await podsOf(page, 'api').click();
  await page.getByRole('group', { name: 'Show' }).getByRole('button', { name: 'Rollout' }).click();
  const rollout = page.locator('[data-subject~="rollout:deployments.apps/default/api"]');
  await expect(rollout).toBeVisible();
  await buttonOf(page, 'Cluster').last().click();
  await expect(rollout).toHaveCount(0);
  await expect(podsOf(page, 'api')).toBeVisible();

  await podsOf(page, 'api').click();
  await expect(page.getByRole('group', { name: 'Show' }).getByRole('button')).toHaveCount(3);
  await buttonOf(page, 'More views').press('ArrowDown');
  await expect(page.locator('[data-actions-menu]').getByRole('button', { name: 'Details' })).toBeFocused();
  await buttonOf(page, 'More views').click();
  await page.getByRole('menuitem').last().click();
  await page.eventually(() => page.session.state.canvas.kind).toBe('form');
});
