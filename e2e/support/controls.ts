/** The top bar, and the controls that are behind a menu. */
import { expect, type Page } from '@playwright/test';

/** Chooses a pace or, in the Playground, a depth. */
export async function chooseInPaceMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Pace settings/ }).click();
  const menu = page.getByRole('dialog', { name: 'Pace' });
  await menu.getByRole('radio', { name, exact: true }).click();
  await page.keyboard.press('Escape');
  await expect(menu).toHaveCount(0);
}

export async function expectPace(page: Page, pace: 'live' | 'slow' | 'step'): Promise<void> {
  await expect.poll(() => page.evaluate(() => window.__orrery.state.pace)).toBe(pace);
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
