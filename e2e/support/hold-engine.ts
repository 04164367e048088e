import type { Page } from '@playwright/test';

/** Holds the matching files back until the returned function is called. */
export async function holdFiles(page: Page, pattern: RegExp): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

export const holdEngine = (page: Page): Promise<() => void> => holdFiles(page, /\/worker-[^/]*\.js$/);
