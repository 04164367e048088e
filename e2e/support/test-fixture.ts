/** The Playwright fixture of the end-to-end tests. */
import { test as base, expect as plainExpect, type Page } from '@playwright/test';
import { pauseWorld } from '../../scripts/browser/moments.ts';
import { skipFirstPage } from '../../scripts/browser/skip-first-page.ts';
import { throttleFrames } from './throttle-frames.ts';

/** Asks again ten times a second. Left to itself `poll` soon asks once a second only, and a journey is a chain of such waits. */
const poll: typeof plainExpect.poll = (ask, options) =>
  plainExpect.poll(ask, {
    intervals: [100],
    ...(typeof options === 'string' ? { message: options } : options),
  });

export const expect: typeof plainExpect = new Proxy(plainExpect, {
  get: (target, name) => (name === 'poll' ? poll : Reflect.get(target, name)),
});

interface Fixtures {
  /** What the browser's console said as an error, and what the page threw. Empty at the end, or the journey fails. */
  readonly complaints: string[];
  /** The paused Playground, with a booted cluster and no focus in the terminal. */
  readonly stage: Page;
  /** The page gets every frame that the browser has: for journeys about what moves. */
  readonly isSmooth: boolean;
  /** Without it, the bare address opens the Playground. */
  readonly hasFirstPage: boolean;
  /** The table of Pods is in the second pane. */
  readonly showsPods: boolean;
}

function showPodsOnLoad(): void {
  const timer = setInterval(() => {
    if (!Object.hasOwn(window, '__orrery')) return;
    clearInterval(timer);
    if (window.innerWidth >= 1200) window.__orrery.set({ splitTab: 'resources' });
  }, 20);
}

/** A journey's page: it fails if the page throws or prints an error. */
export const test = base.extend<Fixtures>({
  complaints: [
    async ({ page }, use) => {
      const complaints: string[] = [];
      page.on('pageerror', (error) => complaints.push(`${error.message}\n${error.stack ?? ''}`));
      page.on('console', (message) => {
        // A browser asks for this by itself where a document names no icon.
        const own = message.location().url.endsWith('/favicon.ico');
        // The page simulates whatever has not been prepared.
        const isOptional = /\/prepared-[\da-f]+\//.test(message.location().url);
        if (message.type() === 'error' && !own && !isOptional) complaints.push(message.text());
      });
      await use(complaints);
      plainExpect(complaints, 'the page complained').toEqual([]);
    },
    { auto: true },
  ],
  isSmooth: [false, { option: true }],
  hasFirstPage: [false, { option: true }],
  showsPods: [false, { option: true }],
  context: async ({ context, isSmooth, hasFirstPage, showsPods }, use) => {
    if (showsPods) await context.addInitScript(showPodsOnLoad);
    if (!hasFirstPage) await context.addInitScript(skipFirstPage);

    if (!isSmooth) await context.addInitScript(throttleFrames);
    await use(context);
  },
  stage: async ({ page }, use) => {
    await page.goto('/');
    await pauseWorld(page);
    await use(page);
  },
});
