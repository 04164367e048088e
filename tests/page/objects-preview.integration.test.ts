import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { viewOf } from '../../src/ui/session/canvas.ts';
import type { TestPage } from './driver/test-page.ts';
import { leaveChapter } from './support/controls.ts';
import { editorText } from './support/editor.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal } from './support/terminal.ts';
import { advanceBy } from './support/time.ts';
import { TODO_APP } from './support/todo-app.ts';

const editorOf = (page: TestPage) => page.getByRole('region', { name: 'Editor', exact: true });
const textOf = (page: TestPage) => editorOf(page).locator('.cm-content');
const previewOf = (page: TestPage) => page.locator('[data-preview]');
const showEditor = (page: TestPage) => page.getByRole('tab', { name: 'Editor' }).click();
const showView = (page: TestPage, name: string) => page.locator('[data-view-switch]').getByText(name).click();
const DEPLOYMENT = TODO_APP['todo/k8s/deployment.yaml'] ?? '';

async function openWithFolder(): Promise<TestPage> {
  const page = await openPaused();
  const files = Object.entries(TODO_APP).map(([path, text]) => [path, strToU8(text)] as const);
  await page.drop(new File([zipSync(Object.fromEntries(files)).slice()], 'todo.zip'));
  await advanceBy(page, 1_000_000);
  await expect(previewOf(page)).toContainText('Preview of k8s/. Nothing is applied yet.');
  return page;
}

test('a folder is previewed, and its broken selector leads to the line that repairs it', async () => {
  const page = await openWithFolder();
  const preview = previewOf(page);
  await expect(preview.getByRole('button', { name: /^Pod ×2 todo-…, new/ })).toBeVisible();
  await expect(preview).toContainText('The selector matches no Pod');
  await expect(preview).toContainText('DB_HOST=db');
  await expect(preview).toContainText('not built yet');

  await textOf(page).fill(`${DEPLOYMENT}  strat`);
  await expect(preview).toContainText('k8s/deployment.yaml has an error. Showing its last valid version.');
  await expect(preview).toContainText('Pod ×2');
  await textOf(page).fill(DEPLOYMENT.replace('replicas: 2', 'replicas: 3'));

  await preview.getByRole('button', { name: 'k8s/service.yaml, line 7' }).click();
  await expect(textOf(page)).toBeFocused();
  await page.keyboard.paste('-api');
  await expect(preview).toContainText('Would select 3 Pods');
  await expect(preview).not.toContainText('The selector matches no Pod');
  await expect(editorOf(page)).toContainText('1 image is not built yet');
  await expect(editorOf(page)).not.toContainText('No warnings');

  await runInTerminal(page, 'docker build -t todo:1 todo; kubectl apply -f todo/k8s/db.yaml');
  await showEditor(page);
  await expect(preview).toContainText('2 changes are not applied yet.');
  await expect(preview.getByRole('button', { name: /^Deployment db, applied/ })).toBeVisible();
  await expect(preview).toContainText('not loaded yet');
});

test('the preview gives the canvas back, and leaves it to a user who wants the cluster', async () => {
  const page = await openWithFolder();
  const view = () => viewOf(page.session.state);
  await page.getByRole('button', { name: 'Hide preview' }).click();
  await expect(page.getByText('No objects yet')).toBeVisible();
  await textOf(page).fill(`${DEPLOYMENT}# one`);
  await expect(previewOf(page)).toBeVisible();

  await page.getByRole('tab', { name: 'Terminal' }).click();
  await page.eventually(view).toBe('cluster');
  await showEditor(page);
  await expect(previewOf(page)).toBeVisible();
  await editorOf(page).getByRole('button', { name: 'Apply k8s/', exact: true }).click();
  await advanceBy(page, 1_000_000);
  await expect(page.getByRole('application', { name: 'Graph of the API objects' })).toBeVisible();
  await page.getByRole('button', { name: /^Next/ }).click();
  await page.eventually(() => page.session.state.replay !== null).toBe(true);
  expect(view()).toBe('cluster');
  await textOf(page).fill(`${DEPLOYMENT}# two`);
  expect(view()).toBe('cluster');

  await leaveChapter(page);
  await advanceBy(page, 2_000_000);
  await textOf(page).fill(`${DEPLOYMENT}# three`);
  await expect(page.getByRole('application', { name: 'Graph of the API objects' })).toBeVisible();
  await showView(page, 'Cluster');
  await textOf(page).fill(DEPLOYMENT.replace('replicas: 2', 'replicas: 3'));
  expect(view()).toBe('cluster');
  await showView(page, 'Objects');
  await expect(previewOf(page)).toContainText('1 change is not applied yet.');
});

test('kubectl edit of an applied object previews no change until there is one', async () => {
  const page = await openPaused();
  await runInTerminal(page, 'k create cm notes --from-literal=a=b --dry-run=client -o yaml | k apply -f -');
  await showView(page, 'Objects');
  await runInTerminal(page, 'kubectl edit cm notes');
  await expect(editorOf(page)).toContainText('configmaps/notes is unchanged.');
  await page.wait(1000);
  await expect(previewOf(page)).toBeHidden();
  await textOf(page).fill((await editorText(textOf(page))).replace('data:\n  a: b\n', ''));
  await expect(previewOf(page)).toContainText('1 change is not applied yet.');
});
