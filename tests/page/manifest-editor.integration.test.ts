import { expect, test } from 'vitest';
import type { TestPage } from './driver/test-page.ts';
import { podRow, podsTable, showPods } from './support/pods.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { advanceBy } from './support/time.ts';

const editorOf = (page: TestPage) => page.getByRole('region', { name: 'Editor', exact: true });

async function openEditor(): Promise<TestPage> {
  const page = await openPaused();
  await showPods(page);
  await page.getByRole('tab', { name: 'Editor' }).click();
  return page;
}

async function submit(page: TestPage, name: 'Apply' | 'Dry run'): Promise<void> {
  const commands = () => page.session.trace.logCount('t1', Number.POSITIVE_INFINITY);
  const before = commands();
  await editorOf(page).getByRole('button', { name, exact: true }).click();
  await page.until(() => expect(commands()).toBeGreaterThan(before));
  await advanceBy(page, 1_000_000);
}

test('a dry run creates nothing, and the commands behind the buttons can be copied', async () => {
  const page = await openEditor();
  const editor = editorOf(page);
  await expect(editor).toContainText('No warnings');
  await expect(editor).toContainText('pods/web is new.');
  await submit(page, 'Dry run');
  await expect(editor.getByText('pod/web created (server dry run)')).toBeVisible();
  await expect(podsTable(page)).toContainText('No Pods yet');

  const { clipboard } = page.profile;
  await editor.getByRole('button', { name: 'The command and its API calls' }).press('Enter');
  const dialog = page.getByRole('dialog', { name: 'The command and its API calls' });
  await dialog.getByRole('button', { name: 'Copy the command' }).first().press('Enter');
  expect(await clipboard.readText()).toBe('kubectl apply -f manifest.yaml --dry-run=server');
  await dialog.getByRole('button', { name: 'Copy the API calls' }).last().press('Enter');
  expect(await clipboard.readText()).toMatch(
    /^GET \S+\/pods\/web\nPOST \/api\/v1\/namespaces\/default\/pods\?field/,
  );
});

test('Apply runs a Pod through kubectl, and an outdated edit can be rebased after a conflict', async () => {
  const page = await openEditor();
  const editor = editorOf(page);
  await submit(page, 'Apply');
  await expect(editor.getByText('pod/web created', { exact: true })).toBeVisible();
  await advanceBy(page, 8_000_000);
  await expect(podRow(page, 'web')).toContainText('Running');

  const version = await runInTerminal(page, 'get pod web -o jsonpath={.metadata.resourceVersion}');
  await expect(terminalOf(page)).toContainText('kubectl apply -f manifest.yaml');
  await runInTerminal(page, 'label pod web theirs=yes');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await editor
    .getByRole('textbox')
    .fill(
      `apiVersion: v1\nkind: Pod\nmetadata: { name: web, resourceVersion: "${version}" }\nspec:\n  containers:\n  - name: web\n    ports: [{ containerPort: 80 }]\n    ima`,
    );
  await page.keyboard.press('Control+Space');
  await page
    .getByRole('option')
    .filter({ hasText: /^image(?!Pull)/ })
    .click();
  await page.keyboard.paste('nginx:1.28');
  const calls = editor.getByRole('group', { name: 'Changes to apply' });
  await expect(calls).toContainText(
    /Changes on the server since version \d+:.*theirs.*Changes to .*:.*nginx:1\.27.*nginx:1\.28/,
  );
  await submit(page, 'Apply');
  await expect(calls).toContainText('Error from server (Conflict)');
  await calls.getByRole('button', { name: /^Base my edit on version/ }).click();
  await submit(page, 'Apply');
  await expect(calls).toContainText('pod/web configured');
});

test('an invalid manifest shows its error with line and column, and the response of kubectl', async () => {
  const page = await openEditor();
  const editor = editorOf(page);
  await editor.getByRole('button', { name: 'Examples' }).click();
  await page.getByRole('menuitem', { name: 'Manifest with a typo' }).click();
  await expect(
    editor.getByRole('button', { name: /Unknown field .*imagee.* Did you mean image ?\? Line 8, column 5/ }),
  ).toBeVisible();
  await submit(page, 'Apply');
  await expect(editor.getByText(/unknown field "spec\.containers\[0\]\.imagee"/).first()).toBeVisible();

  await editor.getByRole('textbox').fill('apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n name: twice\n');
  await expect(editor.getByRole('button', { name: /Line [45], column \d+/ }).first()).toBeVisible();
  await submit(page, 'Apply');
  await expect(editor.getByText(/error parsing broken\.yaml: .*yaml: line \d+/).first()).toBeVisible();
});

const configMap = (metadata: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { ${metadata} }\n`;

test('objects that would be rejected are not counted as new', async () => {
  const editor = editorOf(await openEditor());
  const documents = ['name: a', 'name: B', 'name: c, namespace: shop', 'name: d'].map(configMap);
  await editor.getByRole('textbox').fill(documents.join('---\n'));
  await expect(editor).toContainText('2 new objects: 2 ConfigMaps.');
  await expect(editor).toContainText('2 objects would be rejected.');

  await editor.getByRole('textbox').fill(configMap('name: B'));
  await expect(editor).toContainText('1 object would be rejected.');
  await expect(editor).not.toContainText('is new.');
});

const ROUTE_CRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: routes.example.k8s.io
  annotations: { api-approved.kubernetes.io: unapproved }
spec:
  group: example.k8s.io
  scope: Namespaced
  names: { plural: routes, kind: Route }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          rules:
            type: array
            items: { type: object, properties: { weight: { type: integer, default: 1 } } }
`;
const ROUTE = 'apiVersion: example.k8s.io/v1\nkind: Route\nmetadata: { name: a }\nrules: [{}]\n';

test('a custom resource whose CRD is installed is listed like any other object', async () => {
  const page = await openEditor();
  const editor = editorOf(page);
  await editor.getByRole('textbox').fill(ROUTE_CRD);
  await submit(page, 'Apply');
  await editor.getByRole('textbox').fill(ROUTE);
  await expect(editor).toContainText('routes.example.k8s.io/a is new.');
  await expect(editor).toContainText('No warnings');
  await submit(page, 'Apply');
  await expect(editor).toContainText('routes.example.k8s.io/a is unchanged.');

  await editor.getByRole('textbox').fill(ROUTE.replace('/v1', '/v2'));
  await expect(editor).toContainText('kube-apiserver does not serve Route of example.k8s.io/v2.');
});
