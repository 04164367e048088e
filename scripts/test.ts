/**
 * Every test there is: the checks; then the build and the journeys in a real browser, and beside them real kubectl against recordings of a real cluster where
 * those are at hand. Run: `npm test`.
 */
import { join } from 'node:path';
import { findBrowser } from './browser.ts';
import { check } from './check.ts';
import { conformance, fallen, hasOracle } from './conformance.ts';
import { runStep } from './steps.ts';
import { readPlaywrightTally, type Tally } from './tally.ts';

const REPORT = join(import.meta.dirname, '../node_modules/.cache/playwright.json');

async function build(): Promise<Tally> {
  const outcome = await runStep({ name: 'build', command: ['vite', 'build'], loud: true });
  return outcome.passed ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
}

/** One test for each share that must not fall. */
async function judgement(): Promise<Tally> {
  if (!hasOracle()) return { passed: 0, failed: 0 };
  const shares = await conformance([], false);
  const below = fallen(shares);
  for (const line of below) console.log(`✗ conformance: ${line}`);
  return { passed: Object.keys(shares).length - below.length, failed: below.length };
}

async function journeys(): Promise<Tally> {
  const startedAtMs = Date.now();
  console.log(`journeys in ${findBrowser()}`);
  const outcome = await runStep({
    name: 'journeys',
    command: ['playwright', 'test', '--reporter=list,json'],
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: REPORT },
    loud: true,
  });
  const tally = readPlaywrightTally(REPORT, startedAtMs);
  const silent = !outcome.passed && tally.failed === 0;
  return silent ? { ...tally, failed: 1 } : tally;
}

async function inBrowser(): Promise<Tally> {
  const built = await build();
  return built.failed === 0 ? sumOf([built, await journeys()]) : built;
}

const sumOf = (parts: readonly Tally[]): Tally => ({
  passed: parts.reduce((sum, part) => sum + part.passed, 0),
  failed: parts.reduce((sum, part) => sum + part.failed, 0),
});

// Judges and journeys each leave a processor idle much of the time.
const { passed, failed } = sumOf([await check(), ...(await Promise.all([judgement(), inBrowser()]))]);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
