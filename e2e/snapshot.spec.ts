import { waitForWorld } from '../scripts/browser/moments.ts';
import { encodeMomentHash } from '../src/ui/storage/link/url-hash.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';
import { goToInstant, hashesAt, nowUs } from './support/time.ts';

const SECOND = 1_000_000;

/** A link to a cluster with one Pod. */
const linkTo = async (atUs: number): Promise<string> => {
  const acts = [[12 * SECOND, 'kubectl run web --image=nginx:1.27']];
  const record = { release: '', run: '', seed: 1, world: 'standard', acts, atUs, depth: 1, locale: 'en' };
  return `/#${await encodeMomentHash(record)}`;
};

test('a reload continues a long run from its snapshot, and can still go back', async ({ page }) => {
  // Long enough for a snapshot, and short enough that a replay would send the trace from its beginning.
  const endUs = 1_100 * SECOND;
  const traceStartUs = () => page.evaluate(() => window.__orrery.trace.startUs);
  await page.goto(await linkTo(endUs));
  await waitForWorld(page);
  expect(await traceStartUs()).toBe(0);
  const instants = [endUs, endUs + 5 * SECOND, 20 * SECOND];
  const hashes = await hashesAt(page, instants);
  await page.evaluate(() => window.__orrery.saveNow());

  await page.reload();
  await waitForWorld(page);
  expect(await nowUs(page)).toBe(endUs);
  expect(await traceStartUs()).toBeGreaterThan(endUs / 2);
  expect(await hashesAt(page, instants)).toEqual(hashes);
  await goToInstant(page, 20 * SECOND);
  await expect.poll(() => nowUs(page)).toBe(20 * SECOND);
});

test('a link that is days long shows its progress, and can be cancelled', async ({ page }) => {
  await page.goto(await linkTo(2 * 86_400 * SECOND));
  const bar = page.getByRole('progressbar', { name: 'Recomputing the run from its actions' });
  await expect(bar).toHaveAttribute('aria-valuetext', /^0:\d\d:\d\d of 48:00:00 of simulated time$/);
  await expectAccessible(page, 'a long replay');
  await page.getByRole('status').getByRole('button', { name: 'Cancel' }).click();
  await waitForWorld(page);
  await expect(bar).toBeHidden();
  expect(await page.evaluate(() => window.__orrery.state.banners)).toEqual([]);
  expect(await nowUs(page)).toBeLessThan(60 * SECOND);
});
