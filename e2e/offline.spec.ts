import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { NOTICES_FILE } from '../scripts/build/license-notices.ts';
import { withUnpacked, writeOfflineZip } from '../scripts/build/offline.ts';
import { waitForLab } from '../scripts/browser/labs.ts';
import { openSection } from './support/controls.ts';
import { startEmpty } from './support/first-page.ts';
import { playFirstPod, runAddOn } from './support/lazy-code.ts';
import { expectCurrentRelease, shareLink } from './support/share.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ serviceWorkers: 'allow' });

/** Grading starts more workers, and loads a built-in lab. The score opens that lab's player. */
async function gradeHandIn(page: Page): Promise<void> {
  const samples = join(import.meta.dirname, '../src/ui/labs/assignments/testing');
  await page.evaluate(() => window.__orrery.set({ overlay: null }));
  await openSection(page, 'Labs');
  await page.getByRole('button', { name: 'Grade hand-ins' }).click();
  for (const name of ['format-1.assignment.json', 'format-1.hand-in.json'])
    await page.locator('main input[type="file"]').setInputFiles(join(samples, name));
  const scores = page.getByRole('button', { name: /^95 points/ });
  await expect(scores).toHaveCount(2);
  await scores.first().click();
  await waitForLab(page);
}

// CI checks the service worker in sub-path.spec.ts.
test('without a network the first Pod runs after one visit', { tag: '@full' }, async ({ page, context }) => {
  await page.goto('/');
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
  });
  await context.setOffline(true);
  await page.reload();
  await playFirstPod(page);
  await runAddOn(page);
});

// CI's page tests run the same script.
test('without a network the first Pod runs from a folder', { tag: '@full' }, async ({ page, context }) => {
  await context.setOffline(true);
  const folder = mkdtempSync(join(tmpdir(), 'offline-'));
  const zip = join(folder, 'kube-orrery.zip');
  try {
    await writeOfflineZip(zip);
    await withUnpacked(zip, async (address) => {
      await page.goto(`${address}#intro`);
      await expect(page.locator('[data-motion="submit"]')).toBeVisible();
      await openSection(page, 'Playground');
      await startEmpty(page);
      await playFirstPod(page);
      await runAddOn(page);
      await expectCurrentRelease(await shareLink(page));
      expect(readFileSync(new URL(NOTICES_FILE, address), 'utf8')).toMatch(/^react \d/m);
      await gradeHandIn(page);
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
