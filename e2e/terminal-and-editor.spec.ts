/** End-to-end tests of creating workloads from the terminal and the manifest editor. */
import { podRow, podsTable } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, playAtMaxSpeed } from './support/time.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';

test.use({ showsPods: true, depth: 2 });

test('a line typed in the terminal leads to a running Pod, and to the rest of its life', {
  tag: '@quick',
}, async ({ stage: page }) => {
  await playAtMaxSpeed(page);
  expect(await runInTerminal(page, 'kubectl run a --image=nginx:1.27')).toBe('pod/a created');
  await expect(terminalOf(page)).toContainText('pod/a created');
  await advanceBy(page, 8_000_000);
  await expect(podRow(page, 'a')).toContainText('Running');
  expect(await runInTerminal(page, 'get pods -o wide')).toMatch(
    /NODE +NOMINATED NODE +READINESS GATES\na +1\/1 +Running +0 +\d+s +10\.244\.\d\.\d+ +node-\d/,
  );
  const told = await runInTerminal(page, 'describe pod a');
  expect(told).toMatch(/^Name: +a\nNamespace: +default\n/);
  expect(told).toMatch(
    /Message\n.*-+\n +Normal +Scheduled +\d+s +default-scheduler +Successfully assigned default\/a to node-\d\n/,
  );
  expect(told).toContain('Pulling image "nginx:1.27"');
  expect(told).toMatch(/Started +\d+s +kubelet +.*Container started$/);
  expect(await runInTerminal(page, 'get pod a -o yaml')).toContain('phase: Running');
  expect(await runInTerminal(page, 'logs a')).not.toContain('error');
  expect(await runInTerminal(page, 'get pod nobody')).toBe(
    'Error from server (NotFound): pods "nobody" not found',
  );
  expect(await runInTerminal(page, 'delete pod a')).toMatch(/^pod "a" deleted/);
  expect(await runInTerminal(page, 'get pods')).toBe('No resources found in default namespace.');
  await expect(podRow(page, 'a')).toHaveCount(0);
});

test('a Deployment is created and scaled from the terminal', { tag: '@full' }, async ({ stage: page }) => {
  await playAtMaxSpeed(page);
  expect(await runInTerminal(page, 'create deployment shop --image=nginx:1.27 --replicas=2')).toBe(
    'deployment.apps/shop created',
  );
  await advanceBy(page, 12_000_000);
  expect(await runInTerminal(page, 'get deployments')).toMatch(/\nshop +2\/2 +2 +2 +\d+s$/);
  expect(await runInTerminal(page, 'scale deployment shop --replicas=3')).toBe('deployment.apps/shop scaled');
  await advanceBy(page, 8_000_000);
  await expect(podsTable(page).getByRole('row')).toHaveCount(4);
  await expect(podsTable(page).getByText('Running')).toHaveCount(3);
  expect(await runInTerminal(page, 'scale deployment shop --replicas=0')).toBe('deployment.apps/shop scaled');
  await advanceBy(page, 40_000_000);
  await expect(podsTable(page)).toContainText('No Pods yet');
});

test('the choices after Tab wrap, so that all are visible', async ({ stage: page }) => {
  await page.getByRole('textbox', { name: 'Type a kubectl command.' }).focus();
  await page.keyboard.type('helm ');
  await page.keyboard.press('Tab');
  const choices = page.getByRole('group', { name: /^\d+ choices$/ });
  await expect(choices).toBeVisible();
  expect(await choices.evaluate((list) => list.scrollWidth - list.clientWidth)).toBe(0);
  await expect(choices.getByRole('button', { name: 'upgrade' })).toBeInViewport();
});

test('the terminal completes, recalls, watches and is interrupted', { tag: '@full' }, async ({
  stage: page,
}) => {
  await playAtMaxSpeed(page);
  await page.getByRole('textbox', { name: 'Type a kubectl command.' }).focus();
  await page.keyboard.type('kubectl get no');
  await page.keyboard.press('Tab');
  await expect(terminalOf(page)).toContainText('kubectl get nodes');
  await page.keyboard.press('Enter');
  await expect(terminalOf(page)).toContainText('node-3');
  // The line editor comes back when the command has ended, not with its last line.
  await expect(page.locator('[data-session="t1"]')).toHaveAttribute('data-running', 'false');
  await page.keyboard.press('ArrowUp');
  // The first of the two may have scrolled out of a low panel: what counts is the line behind the answer.
  await expect(terminalOf(page)).toHaveText(/node-3[^$]*\$ kubectl get nodes/);
  await page.keyboard.press('Control+c');
  await typeLine(page, 'get pods -w');
  await expect(page.locator('[data-session="t1"]')).toHaveAttribute('data-running', 'true');
  await expect(terminalOf(page)).toContainText('Watching for changes. Press Ctrl+C to stop.');
  await page.keyboard.press('Control+c');
  await expect(page.locator('[data-session="t1"]')).toHaveAttribute('data-running', 'false');
});

test('the manifest editor leads to a running Pod through the same kubectl', async ({ stage: page }) => {
  await playAtMaxSpeed(page);
  await page.getByRole('tab', { name: 'Editor' }).click();
  const editor = page.getByRole('region', { name: 'Editor', exact: true });
  await expect(editor).toContainText('No problems found');
  await expect(editor).toContainText('pods/web is new.');
  await editor.getByRole('button', { name: 'Dry run' }).click();
  await expect(editor.getByText('pod/web created (server dry run)')).toBeVisible();
  await expect(podRow(page, 'web')).toHaveCount(0);

  // What a button stands for is told before it is pressed, and copied by keys alone.
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await editor.getByRole('button', { name: 'The command and its API calls' }).press('Enter');
  const told = page.getByRole('dialog', { name: 'The command and its API calls' });
  await told.getByRole('button', { name: 'Copy the command' }).first().press('Enter');
  await expect.poll(copied).toBe('kubectl apply -f manifest.yaml --dry-run=server');
  await told.getByRole('button', { name: 'Copy the API calls' }).last().press('Enter');
  await expect.poll(copied).toMatch(/^GET \S+\/pods\/web\nPOST \/api\/v1\/namespaces\/default\/pods\?field/);

  await editor.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(editor.getByText('pod/web created', { exact: true })).toBeVisible();
  await expect(podRow(page, 'web')).toContainText('Running');
  await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
  await expect(terminalOf(page)).toContainText('kubectl apply -f manifest.yaml');

  // A text that was taken from the server, which has changed since: both versions, the refusal, and the way out.
  const version = await runInTerminal(page, 'get pod web -o jsonpath={.metadata.resourceVersion}');
  await runInTerminal(page, 'label pod web theirs=yes');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await editor.getByRole('textbox').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(
    `apiVersion: v1\nkind: Pod\nmetadata: { name: web, resourceVersion: "${version}" }\nspec:\n  containers:\n  - name: web\n    ports: [{ containerPort: 80 }]\n    ima`,
  );
  await page.keyboard.press('Control+Space');
  await page.getByRole('option', { name: /^image(?!Pull)/ }).click();
  await page.keyboard.insertText('nginx:1.28');
  const side = editor.getByRole('group', { name: 'Calls' });
  await expect(side).toContainText(
    /Changes on the server since version \d+:.*theirs.*Changes to .*:.*nginx:1\.27.*nginx:1\.28/,
  );
  await editor.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(side).toContainText('Error from server (Conflict)');
  await side.getByRole('button', { name: /^Base my edit on version/ }).click();
  await editor.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(side).toContainText('pod/web configured');
});

test('a broken manifest gets its error with line and column, and what the server says', {
  tag: '@full',
}, async ({ stage: page }) => {
  await playAtMaxSpeed(page);
  await page.getByRole('tab', { name: 'Editor' }).click();
  const editor = page.getByRole('region', { name: 'Editor', exact: true });
  await editor.getByRole('button', { name: 'Examples' }).click();
  await page.getByRole('menuitem', { name: 'Manifest with a typo' }).click();
  await expect(
    editor.getByRole('button', { name: /Unknown field .*imagee.* Did you mean image ?\? Line 8, column 5/ }),
  ).toBeVisible();
  await editor.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(editor.getByText(/unknown field "spec\.containers\[0\]\.imagee"/).first()).toBeVisible();

  await editor.getByRole('textbox').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText('apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n name: twice\n');
  await expect(editor.getByRole('button', { name: /Line \d+, column \d+/ }).first()).toBeVisible();
  await editor.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(editor.getByText(/error parsing manifest\.yaml: .*yaml: line \d+/).first()).toBeVisible();
});
