import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { node, pod } from '../../src/scheduling/testing/objects.ts';
import { listText } from '../../src/snapshot/sample.ts';
import { decodeMomentHash } from '../../src/ui/storage/link/url-hash.ts';
import type { Locator } from './driver/locator.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { shareLink } from './support/controls.ts';
import { expectPlace } from './support/places.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { actionCount } from './support/time.ts';

const PRIVATE = 'confidential';
const containers = [
  { name: 'main', env: [{ name: 'PASSWORD', value: 'hunter2' }], resources: { requests: { cpu: '9' } } },
];
const DUMP = listText([node(`${PRIVATE}-1`, {}, { team: PRIVATE }), pod(PRIVATE, '9', { containers })]);

const snapshotOf = (page: TestPage) => page.getByRole('dialog', { name: 'Snapshot of a real cluster' });

const questionOf = (page: TestPage) => page.getByRole('dialog', { name: /^Save data from a real cluster/ });
const answer = (page: TestPage, name: string) => questionOf(page).getByRole('button', { name }).click();

const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));

/** The keys and values of every store in every database. */
async function indexedDbContents({ profile: { indexedDB } }: TestPage): Promise<unknown[]> {
  const contents: unknown[] = [];
  for (const { name = '' } of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name));
    for (const storeName of database.objectStoreNames) {
      const store = database.transaction(storeName).objectStore(storeName);
      contents.push(await Promise.all([resultOf(store.getAllKeys()), resultOf(store.getAll())]));
    }
    database.close();
  }
  return contents;
}

test('the sample is explained in every view, and a remedy can be copied', async () => {
  const page = await openPage('/#snapshot');
  const snapshot = snapshotOf(page);
  const show = (name: string) => snapshot.getByRole('radio', { name }).click();
  await snapshot.getByRole('button', { name: 'Try a sample' }).click();
  await expect(snapshot.getByRole('img', { name: /^72 nodes: Insufficient cpu/ })).toContainText(
    '0.3 CPUs short',
  );
  await snapshot.getByRole('group', { name: 'Request 3 CPUs' }).getByRole('button', { name: 'Copy' }).click();
  await expect(snapshot.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await page.profile.clipboard.readText()).toBe(
    'kubectl set resources deployment checkout -n apps --requests=cpu=3',
  );
  await show('PowerShell');
  await snapshot
    .getByRole('group', { name: 'Drop the node selector' })
    .getByRole('button', { name: 'Copy' })
    .click();
  await expect(snapshot.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await page.profile.clipboard.readText()).toContain(String.raw`-p '{\"spec\":`);
  await show('New Pod');
  await snapshot.getByLabel('CPU (m)').fill('5000');
  await expect(snapshot).toContainText('there is room for 18 Pods');
  await show('Cluster');
  await snapshot.getByRole('searchbox').fill('pool=gpu');
  await expect(snapshot.getByRole('button', { name: /^gpu-\d+/ })).toHaveCount(15);
  await show('Objects');
  await expect(snapshot.getByRole('button', { name: '3 problems' })).toBeVisible();
  await show('Diagnosis');
  await snapshot.getByRole('button', { name: /data\/etl/ }).click();
  await snapshot.getByRole('button', { name: 'Show obstacles and remedies' }).click();
  await expect(snapshot.getByRole('group', { name: 'Select pool=batch' })).toBeVisible();
});

test('a snapshot reaches no journal, storage, link or request, wherever it is dropped or pasted', async () => {
  const page = await openPage('/?mode=playground');
  const snapshot = snapshotOf(page);
  const dropOn = async (target: Locator, name: string, content: string | Uint8Array) =>
    page.drop(new File([Buffer.from(content)], name), await target.element());
  const expectOpenAndClose = async () => {
    await expect(snapshot).toContainText(PRIVATE);
    await snapshot.getByRole('button', { name: 'Close', exact: true }).click();
    await expectPlace(page, 'playground');
  };
  const pasteInto = async (target: Locator) => {
    await target.focus();
    await expect(target).toBeFocused();
    await page.keyboard.paste(DUMP);
    await answer(page, 'Open as a snapshot');
    await expectOpenAndClose();
  };
  await dropOn(terminalOf(page), 'own.yaml', 'apiVersion: v1\nkind: Namespace\nmetadata: {name: own-work}\n');
  await page.eventually(() => actionCount(page)).toBe(1);

  await dropOn(terminalOf(page), 'cluster.json', Buffer.from(`\ufeffPS> kubectl get\r\n${DUMP}`, 'utf16le'));
  await answer(page, 'Open as a snapshot');
  await snapshot.getByRole('radio', { name: 'Diagnosis' }).click();
  await snapshot.getByRole('button', { name: /is Pending/ }).click();
  await snapshot.getByRole('tab', { name: 'Evidence' }).click();
  await snapshot.getByRole('button', { name: 'Full YAML' }).click();
  await expect(snapshot).toContainText('PASSWORD');
  await expect(snapshot).not.toContainText('hunter2');
  await snapshot.getByRole('radio', { name: 'New Pod' }).click();
  await snapshot.getByRole('button', { name: 'Node selector' }).click();
  await expectOpenAndClose();
  await pasteInto(page.getByRole('textbox', { name: 'Type a kubectl command.' }));
  expect(await runInTerminal(page, 'ls')).not.toContain('cluster.json');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await dropOn(page.locator('.cm-content'), 'cluster.json.gz', gzipSync(DUMP));
  await answer(page, 'Open as a snapshot');
  await expectOpenAndClose();
  await page.getByRole('tab', { name: 'Editor' }).click();
  await pasteInto(page.locator('.cm-content'));

  expect(actionCount(page)).toBe(2);
  // A link holds only the files that were read.
  await runInTerminal(page, 'grep -rc . .');
  await page.finish(page.session.saveNow());
  const saved = [await indexedDbContents(page), await decodeMomentHash(new URL(await shareLink(page)).hash)];
  for (const place of saved) expect(JSON.stringify(place)).toContain('own-work');
  const { history, document, localStorage, sessionStorage } = page.window;
  const rest = [
    localStorage,
    sessionStorage,
    history.state,
    page.url(),
    document.cookie,
    document.body.innerHTML,
  ];
  expect(JSON.stringify([saved, rest, page.profile.requests])).not.toContain(PRIVATE);
});

const exportedList = (...namespaces: readonly string[]): string =>
  `apiVersion: v1\nkind: List\nitems:\n${namespaces
    .map(
      (namespace, i) => `- apiVersion: v1
  kind: ConfigMap
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"metadata":{"name":"settings-${i}","namespace":"${namespace}"}}
    name: settings-${i}
    namespace: ${namespace}
    uid: a${i}
`,
    )
    .join('')}`;

const CODE = `export function reconcile(owner) {
  const pod = { metadata: { uid: owner.uid }, spec: { containers: [] } };
  return owner.isReady ? { pod, phase: "Running" } : { pod, phase: "Pending" };
}
`;

test('text without Nodes or Pods never opens as a snapshot, and only a list from several namespaces needs consent', async () => {
  const page = await openPage('/?mode=playground');
  await page.drop(new File([exportedList('shop', 'shop')], 'one.yaml'));
  await page.eventually(() => actionCount(page)).toBe(1);
  await page.drop(new File([CODE], 'controller.js'));
  await page.eventually(() => actionCount(page)).toBe(2);
  await page.drop(new File([exportedList('shop', 'blog')], 'two.yaml'));
  await expect(questionOf(page)).toContainText('saved with your work and can end up in the links');
  await expect(questionOf(page)).not.toContainText('Open as a snapshot');
  await answer(page, 'Use as a manifest');
  await page.eventually(() => actionCount(page)).toBe(3);
  expect(await runInTerminal(page, 'ls')).toMatch(/controller\.js\s+one\.yaml\s+two\.yaml/);

  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.locator('.cm-content').focus();
  await page.keyboard.paste(CODE);
  await expect(page.locator('.cm-content')).toContainText('owner.isReady');
});

test('after one question, a dump goes where it was headed, and nothing is stored before', async () => {
  const page = await openPage('/?mode=playground');
  const dumpOf = (name: string) => JSON.stringify(JSON.parse(listText([pod(name, '1')])));
  const stored = async () => {
    await page.finish(page.session.saveNow());
    return JSON.stringify([await indexedDbContents(page), page.window.localStorage]);
  };
  const agree = async (name: string) => {
    await expect(questionOf(page)).toBeVisible();
    await page.wait(2_000);
    expect(await stored()).not.toContain(name);
    await answer(page, 'Use as a manifest');
    await expect(questionOf(page)).toHaveCount(0);
  };

  await page.drop(new File([dumpOf('declined')], 'declined.json'));
  await answer(page, 'Cancel');
  await page.drop(new File([dumpOf('dropped-pod')], 'all.json'));
  await agree('dropped-pod');
  await page.eventually(() => actionCount(page)).toBe(1);
  expect(await stored()).toContain('dropped-pod');
  expect(await runInTerminal(page, 'grep -c dropped-pod ~/all.json')).toMatch(/^1$/m);

  await page.getByRole('textbox', { name: 'Type a kubectl command.' }).focus();
  await page.keyboard.paste(`cat > pasted.json <<'EOF'\n${dumpOf('typed-pod')}\nEOF\n`);
  await agree('typed-pod');
  await page.keyboard.press('Enter');
  await page.eventually(stored).toContain('typed-pod');

  await page.getByRole('tab', { name: 'Editor' }).click();
  const editor = page.locator('.cm-content');
  await editor.focus();
  await page.keyboard.paste(dumpOf('pasted-pod'));
  await agree('pasted-pod');
  await expect(editor).toContainText('pasted-pod');
  await expect(editor).toBeFocused();
  await page.drop(new File([dumpOf('inserted-pod')], 'more.json'), await editor.element());
  await agree('inserted-pod');
  await expect(editor).toContainText('inserted-pod');
  expect(await stored()).not.toContain('declined');
  await expect(snapshotOf(page)).toHaveCount(0);
});

test('a truncated file is reported with its line', async () => {
  const page = await openPage('/#snapshot');
  await page.drop(new File([DUMP.slice(0, 900)], 'cut.json'), await snapshotOf(page).element());
  await expect(snapshotOf(page).getByRole('alert')).toContainText(/cut.json · Line \d+The data is truncated/);
});
