import type { Page } from '@playwright/test';
import manifest from '../../package.json' with { type: 'json' };
import { releaseFingerprint } from '../../scripts/build/release-plugin.ts';
import { decodeMomentHash } from '../../src/ui/storage/link/url-hash.ts';
import { expect } from './test-fixture.ts';

/** Opens the Share dialog and returns its link. */
export async function shareLink(page: Page): Promise<string> {
  await page.evaluate(() => window.__orrery.set({ overlay: 'share' }));
  const field = page.getByRole('textbox', { name: /^(Link to this moment|这一刻的链接)$/ });
  await expect(field).toHaveValue(/#v1\./);
  return field.inputValue();
}

/** Checks that a link records the version and the engine fingerprint of this checkout. */
export async function expectCurrentRelease(link: string): Promise<void> {
  const moment = await decodeMomentHash(new URL(link).hash);
  expect(moment?.made?.release).toBe(`${manifest.version}+${releaseFingerprint()}`);
}
