import type { Page } from '@playwright/test';
import { waitForWorld } from '../../scripts/browser/moments.ts';
import { showSceneFrame } from '../../scripts/browser/scene.ts';
import { promptOf } from './terminal.ts';
import { expect } from './test-fixture.ts';

const LAST_STEP = 15;

/** Starts the first page's Pod, skips to its last step, and continues in the Playground. */
export async function playFirstPageIntoPlayground(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Run your first Pod' }).click();
  const scene = page.getByRole('region', { name: 'The path of Pod web' });
  await expect(scene).toHaveAttribute('data-motion', 'request');
  // kube-apiserver opens while the motion plays.
  await expect(scene.getByText('Authentication')).toBeInViewport({ ratio: 1 });

  await page.waitForFunction((last) => window.__orreryFirstPage?.storySteps[last] !== undefined, LAST_STEP);
  await page.evaluate(() => window.__orreryFirstPage?.playhead.pause());
  await showSceneFrame(page, LAST_STEP - 1, 1);
  await page.keyboard.press('ArrowRight');
  await expect(scene).toHaveAttribute('data-motion', 'whatIf');
  await expect(scene).toContainText('Running');

  await page.getByRole('button', { name: 'Continue in the Playground' }).click();
  await expect(promptOf(page)).toContainText('pod/web created');
}

/** Replaces the apps that came with the first page by an empty cluster. */
export async function startEmpty(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Start empty' }).click();
  await page.waitForFunction(() => !window.__orrery.state.hasActed);
  await waitForWorld(page);
}
