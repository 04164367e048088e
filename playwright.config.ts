import { defineConfig, devices } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from './scripts/browser/browser.ts';
import { workerCount } from './scripts/check/worker-count.ts';

/** Set JOURNEYS_PORT to run the tests in two checkouts at the same time. */
const PORT = Number(process.env.JOURNEYS_PORT ?? 4191);

const TSX = 'node node_modules/tsx/dist/cli.mjs';
/** The quick tests have no time to prepare the lessons, and so cover the page that simulates them. */
const PREPARE = process.argv.includes('--grep=@quick')
  ? ''
  : `${TSX} scripts/build/prepared/build-page.ts && `;

/** The tests run against the built page. The server rebuilds it first if it is out of date. */
export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  fullyParallel: true,
  workers: workerCount(),
  // The second attempt records a trace, and tells a flaky test from a broken one. Both fail the run.
  retries: 1,
  failOnFlakyTests: true,
  forbidOnly: true,
  // Tests wait for conditions, so these limits only end a test that hangs. They allow for a very busy machine.
  timeout: 240_000,
  expect: { timeout: 90_000 },
  reporter: [['list']],
  use: {
    ...devices['Desktop Chrome'],
    baseURL: `http://localhost:${PORT}/`,
    viewport: { width: 1440, height: 900 },
    // The pages of a test close too soon for V8's top compiler to pay off.
    launchOptions: { executablePath: findBrowser(), args: [...BROWSER_FLAGS, '--js-flags=--no-turbofan'] },
    trace: 'on-first-retry',
    // Otherwise every test would download the whole page for offline use.
    serviceWorkers: 'block',
  },
  projects: [{ name: 'chromium' }],
  webServer: {
    // Some tests wait for an idle network, and a page that accepts kubectl polls all the time.
    command: `${PREPARE}${TSX} scripts/cli/serve.ts --port ${PORT} --no-kubectl`,
    url: `http://localhost:${PORT}/`,
    reuseExistingServer: false,
    timeout: 600_000,
  },
});
