import { gzipSync } from 'node:zlib';
import type { Locator } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { node, pod } from '../src/scheduling/testing/objects.ts';
import { listText } from '../src/snapshot/sample.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const PRIVATE = 'confidential';
const DUMP = listText([node(`${PRIVATE}-1`), pod(PRIVATE, '9')]);

async function dropOn(target: Locator, name: string, bytes: Uint8Array, copies: number): Promise<void> {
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

test('a snapshot is read without blocking the page, and reaches no request', async ({ page, context }) => {
  const requests: string[] = [];
  context.on('request', (request) => requests.push(`${request.url()} ${request.postData()}`));
  const snapshot = page.getByRole('dialog', { name: 'Snapshot of a real cluster' });
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate(() => location.assign('#snapshot'));

  await test.step('reading a large file shows progress, and can be cancelled', async () => {
    await dropOn(snapshot, 'large.json.gz', gzipSync(DUMP.repeat(1000)), 200);
    await expect(snapshot).toContainText('Objects so far: 2');
    await snapshot.getByRole('button', { name: 'Cancel' }).click();
    await expect(snapshot.getByRole('progressbar')).toBeHidden();
  });

  await test.step('the explanation of the sample is accessible', async () => {
    await snapshot.getByRole('button', { name: 'Try a sample' }).click();
    await expect(snapshot.getByRole('img', { name: /^72 nodes: Insufficient cpu/ })).toBeVisible();
    await expectAccessible(page, 'Why Pending for a snapshot');
    await snapshot.getByRole('button', { name: 'Close', exact: true }).click();
  });

  await test.step('a dump from the real clipboard opens instead of going to the terminal', async () => {
    await page.evaluate((text) => navigator.clipboard.writeText(text), DUMP);
    await page.locator('.xterm-screen').click();
    await page.keyboard.press('Control+Shift+V');
    await page.getByRole('button', { name: 'Open as a snapshot' }).click();
    await expect(snapshot).toContainText(PRIVATE);
  });
  expect(requests.join('\n')).not.toContain(PRIVATE);
});
