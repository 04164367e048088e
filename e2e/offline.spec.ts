import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { NOTICES_FILE } from '../scripts/build/license-notices.ts';
import { withUnpacked, writeOfflineZip } from '../scripts/build/offline.ts';
import { waitForLab } from '../scripts/browser/labs.ts';
import { runPod } from '../scripts/browser/moments.ts';
import { expectCurrentRelease, shareLink } from './support/share.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ serviceWorkers: 'allow' });

async function playFirstPod(page: Page): Promise<void> {
  await runPod(page);
  await page.getByRole('list', { name: 'Chapters' }).getByRole('button', { name: 'Running' }).click();
  await expect(page.getByRole('region', { name: 'What happens and why' })).toContainText(
    'Pod web is Running.',
  );
}

/** Its code is fetched only now. */
async function runAddOn(page: Page): Promise<void> {
  const hasRun = await page.evaluate(async () => {
    const session = window.__orrery;
    await session.kubectl('kubectl run alerts --image=prom/alertmanager');
    await session.waitForFrontier(session.playhead.us + 12_000_000);
    const { trace } = session;
    return JSON.stringify(trace.objectAt('pods/default/alerts', trace.frontierUs)).includes('startedAt');
  });
  expect(hasRun).toBe(true);
}

/** Grading starts more workers, and loads a built-in lab. */
async function gradeHandIn(page: Page, address: string): Promise<void> {
  const samples = join(import.meta.dirname, '../src/ui/labs/assignments/testing');
  await page.goto(`${address}?mode=labs&page=grading`);
  for (const name of ['format-1.assignment.json', 'format-1.hand-in.json'])
    await page.locator('main input[type="file"]').setInputFiles(join(samples, name));
  await expect(page.getByRole('button', { name: /^95 points/ })).toHaveCount(2);
}

test('without a network the first Pod runs, after one visit and from a folder', async ({ page, context }) => {
  await page.goto('/');
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await context.setOffline(true);
  await page.reload();
  await playFirstPod(page);
  await runAddOn(page);

  const folder = mkdtempSync(join(tmpdir(), 'offline-'));
  const zip = join(folder, 'kube-orrery.zip');
  try {
    await writeOfflineZip(zip);
    await withUnpacked(zip, async (address) => {
      await page.goto(address);
      await playFirstPod(page);
      await runAddOn(page);
      await expectCurrentRelease(await shareLink(page));
      await page.goto(`${address}?again#intro`);
      await expect(page.locator('[data-motion="submit"]')).toBeVisible();
      await page.goto(`${address}?lab=service-unreachable`);
      await waitForLab(page);
      expect(readFileSync(new URL(NOTICES_FILE, address), 'utf8')).toMatch(/^react \d/m);
      await gradeHandIn(page, address);
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
