/**
 * Runs the checks, then the build and the end-to-end tests, with the conformance tests in parallel.
 * Run: `npm test`.
 */
import { join } from 'node:path';
import { findBrowser } from '../browser/browser.ts';
import { check } from './check.ts';
import { conformance, conformanceRegressions, messageOf } from './conformance.ts';
import { runStep } from './steps.ts';
import { readPlaywrightTally, type Tally } from './tally.ts';

const REPORT = join(import.meta.dirname, '../../node_modules/.cache/playwright.json');

async function build(): Promise<Tally> {
  const outcome = await runStep({ name: 'build', command: ['vite', 'build'], loud: true });
  return outcome.passed ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
}

/** One test for each level that must not fall. If conformance cannot run, that is one failure. */
async function judgement(): Promise<Tally> {
  const shares = await conformance([], false).catch((error: unknown) => {
    console.log(`✗ conformance: ${messageOf(error)}`);
  });
  if (shares === undefined) return { passed: 0, failed: 1 };
  const below = conformanceRegressions(shares);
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
