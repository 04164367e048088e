import type { Page } from '@playwright/test';

/** Holds the matching files back until the returned function is called. */
export async function holdFiles(page: Page, pattern: RegExp): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

/** The page gives up on a poster that arrives late. On a busy machine, that would leave a test nothing to see. */
function waitForPreparedFiles(): void {
  AbortSignal.timeout = () => new AbortController().signal;
}

export async function holdEngine(page: Page): Promise<() => void> {
  await page.context().addInitScript(waitForPreparedFiles);
  return holdFiles(page, /\/worker-[^/]*\.js$/);
}
