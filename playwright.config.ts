import { defineConfig, devices } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from './scripts/browser/browser.ts';

/** Two checkouts that run journeys at the same time each name a port of their own. */
const PORT = Number(process.env.JOURNEYS_PORT ?? 4191);

/** Eight lessons a day are gone through on the page, unless somebody asks for `lessons`. Days since 1970, so that all workers draw the same. */
if (process.argv.includes('lessons')) process.env['LESSONS_OF_DAY'] = 'all';
else process.env['LESSONS_OF_DAY'] ??= String(Math.floor(Date.now() / 86_400_000));

/** Journeys run against the built product, as a person gets it. `npm run journeys` builds it first when it is stale. */
export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: 'test-results',
  fullyParallel: true,
  workers: 2,
  retries: 1,
  forbidOnly: true,
  // Journeys wait for what they need; these only end one that waits for what never comes, on the busiest machine.
  timeout: 240_000,
  expect: { timeout: 90_000 },
  reporter: [['list']],
  use: {
    ...devices['Desktop Chrome'],
    baseURL: `http://localhost:${PORT}/`,
    viewport: { width: 1440, height: 900 },
    launchOptions: { executablePath: findBrowser(), args: BROWSER_FLAGS },
    trace: 'on-first-retry',
    // Else every journey would fetch the whole page for a visit without network.
    serviceWorkers: 'block',
  },
  projects: [{ name: 'chromium' }],
  webServer: {
    // Journeys wait for a quiet network, and a page that is open to kubectl listens all the time.
    command: `node node_modules/tsx/dist/cli.mjs scripts/cli/serve.ts --port ${PORT} --no-kubectl`,
    url: `http://localhost:${PORT}/`,
    reuseExistingServer: false,
    timeout: 180_000,
  },
});
