import type { Page } from '@playwright/test';

/** Holds the engine back until the returned function is called. */
export async function holdEngine(page: Page): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(/\/worker-[^/]*\.js$/, (route) => released.then(() => route.continue()));
  return release;
}
