/** The cluster by hand, with the first page's apps. */
import type { Locator, Page } from '@playwright/test';
import { performAndAdvance } from '../browser/moments.ts';
import { openFirstPage } from '../browser/scene.ts';

export const buttonNamed = (page: Page, name: RegExp): Locator => page.getByRole('button', { name }).first();

export const SUBMIT = /^(Submit|提交)$/;

export async function openSampleCluster(page: Page): Promise<void> {
  await openFirstPage(page);
  await page.getByRole('radio', { name: /Playground|练习场/ }).click();
  await buttonNamed(page, SUBMIT).waitFor();
}

async function openSubmitCard(page: Page): Promise<void> {
  await openSampleCluster(page);
  const line = 'kubectl label node node-1 node-3 disk=ssd; kubectl taint node node-3 gpu:NoSchedule';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 5_000_000);
  await page.evaluate(() => window.__orrery.set({ menu: 'submit', slowMotion: false }));
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowUp', 'ArrowUp'])
    await page.locator('main [role="slider"]').press(key);
  await buttonNamed(page, /Node selector|节点选择器/).click();
}

async function openPending(page: Page): Promise<void> {
  await openSubmitCard(page);
  await buttonNamed(page, SUBMIT).click();
  await page.locator('[data-pod="web"]').click();
  await buttonNamed(page, /^(Apply|应用)$/).waitFor();
}

export const HANDS_ON_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'hands-on-submit': openSubmitCard,
  'hands-on-pending': openPending,
  async 'hands-on-place'(page) {
    await openPending(page);
    await buttonNamed(page, /^(Pick up|拿起)/).click();
    await page.locator('[data-node="node-1"]').hover();
  },
  async 'hands-on-drain'(page) {
    await openSampleCluster(page);
    await page.locator('[data-focus="nodes/node-2"]').click({ position: { x: 60, y: 14 } });
    await buttonNamed(page, /^(Drain|腾空)$/).hover();
    await page.locator('p[aria-live][data-tone]').waitFor();
  },
};
