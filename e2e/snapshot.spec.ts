import { gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { node, pod } from '../src/scheduling/testing/objects.ts';
import { listText } from '../src/snapshot/sample.ts';
import { expectAccessible } from './support/axe.ts';
import { shareLink } from './support/share.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { actionCount } from './support/time.ts';
import { decodeMomentHash } from '../src/ui/storage/link/url-hash.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const PRIVATE = 'confidential';
const containers = [
  { name: 'main', env: [{ name: 'PASSWORD', value: 'hunter2' }], resources: { requests: { cpu: '9' } } },
];
const DUMP = listText([node(`${PRIVATE}-1`, {}, { team: PRIVATE }), pod(PRIVATE, '9', { containers })]);

const snapshotOn = (page: Page): Locator => page.getByRole('dialog', { name: 'Snapshot of a real cluster' });

async function dropOn(target: Locator, name: string, bytes: Uint8Array, copies = 1): Promise<void> {
  const dataTransfer = await target.evaluateHandle(
    (_, file) => {
      const transfer = new DataTransfer();
      const part = new Blob(new Array(file.copies).fill(Uint8Array.from(file.bytes)));
      transfer.items.add(new File([part], file.name));
      return transfer;
    },
    { name, copies, bytes: [...bytes] },
  );
  await target.dispatchEvent('drop', { dataTransfer });
}

test('the sample is explained in every view, and a remedy can be copied', async ({ page }) => {
  await page.goto('/#snapshot');
  const snapshot = snapshotOn(page);
  const show = (name: string) => snapshot.getByRole('radio', { name }).click();
  await snapshot.getByRole('button', { name: 'Try a sample' }).click();
  await expect(snapshot.getByRole('img', { name: /^72 nodes: Insufficient cpu/ })).toContainText(
    '0.3 CPUs short',
  );
  await expectAccessible(page, 'Why Pending for a snapshot');
  await snapshot.getByRole('group', { name: 'Request 3 CPUs' }).getByRole('button', { name: 'Copy' }).click();
  await expect(snapshot.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    'kubectl set resources deployment checkout -n apps --requests=cpu=3',
  );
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

test('a snapshot reaches no journal, storage, link or request, wherever it is dropped or pasted', async ({
  page,
  context,
}) => {
  const requests: string[] = [];
  context.on('request', (request) => requests.push(`${request.url()} ${request.postData()}`));
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await dropOn(
    terminalOf(page),
    'own.yaml',
    Buffer.from('apiVersion: v1\nkind: Namespace\nmetadata: {name: own-work}\n'),
  );
  await expect.poll(() => actionCount(page)).toBe(1);
  const snapshot = snapshotOn(page);
  const expectOpenAndClose = async () => {
    await expect(snapshot).toContainText(PRIVATE);
    await snapshot.getByRole('button', { name: 'Close', exact: true }).click();
  };
  const pasteInto = async (target: Locator) => {
    await page.evaluate((text) => navigator.clipboard.writeText(text), DUMP);
    await target.click();
    await page.keyboard.press('Control+Shift+V');
    await expectOpenAndClose();
  };

  await dropOn(terminalOf(page), 'cluster.json', Buffer.from(`\ufeffPS> kubectl get\r\n${DUMP}`, 'utf16le'));
  await snapshot.getByRole('radio', { name: 'Diagnosis' }).click();
  await snapshot.getByRole('button', { name: /is Pending/ }).click();
  await expect(snapshot).toContainText('PASSWORD');
  await expect(snapshot).not.toContainText('hunter2');
  await snapshot.getByRole('radio', { name: 'New Pod' }).click();
  await snapshot.getByRole('button', { name: 'Node selector' }).click();
  await expectOpenAndClose();
  await pasteInto(page.locator('.xterm-screen'));
  expect(await runInTerminal(page, 'ls')).not.toContain('cluster.json');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await dropOn(page.locator('.cm-content'), 'cluster.json.gz', gzipSync(DUMP));
  await expectOpenAndClose();
  await pasteInto(page.locator('.cm-content'));

  expect(await actionCount(page)).toBe(2);
  await page.evaluate(() => window.__orrery.saveNow());
  const kept = [
    await context.storageState({ indexedDB: true }),
    await decodeMomentHash(new URL(await shareLink(page)).hash),
  ];
  for (const place of kept) expect(JSON.stringify(place)).toContain('own-work');
  const rest = await page.evaluate(() => [
    JSON.stringify(sessionStorage),
    history.state,
    location.href,
    document.body.innerHTML,
  ]);
  expect(JSON.stringify([kept, rest, requests])).not.toContain(PRIVATE);
});

test('reading shows progress and can be cancelled, and a truncated file says so', async ({ page }) => {
  await page.goto('/#snapshot');
  const snapshot = snapshotOn(page);
  await dropOn(snapshot, 'large.json.gz', gzipSync(DUMP.repeat(1000)), 200);
  await expect(snapshot).toContainText('Objects so far: 2');
  await snapshot.getByRole('button', { name: 'Cancel' }).click();
  await expect(snapshot.getByRole('progressbar')).toBeHidden();
  await dropOn(snapshot, 'cut.json', Buffer.from(DUMP.slice(0, 900)));
  await expect(snapshot.getByRole('alert')).toContainText(/cut.json · Line \d+The data is truncated/);
});
