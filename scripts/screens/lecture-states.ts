/** The states of playlists and of the lesson editor that `npm run screens` renders. */
import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../browser/moments.ts';

async function openPlaylist(page: Page): Promise<void> {
  await page.goto('/?mode=playground&playlist=architecture');
  await waitForWorld(page);
  await page.locator('[role="dialog"] [data-kind="lesson"]').first().click();
}

export const LECTURE_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'playlist-editor': openPlaylist,
  async 'playlist-lesson'(page) {
    await openPlaylist(page);
    await page.getByRole('button', { name: /^(Present from here|从这里开始演示)$/ }).click();
    await page.locator('[data-step]').waitFor();
    await page.locator('[aria-busy="true"]').waitFor({ state: 'detached' });
  },
  async 'lesson-editor'(page) {
    await waitForWorld(page);
    const line = 'kubectl create deployment shop --image=nginx:1.27 --replicas=2';
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 10_000_000);
    await page.evaluate(() => window.__orrery.set({ overlay: 'lesson-maker' }));
    await page.getByRole('button', { name: /^(Create from this session|从当前会话创建)$/ }).click();
    await page.locator('[data-kind="say"] textarea').first().focus();
  },
};
