import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { openTab } from './support/controls.ts';
import { expectAccessible } from './support/axe.ts';
import { podsTable, showPods } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';

const run = (page: Page, line: string, seconds: number) =>
  performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, seconds * 1_000_000);

test('a broken Service leads from its table through the diagnosis to a fixed branch', async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await run(page, 'kubectl create deployment web --image=nginx:1.27', 10);
  await run(page, 'kubectl expose deployment web --port=80 --selector=app=wbe', 30);

  await openTab(page, 'Resources');
  await page.getByRole('button', { name: 'Kind: Pod' }).click();
  await page.getByRole('combobox', { name: /^Search kinds/ }).fill('svc');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: 'Service objects' }).getByRole('button', { name: 'web' }).click();

  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('tab', { name: /^Diagnosis/ })).toHaveAttribute('aria-selected', 'true');
  await expect(inspector.getByRole('listitem').last()).toContainText('Root cause');
  await expect(inspector).toContainText(/spec\.selector.*app=wbe/);
  await expectAccessible(page, 'Diagnosis tab');

  await inspector.getByRole('button', { name: 'Try this fix on a branch' }).click();
  await expect(inspector.getByRole('status')).toContainText('The fix worked');
  await expect(inspector).toContainText('No problems found.');
  await showPods(page);
  await expect(podsTable(page).getByRole('row').last()).toHaveAttribute('data-lit', 'true');

  await inspector.getByRole('button', { name: 'Go back' }).click();
  await expect(inspector).toContainText('Root cause');
});

test('the problem bar names the newest lasting problem, and drops a refusal with the next command', async ({
  page,
}) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await run(page, 'kubectl run typo --image=ngnix:1.27', 20);
  await run(page, 'kubectl run crash --image=busybox:1.36 -- false', 30);
  await run(page, 'kubectl get pods --as=bob', 2);
  await expect(page.getByRole('button', { name: '3 problems' })).toContainText('crash');
  await run(page, 'kubectl get pods', 2);
  await expect(page.getByRole('button', { name: '2 problems' })).toContainText('crash');
});

test('a kept fix changes the main branch and the editor, and can be undone', { tag: '@full' }, async ({
  page,
}) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await run(page, 'kubectl create deployment web --image=nginx:1.27', 10);
  await page.getByRole('tab', { name: /^Editor/ }).click();
  const editor = page.getByRole('textbox', { name: /^Manifest YAML/ });
  const service =
    'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  selector: {app: wbe} # mine\n  ports: [{port: 80}]\n';
  await editor.fill(service);
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await run(page, 'true', 30);
  await page.keyboard.press('Control+k');
  await page
    .getByRole('dialog')
    .getByRole('combobox')
    .fill('pods are running but the service says connection refused');
  await page.getByRole('option', { name: /Problem$/ }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await inspector.getByRole('button', { name: 'Try this fix on a branch' }).click();
  await inspector.getByRole('button', { name: 'Keep this fix' }).click();
  await expect(inspector.getByRole('status')).toContainText('The fix is applied to branch main');
  await expect(editor).toContainText('{app: web} # mine');
  await inspector.getByRole('button', { name: 'Undo the fix' }).click();
  await expect(editor).toContainText('{app: wbe} # mine');
  await expect(inspector).toContainText('Root cause');
});

test('the Details tab scales a Deployment through the terminal', { tag: '@full' }, async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await run(page, 'kubectl create deployment web --image=nginx:1.27', 10);
  await page.evaluate(() => window.__orrery.set({ tableResource: 'deployments.apps' }));
  await openTab(page, 'Resources');
  await page.getByRole('region', { name: 'Deployment objects' }).getByRole('button', { name: 'web' }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector).toContainText('Related objects');
  await expectAccessible(page, 'Details tab');
  await page.getByRole('switch', { name: 'Slow motion' }).press('Enter');
  await inspector.getByRole('button', { name: 'Actions' }).click();
  await page.getByRole('button', { name: 'More replicas' }).dblclick();
  await expect(inspector).toContainText('3/3');
});
