import { expect, test } from 'vitest';
import { testSize } from '../../src/base/testing/test-size.ts';
import { HELLO_MINIKUBE, KUBERNETES_BASICS, type TutorialStep } from '../integration/tutorials/steps.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { openTab } from './support/controls.ts';
import { editorText } from './support/editor.ts';
import { podRow, podsTable, showPods } from './support/pods.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { advanceBy } from './support/time.ts';

/** tests/integration/tutorials always runs every step, without the page. */
const TUTORIAL_STEPS = testSize('TUTORIAL_STEPS', 4, Infinity);

test('a Pod is run, inspected and deleted from the terminal', async () => {
  const page = await openPaused();
  const run = (line: string) => runInTerminal(page, line);
  await showPods(page);
  expect(await run('kubectl run a --image=nginx:1.27')).toBe('pod/a created');
  await expect(terminalOf(page)).toContainText('pod/a created');
  await advanceBy(page, 8_000_000);
  await expect(podRow(page, 'a')).toContainText('Running');
  expect(await run('get pods -o wide')).toMatch(
    /NODE +NOMINATED NODE +READINESS GATES\na +1\/1 +Running +0 +\d+s +10\.244\.\d\.\d+ +node-\d/,
  );
  const description = await run('describe pod a');
  expect(description).toMatch(/^Name: +a\nNamespace: +default\n/);
  expect(description).toMatch(
    /Message\n.*-+\n +Normal +Scheduled +\d+s +default-scheduler +Successfully assigned default\/a to node-\d\n/,
  );
  expect(description).toContain('Pulling image "nginx:1.27"');
  expect(description).toMatch(/Started +\d+s +kubelet +.*Container started$/);
  expect(await run('get pod a -o yaml')).toContain('phase: Running');
  expect(await run('logs a')).not.toContain('error');
  expect(await run('get pod nobody')).toBe('Error from server (NotFound): pods "nobody" not found');
  expect(await run('delete pod a')).toMatch(/^pod "a" deleted/);
  expect(await run('get pods')).toBe('No resources found in default namespace.');
  await expect(podsTable(page)).toContainText('No Pods yet');
});

test('clear hides what came before it at the same instant, and not what comes after', async () => {
  const page = await openPaused();
  await runInTerminal(page, 'kubectl run a --image=bad:');
  await typeLine(page, 'clear');
  await expect(terminalOf(page)).not.toContainText('Invalid image name');
  await runInTerminal(page, 'kubectl run b --image=worse:');
  await expect(terminalOf(page)).toContainText('$ kubectl run b');
  await expect(terminalOf(page)).toContainText('Invalid image name "worse:"');
  await expect(terminalOf(page)).not.toContainText('"bad:"');
});

test('a Deployment is created, updated, rolled back and scaled from the terminal', async () => {
  const page = await openPaused();
  const run = (line: string) => runInTerminal(page, line);
  expect(await run('create deployment shop --image=nginx:1.27 --replicas=2')).toBe(
    'deployment.apps/shop created',
  );
  await advanceBy(page, 12_000_000);
  expect(await run('get deployments')).toMatch(/\nshop +2\/2 +2 +2 +\d+s$/);
  expect(await run('kubectl get pods --no-headers | grep -i RUNNING | wc -l')).toBe('2');
  expect(await run(`kubectl get deploy shop -o jsonpath='{.spec.replicas}'`)).toBe('2');
  expect(await run('kubectl get pods > pods.txt; grep -c NAME pods.txt')).toBe('1');
  expect(await run('kubectl label deployment shop tier=web')).toBe('deployment.apps/shop labeled');
  expect(await run('kubectl set image deployment/shop nginx=nginx:1.29')).toBe(
    'deployment.apps/shop image updated',
  );
  expect(await run('kubectl rollout status deployment shop')).toMatch(
    /deployment "shop" successfully rolled out$/,
  );
  expect(await run('kubectl rollout undo deployment shop')).toBe('deployment.apps/shop rolled back');

  expect(await run('scale deployment shop --replicas=3')).toBe('deployment.apps/shop scaled');
  await advanceBy(page, 10_000_000);
  await showPods(page);
  await expect(podsTable(page).getByRole('row')).toHaveCount(4);
  await expect(podsTable(page).getByText('Running')).toHaveCount(3);
  expect(await run('scale deployment shop --replicas=0')).toBe('deployment.apps/shop scaled');
  await advanceBy(page, 10_000_000);
  await expect(podsTable(page)).toContainText('No Pods yet');
});

test('kubectl uses tokens, debugs a Pod, suggests a lesson and opens the editor', async () => {
  const page = await openPaused();
  const run = (line: string) => runInTerminal(page, line);
  expect(await run('kubectl get secrets --token=$(kubectl create token default)')).toContain(
    'User "system:serviceaccount:default:default" cannot list resource "secrets"',
  );
  expect(await run('kubectl get pods --token=nonsense')).toContain(
    'You must be logged in to the server (Unauthorized)',
  );

  await run('kubectl run web --image=nginx:1.27 && kubectl wait pod web --for=condition=Ready');
  expect(await run('kubectl debug web --image=busybox:1.36 -c probe --attach -q -- hostname')).toBe('web');
  page.session.select({ kind: 'pod', id: 'pods/default/web' });
  await page.getByRole('button', { name: 'Status and containers' }).click();
  await expect(page.getByText('ephemeral: added for debugging')).toBeVisible();
  page.session.select(null);

  expect(await run('kubectl plugin list')).toContain('not simulated yet');
  await expect(page.getByRole('button', { name: /^Nearest lesson: / })).toBeVisible();

  expect(await run('kubectl create configmap words --from-literal=greeting=hello')).toBe(
    'configmap/words created',
  );
  await expect(terminalOf(page)).toBeVisible();
  await typeLine(page, 'kubectl edit configmap words');
  await advanceBy(page, 1_000_000);
  await page
    .eventually(() => editorText(page.getByRole('textbox', { name: /manifest/i })))
    .toContain('greeting: hello');
  await expect(terminalOf(page)).toBeHidden();
});

test('the terminal completes, recalls and searches commands, and Ctrl+C stops a watch', async () => {
  const page = await openPage('/?mode=playground');
  const terminal = page.locator('[data-session="t1"]');
  await page.keyboard.type('kubectl get no');
  await page.keyboard.press('Tab');
  await expect(terminalOf(page)).toContainText('kubectl get nodes');
  await page.keyboard.press('Enter');
  await expect(terminalOf(page)).toContainText('node-3');
  await expect(terminal).toHaveAttribute('data-running', 'false');
  await page.keyboard.press('ArrowUp');
  await expect(terminalOf(page)).toHaveText(/node-3[^$]*\$ kubectl get nodes/);
  await page.keyboard.press('Control+c');

  await typeLine(page, 'get pods -w');
  await expect(terminal).toHaveAttribute('data-running', 'true');
  await expect(terminalOf(page)).toContainText('Watching for changes. Press Ctrl+C to stop.');
  await page.keyboard.press('Control+c');
  await expect(terminal).toHaveAttribute('data-running', 'false');

  await page.keyboard.press('Control+r');
  await page.keyboard.type('nod');
  await expect(terminalOf(page)).toContainText("(reverse-i-search)`nod': kubectl get nodes");
});

test('kubeadm takes its confirmation from the terminal of a lab', async () => {
  const page = await openPage('/?lab=join-node');
  await expect(page.getByText('is Ready and has its own certificate')).toBeVisible();
  await typeLine(page, 'ssh node-1 kubeadm reset');
  await expect(terminalOf(page)).toContainText('Are you sure you want to proceed?');
  await typeLine(page, 'y');
  await expect(terminalOf(page)).toContainText('The reset process does not perform cleanup');
});

async function startInSecondTerminal(page: TestPage, { line, shows }: TutorialStep): Promise<void> {
  await openTab(page, 'Terminal 2');
  await page.locator('[data-session="t2"]').getByRole('textbox').focus();
  await page.keyboard.type(`${line}\n`);
  const rows = page.locator('[data-session="t2"] .xterm-accessibility-tree > *');
  await expect(rows.filter({ hasText: new RegExp(shows.source.slice(0, -1)) })).toHaveCount(1);
}

test.each([
  ['Kubernetes Basics', KUBERNETES_BASICS],
  ['Hello Minikube', HELLO_MINIKUBE],
])('the commands of %s work in the Playground', async (_, steps) => {
  const page = await openPage('/?mode=playground');
  for (const step of steps.slice(0, TUTORIAL_STEPS)) {
    if (step.isServer) await startInSecondTerminal(page, step);
    else expect.soft(await runInTerminal(page, step.line), step.line).toMatch(step.shows);
    if (step.pauseInSeconds) await advanceBy(page, step.pauseInSeconds * 1_000_000);
  }
});
