/** Smoke test of the offline page: opens it from its folder in a browser and runs the first Pod. */
import type { BrowserKind } from '../browser/browser-kinds.ts';
import { FIRST_POD } from '../browser/main-job.ts';
import { PageUser } from '../browser/page-user.ts';

/** Opens the page from its folder and plays the first Pod. Answers what to tell; throws with what was missed. */
export async function smokeTestIn(
  { title, launch, isOffline }: BrowserKind,
  address: string,
): Promise<string> {
  const browser = await launch();
  const beganAtMs = Date.now();
  try {
    await FIRST_POD.run(new PageUser(browser), address);
    return `${title}, ${isOffline ? 'without a network, ' : ''}from a folder: the first Pod runs (${((Date.now() - beganAtMs) / 1000).toFixed(1)} s).`;
  } finally {
    await browser.close();
  }
}
