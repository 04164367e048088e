/** Operations whose code the page and its worker load on demand. */
import type { Page } from '@playwright/test';
import { computeFirstPodLifecycle, goToOutcome, performAndAdvance } from '../../scripts/browser/moments.ts';
import { leaveChapter } from './controls.ts';
import { expect } from './test-fixture.ts';

export async function playFirstPod(page: Page): Promise<void> {
  await computeFirstPodLifecycle(page);
  await goToOutcome(page);
  await expect(page.getByRole('region', { name: 'What happens and why' })).toContainText(
    'the Pod is running',
  );
  await leaveChapter(page);
}

export async function runAddOn(page: Page): Promise<void> {
  const line = 'kubectl run alerts --image=prom/alertmanager';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 12_000_000);
  const pod = await page.evaluate(() => {
    const { trace, playhead } = window.__orrery;
    return JSON.stringify(trace.objectAt('pods/default/alerts', playhead.us));
  });
  expect(pod).toContain('startedAt');
}
