/** The top bar, the player, and the controls that are behind a menu. */
import { expect, type Locator, type Page } from '@playwright/test';

/** Next, whatever it is about to do. In a lesson it is a plain button. */
export const nextOf = (page: Page): Locator => page.locator('button[data-next]');

/** Waits for a chapter, and goes back to Live. */
export async function leaveChapter(page: Page): Promise<void> {
  const row = page.getByRole('region', { name: 'Replay', exact: true });
  await row.getByRole('button', { name: 'Live', exact: true }).click();
  await expect(row).toHaveCount(0);
}

/** Follows the top bar to another section, and waits until it is on screen. */
export async function openSection(
  page: Page,
  name: 'Learn' | 'Playground' | 'Architecture' | 'Labs',
): Promise<void> {
  await page.getByRole('banner').getByRole('radio', { name, exact: true }).click();
  await expectPlace(page, name.toLowerCase());
}

export async function expectPlace(page: Page, kind: string): Promise<void> {
  await expect(page.locator(`[data-place="${kind}"]`)).toHaveAttribute('data-place-status', 'ready');
}

export async function openTab(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Open a tab' }).click();
  await page.getByRole('menuitem', { name, exact: true }).click();
}

export async function chooseInPanelMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Panel options' }).click();
  await page.getByRole('menuitem', { name }).click();
}
