import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { openTab } from './support/controls.ts';
import { editorText } from './support/editor.ts';
import { podsTable, showPods } from './support/pods.ts';
import { runInTerminal, typeLine } from './support/terminal.ts';
import { advanceBy, goToInstant, nowUs, runAndAdvance } from './support/time.ts';

const inspectorOf = (page: TestPage) => page.getByRole('complementary', { name: 'Evidence' });

async function openWithDeployment(): Promise<TestPage> {
  const page = await openPage('/?mode=playground');
  await runAndAdvance(page, 'kubectl create deployment web --image=nginx:1.27', 10_000_000);
  return page;
}

test('a broken Service leads from its table to the diagnosis, and to a fix on a branch', async () => {
  const page = await openWithDeployment();
  await runAndAdvance(page, 'kubectl expose deployment web --port=80 --selector=app=wbe', 30_000_000);
  await openTab(page, 'Resources');
  await page.getByRole('button', { name: 'Kind: Pod' }).click();
  await page.getByRole('combobox', { name: /^Search kinds/ }).fill('svc');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: 'Service objects' }).getByRole('button', { name: 'web' }).click();

  const inspector = inspectorOf(page);
  await expect(inspector.getByRole('tab', { name: /^Diagnosis/ })).toHaveAttribute('aria-selected', 'true');
  await expect(inspector.getByRole('listitem').last().getByRole('img', { name: 'Root cause' })).toBeVisible();
  await expect(inspector).toContainText(/The selector app=wbe.*app=web/);

  await inspector.getByRole('button', { name: 'Try this fix on a branch' }).click();
  await expect(inspector.getByRole('status')).toContainText('The fix worked');
  await expect(inspector).toContainText('No problems found.');
  await showPods(page);
  await expect(podsTable(page).getByRole('row').last()).toHaveAttribute('data-lit', 'true');

  await inspector.getByRole('button', { name: 'Go back' }).click();
  await expect(inspector).toContainText('Root cause');
});

test('the problem bar names the newest lasting problem, and drops a refusal with the next command', async () => {
  const page = await openPage('/?mode=playground');
  await runAndAdvance(page, 'kubectl run typo --image=ngnix:1.27', 20_000_000);
  await runAndAdvance(page, 'kubectl run crash --image=busybox:1.36 -- false', 30_000_000);
  await runAndAdvance(page, 'kubectl get pods --as=bob', 2_000_000);
  await expect(page.getByRole('button', { name: '3 problems' })).toContainText('crash');
  await runAndAdvance(page, 'kubectl get pods', 2_000_000);
  await expect(page.getByRole('button', { name: '2 problems' })).toContainText('crash');
});

test('a kept fix changes the main branch and the editor, and can be undone', async () => {
  const page = await openWithDeployment();
  await page.getByRole('tab', { name: /^Editor/ }).click();
  const editor = page.getByRole('textbox', { name: /^Manifest YAML/ });
  await editor.fill(
    'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  selector: {app: wbe} # mine\n  ports: [{port: 80}]\n',
  );
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await advanceBy(page, 30_000_000);
  await page.keyboard.press('Control+k');
  await page
    .getByRole('dialog')
    .getByRole('combobox')
    .fill('pods are running but the service says connection refused');
  await page.getByRole('option', { name: /Problem$/ }).click();

  const inspector = inspectorOf(page);
  await inspector.getByRole('button', { name: 'Try this fix on a branch' }).click();
  await inspector.getByRole('button', { name: 'Keep this fix' }).click();
  await expect(inspector.getByRole('status')).toContainText('The fix is applied to branch main');
  await page.eventually(() => editorText(editor)).toContain('{app: web} # mine');
  await inspector.getByRole('button', { name: 'Undo the fix' }).click();
  await page.eventually(() => editorText(editor)).toContain('{app: wbe} # mine');
  await expect(inspector).toContainText('Root cause');
});

test('the Evidence panel scales a Deployment, and counts both clicks of a double click', async () => {
  const page = await openWithDeployment();
  page.session.set({ tableResource: 'deployments.apps' });
  await openTab(page, 'Resources');
  await page.getByRole('region', { name: 'Deployment objects' }).getByRole('button', { name: 'web' }).click();
  const inspector = inspectorOf(page);
  await inspector.getByRole('button', { name: 'Related objects' }).click();
  await expect(inspector).toContainText('ReplicaSet');
  await page.getByRole('switch', { name: 'Slow motion' }).press('Enter');
  await inspector.getByRole('button', { name: 'Actions' }).click();
  await page.getByRole('button', { name: 'More replicas' }).dblclick();
  await advanceBy(page, 1_000_000);
  await advanceBy(page, 10_000_000);
  await expect(inspector).toContainText('3/3');
});

test('the Objects view draws an app, explains a broken selector and rewinds', async () => {
  const page = await openPage('/?mode=playground&view=objects');
  await page.getByRole('button', { name: 'Deploy a sample app' }).click();
  const graph = page.getByRole('application', { name: 'Graph of the API objects' });
  const card = (name: RegExp) => graph.getByRole('button', { name });
  await expect(card(/^Service shop/)).toBeVisible();
  await advanceBy(page, 30_000_000);
  await expect(card(/^Service shop, 3 ready endpoints/)).toBeVisible();
  await expect(card(/^ConfigMap shop-config/)).toBeVisible();
  const healthyUs = nowUs(page);

  await card(/^Deployment shop, 3\/3 ready/).click();
  const podHighlights = () =>
    card(/^Pod shop-/)
      .elements()
      .map(({ dataset }) => dataset['highlighted']);
  await page.eventually(podHighlights).toEqual(['true', 'true', 'true']);
  await page.keyboard.press('ArrowRight');
  await expect(card(/^ReplicaSet shop-/)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(card(/^ReplicaSet shop-/)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Shift+Enter');
  await inspectorOf(page).getByRole('button', { name: 'Close' }).click();
  await card(/^ReplicaSet shop-/).press('ArrowRight');
  await expect(card(/^3 Pods, Running/)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(card(/^Pod shop-/)).toHaveCount(3);
  await expect(page.getByRole('application', { name: 'Graph of the API objects' })).toBeFocused();

  await page.getByRole('button', { name: /Live$/ }).click();
  await runInTerminal(page, `kubectl patch service shop -p '{"spec":{"selector":{"app":"shpo"}}}'`);
  await advanceBy(page, 30_000_000);
  await expect(
    card(/^Service shop, No endpoints, app=shpo matches nothing, Closest: app=shop, Root cause/),
  ).toBeVisible();
  await expect(page.getByRole('button', { name: '1 problem' })).toBeVisible();

  await goToInstant(page, healthyUs);
  await expect(card(/^Service shop, 3 ready endpoints/)).toBeVisible();
  await expect(page.getByRole('button', { name: '1 problem' })).toBeHidden();
});

async function openWithSameNameInContext(): Promise<TestPage> {
  const page = await openPage('/?mode=playground');
  const lines = [
    'create namespace dev',
    'create configmap words',
    'create configmap words -n dev',
    'config set-context --current --namespace=dev',
  ];
  await runInTerminal(page, lines.map((line) => `kubectl ${line}`).join(' && '));
  return page;
}

test('Delete removes the selected object, and not the one of that name in the context’s namespace', async () => {
  const page = await openWithSameNameInContext();
  const { session } = page;
  session.select({ kind: 'object', id: 'configmaps/default/words' });
  await inspectorOf(page).getByRole('button', { name: 'Commands and tools' }).click();
  await inspectorOf(page).getByRole('button', { name: 'Delete', exact: true }).click();
  await advanceBy(page, 3_000_000);
  const exists = (namespace: string) =>
    Boolean(session.trace.objectAt(`configmaps/${namespace}/words`, nowUs(page))?.object);
  expect([exists('default'), exists('dev')]).toEqual([false, true]);
});

test('kubectl edit opens the object in the context’s namespace, and the Editor’s calls go there', async () => {
  const page = await openWithSameNameInContext();
  await typeLine(page, 'kubectl edit configmap words');
  const editor = page.getByRole('region', { name: 'Editor', exact: true }).getByRole('textbox');
  await page.eventually(() => editorText(editor)).toContain('namespace: dev');
  await editor.fill('apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: more\n');
  await expect(page.getByRole('group', { name: 'Changes to apply' })).toContainText(
    'POST /api/v1/namespaces/dev/configmaps',
  );
});

test('the Evidence panel counts the log lines that it shows, and no Service for a Pod that is not ready', async () => {
  const page = await openPage('/?mode=playground');
  const overrides = JSON.stringify({ spec: { readinessGates: [{ conditionType: 'example.com/open' }] } });
  const run = `kubectl run web --image=busybox:1.36 --port=80 --expose --overrides='${overrides}'`;
  await runAndAdvance(page, `${run} -- sh -c 'seq 600; sleep 900'`, 15_000_000);
  page.session.select({ kind: 'pod', id: 'pods/default/web' });
  const inspector = inspectorOf(page);
  await inspector.getByRole('button', { name: 'Status and containers' }).click();
  await expect(inspector).toContainText('No Service routes to this Pod.');
  await inspector.getByRole('button', { name: 'Logs', exact: true }).click();
  await expect(inspector).toContainText('Showing 500 of 600 lines');
});
