/** The time from opening a lab's link, with an empty cache, until its terminal and checks are ready. The goal is 3 s. */
import { openLab } from '../scripts/browser/labs.ts';
import { openPageHarness } from '../scripts/browser/page.ts';

const LAB = 'service-unreachable';
const RUNS = 5;

export async function run(): Promise<void> {
  const harness = await openPageHarness();
  try {
    const timesInMs: number[] = [];
    for (let seed = 1; seed <= RUNS; seed += 1) {
      const page = await harness.open({}, undefined, 'about:blank');
      await openLab(page, LAB, `&seed=${seed}`);
      timesInMs.push(Math.round(await page.evaluate(() => performance.now())));
      await page.context().close();
    }
    const sorted = timesInMs.toSorted((a, b) => a - b);
    const figures = { ready_median_ms: sorted[Math.floor(RUNS / 2)], ready_max_ms: sorted.at(-1) };
    console.log(JSON.stringify({ bench: 'labs', lab: LAB, ...figures }));
  } finally {
    await harness.close();
  }
}
