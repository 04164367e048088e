/** The built page in a real browser, for pictures and for benchmarks: one server, one browser, a fresh context each time. */
import type { Server } from 'node:http';
import { chromium, type Browser, type BrowserContextOptions, type Page } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from './browser.ts';
import { buildIfStale, serve } from '../cli/serve.ts';
import { skipFirstPage } from './skip-first-page.ts';

export interface PageHarness {
  /** A page in a context of its own: nothing of an earlier one is left. `prepare` gets it while it is blank. Errors on the page are thrown by `close`. */
  open(
    options?: BrowserContextOptions,
    prepare?: (page: Page) => Promise<void>,
    path?: string,
  ): Promise<Page>;
  close(): Promise<void>;
}

/** The path that opens on the first page. The bare address opens the Playground. */
export const FIRST_VISIT = '/?first-visit';

/** Builds when stale, serves on a free port, starts the browser. */
export async function openPageHarness(): Promise<PageHarness> {
  buildIfStale();
  const { server, url } = await serve(0);
  const browser = await chromium.launch({ executablePath: findBrowser(), args: BROWSER_FLAGS });
  const errors: string[] = [];
  return {
    async open(options = {}, prepare, path = '/') {
      const context = await browser.newContext({
        viewport: { width: 1440, height: 900 },
        // What is kept for a visit without network would be fetched while something is measured.
        serviceWorkers: 'block',
        ...options,
        baseURL: url,
      });
      // tsx wraps named functions in `__name`, also those that `page.evaluate` sends to the browser.
      await context.addInitScript('window.__name = (fn) => fn');
      // The notice would be in every picture that takes five actions.
      await context.addInitScript(
        `try { localStorage.setItem('kube-orrery.storage-notices', '["playground","lessons","lab"]') } catch {}`,
      );
      if (path !== FIRST_VISIT) await context.addInitScript(skipFirstPage);
      const page = await context.newPage();
      page.on('pageerror', (error) => errors.push(error.message));
      await prepare?.(page);
      await page.goto(path);
      return page;
    },
    close: () => strike(browser, server, errors),
  };
}

async function strike(browser: Browser, server: Server, errors: readonly string[]): Promise<void> {
  await browser.close();
  server.close();
  if (errors.length > 0) throw new Error(`The page threw:\n${errors.join('\n')}`);
}
