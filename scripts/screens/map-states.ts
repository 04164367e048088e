/** States of the cluster map with add-ons, and of the overview of several clusters. */
import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../browser/moments.ts';

async function openWorld(page: Page, preset: string): Promise<void> {
  await page.goto('/');
  await waitForWorld(page);
  await page.evaluate((world) => window.__orrery.changeWorld(world), preset);
  await waitForWorld(page);
  const line = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 20_000_000);
}

export const MAP_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  async 'map-add-ons'(page) {
    await openWorld(page, 'standard+dns+ingress+prometheus+logs+dashboard');
    await page.evaluate(() => window.__orrery.set({ showSystem: true }));
  },
  'map-federation': (page) => openWorld(page, 'federation'),
};
