/** The controls that are behind a menu. */
import { expect } from 'vitest';
import type { Locator } from '../driver/locator.ts';
import type { TestPage } from '../driver/test-page.ts';

export async function chooseSpeed(page: TestPage, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Speed: / }).click();
  await page.getByRole('menu').getByText(name, { exact: true }).click();
}

/** Waits for the chapter that Slow motion starts, and goes back to Live. */
export async function leaveChapter(page: TestPage): Promise<void> {
  await page
    .getByRole('region', { name: 'Replay', exact: true })
    .getByRole('button', { name: 'Live', exact: true })
    .click();
}

export async function openTab(page: TestPage, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Open a tab' }).click();
  await page.getByRole('menuitem', { name, exact: true }).click();
}

export async function chooseInPanelMenu(page: TestPage, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Panel options' }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** A click on a Pod, a node or a component opens its actions, which lead to the inspector. */
export async function inspectOnScene(page: TestPage, shape: Locator): Promise<void> {
  await shape.click();
  await page.locator('[data-actions-menu]').getByRole('button', { name: 'Details' }).click();
}

export async function resetCluster(page: TestPage): Promise<void> {
  await page
    .getByRole('banner')
    .getByRole('button', { name: /^Cluster: / })
    .click();
  await page.getByRole('button', { name: 'Reset the cluster' }).click();
}

/** Switches to the cluster of a preset, and waits until it has booted. */
export async function changeWorld(page: TestPage, preset: string): Promise<void> {
  const { session } = page;
  await page.finish(session.changeWorld(preset));
  await page.until(() => {
    expect(session.state).toMatchObject({ world: preset, engine: 'ready' });
    expect(session.playhead.us).toBeGreaterThan(0);
  });
}

/** Opens the Share dialog and returns its link. */
export async function shareLink(page: TestPage): Promise<string> {
  page.session.set({ overlay: 'share' });
  const field = page.getByRole('textbox', { name: /^(Link to this moment|这一刻的链接)$/ });
  await expect(field).toHaveValue(/#v1\./);
  return field.inputValue();
}
