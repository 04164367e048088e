/** Moments in the life of Pod `web`. */
import type { BrowserOptions } from '../driver/test-browser.ts';
import type { TestPage } from '../driver/test-page.ts';
import { podOf } from './pods.ts';
import { openPaused } from './paused.ts';
import { computeFirstPodLifecycle, goToEvent } from './time.ts';

export const RUN_WEB = 'kubectl run web --image=nginx:1.27';

/** Opens the Playground paused, with the Pod's start computed. */
export async function openWithFirstPod(options?: BrowserOptions): Promise<TestPage> {
  const page = await openPaused(options);
  await computeFirstPodLifecycle(page);
  return page;
}

/** Pauses while kubectl's POST is halfway, and returns the ID of that message. */
export const goToPost = (page: TestPage): Promise<string> =>
  goToEvent(page, { kind: 'hop', verb: 'POST', from: 'kubectl' }, 0.5);

export async function selectPost(page: TestPage): Promise<void> {
  const id = await goToPost(page);
  await page.input(() => page.session.select({ kind: 'hop', id }));
}

export const phaseOfWeb = (page: TestPage): string | undefined => podOf(page, 'web')?.status?.phase;

export const nodeOfWeb = (page: TestPage): string | undefined => podOf(page, 'web')?.spec?.nodeName;
