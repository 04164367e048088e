import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { commandsUpTo } from '../../src/ui/panels/export/figure/journal-run.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { shareLink } from './support/controls.ts';
import { editorText } from './support/editor.ts';
import { labsOf, waitForLab } from './support/labs.ts';
import { openPaused, reloadPaused } from './support/paused.ts';
import { runInTerminal } from './support/terminal.ts';
import { actionCount, advanceBy, goToInstant, nowUs } from './support/time.ts';
import { TODO_APP } from './support/todo-app.ts';

const editorOf = (page: TestPage) => page.getByRole('region', { name: 'Editor', exact: true });
const textOf = (page: TestPage) => editorOf(page).locator('.cm-content');
const rowOf = (page: TestPage, name: string) =>
  editorOf(page).getByRole('treeitem').filter({ hasText: name });
const button = (page: TestPage, name: string) => editorOf(page).getByRole('button', { name, exact: true });
const showEditor = (page: TestPage) => page.getByRole('tab', { name: 'Editor' }).click();
const expectText = (page: TestPage, text: string) =>
  page.eventually(() => editorText(textOf(page))).toBe(text);

async function openFile(page: TestPage, name: string): Promise<void> {
  await showEditor(page);
  await rowOf(page, name).click();
  await expect(editorOf(page).getByRole('heading', { name: new RegExp(name) })).toBeVisible();
}

async function openWithFolder(): Promise<TestPage> {
  const page = await openPaused();
  const files = Object.entries(TODO_APP).map(([path, text]) => [path, strToU8(text)] as const);
  await page.drop(new File([zipSync(Object.fromEntries(files)).slice()], 'todo.zip'));
  await expect(editorOf(page).getByRole('heading', { name: /deployment\.yaml/ })).toBeVisible();
  await advanceBy(page, 1_000_000);
  return page;
}

test('a folder appears in the Editor and the terminal, and downloads with what was typed', async () => {
  const page = await openWithFolder();
  await expect(
    page.getByText(/Saved 8 files in ~\/todo.*1 binary file is saved by name only: logo\.png/),
  ).toBeVisible();
  expect(await runInTerminal(page, 'ls -A todo; todo/deploy.sh')).toMatch(
    /^Dockerfile\s.*logo\.png.*说明 1\.md.*deployed$/s,
  );
  await openFile(page, 'logo.png');
  await expect(editorOf(page)).toContainText('logo.png is saved by name only');
  await openFile(page, 'compose.yaml');
  await expect(textOf(page)).toContainText('services');
  await expect(editorOf(page)).not.toContainText('problem');
  await openFile(page, 'Dockerfile');
  await textOf(page).fill('FROM nginx\nCOPY . .\n');

  await button(page, 'Download ~/todo as a zip file').click();
  await expect(page.getByText(/todo\.zip lacks 1 file .*logo\.png/)).toBeVisible();
  const zip = unzipSync(new Uint8Array((await page.downloads[0]?.arrayBuffer()) ?? []));
  expect(Object.keys(zip)).toHaveLength(7);
  expect(strFromU8(zip['todo/Dockerfile'] as Uint8Array)).toBe('FROM nginx\r\nCOPY . .\r\n');
  expect(strFromU8(zip['todo/说明 1.md'] as Uint8Array)).toBe('# 待办\n');
});

test('a broken link is marked at both ends, and Apply sends the folder with the fix', async () => {
  const page = await openWithFolder();
  const editor = editorOf(page);
  await expect(editor).toContainText('3 files define 4 new objects: 2 Deployments and 2 Services.');
  await expect(editor.locator('.cm-link-value')).toHaveText('todo-api');
  await expect(editor).toContainText('1 warning');
  await expect(rowOf(page, 'service.yaml').getByRole('img', { name: 'has warnings' })).toBeVisible();
  await editor.getByRole('note').getByRole('button', { name: 'service.yaml, line 7' }).click();
  await expect(editor.locator('.cm-link-value')).toHaveText('todo');
  await expect(textOf(page)).toBeFocused();
  await page.keyboard.paste('-api');
  await expect(editor.getByRole('note')).toHaveCount(0);

  await button(page, 'Apply k8s/').click();
  await page.eventually(() => actionCount(page)).toBe(3);
  await advanceBy(page, 2_000_000);
  await expect(editor).toContainText('service/todo created');
  await expect(editor).toContainText('4 objects are unchanged.');
  expect(await runInTerminal(page, 'kubectl get service todo -o jsonpath={.spec.selector.app}')).toBe(
    'todo-api',
  );
});

test('typing is one action before the next command, and survives a reload and a link', async () => {
  const page = await openWithFolder();
  await openFile(page, 'deploy.sh');
  await textOf(page).fill('echo one');
  await openFile(page, '说明');
  await textOf(page).fill('t');
  await page.keyboard.type('wo');
  expect(actionCount(page)).toBe(1);

  const guest = await openPage(await shareLink(page));
  expect(await runInTerminal(guest, 'cat todo/*.md')).toBe('two');
  await page.finish(page.session.saveNow());
  await page.reload();
  await expectText(page, 'two');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await reloadPaused(page);
  expect(await runInTerminal(page, 'todo/deploy.sh; cat todo/*.md; sed -i s/two/three/ todo/*.md')).toBe(
    'one\ntwo',
  );
  expect(actionCount(page)).toBe(3);
  expect(page.session.state.replay).toBeNull();
  await showEditor(page);
  await expectText(page, 'three');
  await expect(editorOf(page)).not.toContainText('Your last edit');
});

test('files rewind, a command in the past starts one branch, and an undone edit is offered', async () => {
  const page = await openWithFolder();
  const beforeUs = nowUs(page);
  await advanceBy(page, 1_000_000);
  await runInTerminal(page, 'echo later > todo/deploy.sh');
  await openFile(page, 'deploy.sh');
  await expectText(page, 'later\n');
  await goToInstant(page, beforeUs);
  await expectText(page, TODO_APP['todo/deploy.sh'] ?? '');
  await textOf(page).fill('mine');
  expect(page.session.state.branches).toHaveLength(1);
  expect(await runInTerminal(page, 'cat todo/deploy.sh')).toBe('mine');
  expect(page.session.state.branches).toHaveLength(2);

  await showEditor(page);
  page.session.undo();
  page.session.undo();
  await expectText(page, TODO_APP['todo/deploy.sh'] ?? '');
  await button(page, 'Use my text').click();
  await expectText(page, 'mine');
});

test('a command that changes the file under unsaved typing wins, and the typing is offered', async () => {
  const page = await openWithFolder();
  await runInTerminal(page, '(sleep 5; echo theirs > todo/deploy.sh) &');
  await openFile(page, 'deploy.sh');
  await textOf(page).fill('mine');
  await advanceBy(page, 6_000_000);
  await expectText(page, 'theirs\n');
  await button(page, 'Use my text').click();
  expect(await runInTerminal(page, 'cat todo/deploy.sh')).toBe('mine');
});

test('files are created, renamed and deleted', async () => {
  const page = await openWithFolder();
  const name = editorOf(page).getByRole('textbox', { name: 'File name' });
  const choose = async (item: string) => {
    await button(page, 'File menu').click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  await button(page, 'New file').click();
  await name.fill('k8s/db.yaml');
  await name.press('Enter');
  await expect(editorOf(page).getByRole('alert')).toContainText('already exists');
  await name.fill('web/index.html');
  await name.press('Enter');
  await expect(textOf(page)).toBeFocused();
  await page.keyboard.type('hello');
  await choose('Rename index.html');
  await name.fill("site/it's.html");
  await name.press('Enter');
  await expect(editorOf(page).getByRole('heading', { name: /it's\.html/ })).toBeVisible();
  await openFile(page, 'db.yaml');
  await choose('Delete k8s/');
  await button(page, 'Delete').click();
  await expect(rowOf(page, 'service.yaml')).toHaveCount(0);
  expect(await runInTerminal(page, 'cat todo/site/*; echo; ls -d todo/*/')).toMatch(
    /^hello\ntodo\/site\/\s+todo\/web\/$/,
  );
});

test('the text of an earlier release opens as a file, and replaces none', async () => {
  const page = await openPaused();
  await runInTerminal(page, 'echo from vi > manifest.yaml');
  page.window.sessionStorage.setItem(
    'kube-orrery.draft manifest',
    JSON.stringify({ base: '', text: '# earlier' }),
  );
  await showEditor(page);
  await expectText(page, '# earlier');
  expect(await runInTerminal(page, 'cat manifest.yaml manifest-2.yaml')).toBe('from vi\n# earlier');
});

test('a folder that is dropped on the text is uploaded, although one file cannot be read', async () => {
  const page = await openPaused();
  await showEditor(page);
  const entryOf = (name: string, text?: string) => ({
    name,
    isFile: true,
    isDirectory: false,
    file: (resolve: (file: File) => void, reject: () => void) =>
      text === undefined ? reject() : resolve(new File([text], name)),
  });
  const batches = [[entryOf('broken-link'), entryOf('README.md', '# App')], []];
  const createReader = () => ({
    readEntries: (resolve: (batch: unknown) => void) => resolve(batches.shift()),
  });
  const items = [
    { webkitGetAsEntry: () => ({ name: 'app', isFile: false, isDirectory: true, createReader }) },
  ];
  const dataTransfer = { types: ['Files'], files: [new File([], 'app')], items, getData: () => '' };
  const event = Object.assign(new page.window.MouseEvent('drop', { bubbles: true, cancelable: true }), {
    dataTransfer,
  });
  const text = await textOf(page).element();
  await page.input(() => text.dispatchEvent(event));
  await expect(page.getByText(/Saved 2 files in ~\/app.*could not be read.*broken-link/)).toBeVisible();
  await expectText(page, '# App');
});

test('an object from kubectl edit is applied from /tmp, and a figure link gets its file', async () => {
  const page = await openPaused();
  await runInTerminal(page, 'kubectl create configmap words --from-literal=a=hello');
  await runInTerminal(page, 'kubectl edit configmap words');
  await expect(textOf(page)).toContainText('a: hello');
  await textOf(page).fill((await editorText(textOf(page))).replace('hello', 'bye'));
  const before = actionCount(page);
  await button(page, 'Apply').click();
  await page.eventually(() => actionCount(page)).toBe(before + 2);
  await advanceBy(page, 1_000_000);
  await expect(editorOf(page)).toContainText('configmap/words configured');
  await expect(editorOf(page)).toContainText('configmaps/words already matches this file');
  await expect(editorOf(page)).not.toContainText('409 Conflict');
  const { branches, branch } = page.session.state;
  const run = commandsUpTo(
    branches.find(({ id }) => id === branch)?.journal ?? [],
    page.session.trace,
    nowUs(page),
  );
  expect(run?.commands.at(-1)).toBe('kubectl apply -f configmaps-words.yaml');
  expect(Object.fromEntries(run?.files ?? [])['configmaps-words.yaml']).toContain('a: bye');
});

test('in a lab, leaving the Editor saves the typing for the checks', async () => {
  const page = await openPage('/?lab=service-unreachable&seed=1');
  await showEditor(page);
  await textOf(page).fill('# answer');
  await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
  await page
    .eventually(() => JSON.stringify(labsOf(page).tasks[0]?.attempt.actions))
    .toContain('"manifest.yaml":"# answer"');
});

test('in a lab, the typing is still there after a visit to the Playground', async () => {
  const page = await openPage('/?lab=service-unreachable&seed=1');
  await showEditor(page);
  await textOf(page).fill('# answer');
  await page.getByRole('radio', { name: 'Playground' }).click();
  await page.eventually(() => labsOf(page).session).toBeNull();
  await page.getByRole('radio', { name: 'Labs' }).click();
  await waitForLab(page);
  await showEditor(page);
  await expectText(page, '# answer');
});
