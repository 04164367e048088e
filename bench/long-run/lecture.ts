/** A cluster that runs for hours with a Deployment and a CronJob: its memory, seeks and a reload. */
import type { Page } from '@playwright/test';
import { streamSeed, WordStream } from '../../src/base/hashing/random-stream.ts';
import { openMemoryMeter } from '../renderer-memory.ts';
import { medianOf, percentileOf, ratioOf } from '../statistics.ts';
import {
  advanceBy,
  advanceTo,
  kubectl,
  MINUTE_IN_US,
  print,
  SECOND_IN_US,
  secondsSince,
  withPlayground,
} from './playground.ts';

const HOURS = 8;
const LECTURE_IN_MINUTES = 90;
const STRIDE_IN_US = MINUTE_IN_US;
const SEEKS = 40;
const EMPTY_STARTS = 3;

async function startWorkloads(page: Page): Promise<void> {
  await kubectl(page, 'kubectl create deployment web --image=nginx:1.27 --replicas=3');
  await advanceBy(page, SECOND_IN_US);
  await kubectl(page, 'kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- echo tick');
}

export function runMemory(scale: number): Promise<void> {
  return withPlayground(async (page) => {
    const meter = await openMemoryMeter(page);
    const hourInUs = Math.round(60 * MINUTE_IN_US * scale);
    const startedAtMs = performance.now();
    await startWorkloads(page);
    await advanceTo(page, hourInUs, STRIDE_IN_US);
    const first = await meter.retained();
    const peakInMb = await meter.peakInMb(() => advanceTo(page, HOURS * hourInUs, STRIDE_IN_US));
    const last = await meter.retained();
    print('memory', {
      simulated_min: Math.round((HOURS * hourInUs) / MINUTE_IN_US),
      ratio: ratioOf(last.resident_mb, first.resident_mb),
      heap_ratio: ratioOf(last.page_heap_mb + last.worker_heap_mb, first.page_heap_mb + first.worker_heap_mb),
      first,
      last,
      peak_mb: peakInMb,
      wall_s: secondsSince(startedAtMs),
    });
  });
}

/** Both rows share one run. The seeks come first, because a reload discards the worker's checkpoints. */
export function runSeekAndReload(scale: number, rows: { seek: boolean; reload: boolean }): Promise<void> {
  return withPlayground(async (page) => {
    const endUs = Math.round(LECTURE_IN_MINUTES * MINUTE_IN_US * scale);
    const simulated = { simulated_min: Math.round(endUs / MINUTE_IN_US) };
    const emptyInMs: number[] = [];
    for (let i = 0; rows.reload && i < EMPTY_STARTS; i += 1) emptyInMs.push(await timeReload(page, 1));
    await startWorkloads(page);
    await advanceTo(page, endUs, STRIDE_IN_US);
    if (rows.seek) print('seek', { ...simulated, ...(await timeRandomSeeks(page, endUs)) });
    if (!rows.reload) return;
    await timeSeek(page, endUs);
    const reloadInMs = await timeReload(page, endUs);
    print('reload', {
      ...simulated,
      ratio: ratioOf(reloadInMs, medianOf(emptyInMs)),
      reload_ms: reloadInMs,
      empty_ms: medianOf(emptyInMs),
      first_seek_ms: await timeSeek(page, Math.round(endUs / 2)),
    });
  });
}

async function timeRandomSeeks(page: Page, endUs: number): Promise<object> {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'seeks')), 0);
  const timesInMs: number[] = [];
  for (let i = 0; i < SEEKS; i += 1)
    timesInMs.push(await timeSeek(page, random.between(1, Math.floor(endUs / 1000)) * 1000));
  return {
    seeks: SEEKS,
    p50_ms: medianOf(timesInMs),
    p95_ms: percentileOf(timesInMs, 0.95),
    max_ms: Math.max(...timesInMs),
  };
}

/** From the seek until the playhead is there and a frame has been drawn. */
function timeSeek(page: Page, toUs: number): Promise<number> {
  return page.evaluate(async (us) => {
    const { playhead } = window.__orrery;
    const startedAtMs = performance.now();
    playhead.seek(us);
    if (playhead.destinationUs !== us) throw new Error(`The playhead cannot reach ${us} µs.`);
    do await new Promise(requestAnimationFrame);
    while (playhead.us !== us);
    // A frame is painted after its callbacks, and before the next task.
    await new Promise((resolve) => void setTimeout(resolve));
    return Math.round(performance.now() - startedAtMs);
  }, toUs);
}

/** From the navigation until the cluster is shown at `atUs` or later. */
async function timeReload(page: Page, atUs: number): Promise<number> {
  await page.evaluate(() => window.__orrery.saveNow());
  await page.reload({ waitUntil: 'commit' });
  const shown = await page.waitForFunction(
    (us) => {
      const session = window.__orrery as typeof window.__orrery | undefined;
      if (session?.state.engine !== 'ready' || session.state.placeStatus.kind !== 'ready') return 0;
      if (Math.min(session.playhead.us, session.trace.frontierUs) < us) return 0;
      session.playhead.pause();
      return performance.now();
    },
    atUs,
    { timeout: 600_000 },
  );
  return Math.round(await shown.jsonValue());
}
