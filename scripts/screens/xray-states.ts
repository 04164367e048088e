/** The X-rays of etcd, the scheduler and a node's kernel, as Present shows them. */
import type { Page } from '@playwright/test';
import { insideCanvas } from '../../src/ui/session/testing/canvases.ts';
import { computeFirstPodLifecycle, goTo, POD_RUNS, runServiceTraffic } from '../browser/moments.ts';

type Enter = (page: Page) => Promise<void>;

async function runFirstPod(page: Page): Promise<void> {
  await computeFirstPodLifecycle(page);
  await goTo(page, POD_RUNS);
}

const states = (name: string, xray: string, views: readonly string[], prepare: Enter) =>
  views.map((xrayView): [string, Enter] => [
    `${name}-${xrayView}`,
    async (page) => {
      await prepare(page);
      await page.keyboard.press('p');
      await page.evaluate((change) => window.__orrery.set(change), {
        canvas: insideCanvas(xray, xrayView),
        selection: null,
      });
    },
  ]);

export const XRAY_STATES: Readonly<Record<string, Enter>> = Object.fromEntries([
  ...states('etcd', 'etcd-1', ['members', 'request', 'disk', 'keys', 'stores'], runFirstPod),
  ...states('scheduler', 'kube-scheduler/cp-1', ['queues', 'decision'], runFirstPod),
  ...states('kernel', 'kernel/node-1', ['rules', 'sync', 'cost'], runServiceTraffic),
]);
