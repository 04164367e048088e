/** The wait at each way into the page, as a multiple of the wait for the first page's picture. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { type Browser, chromium } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from '../../scripts/browser/browser.ts';
import { buildPrepared, serve } from '../../scripts/cli/serve.ts';
import { ROOT } from '../bundled.ts';
import { buildCheckout } from '../other-commit.ts';
import { medianOf, ratioOf } from '../statistics.ts';
import { openSlowLink } from './slow-link.ts';
import { type Entrance, ENTRANCES, timeVisit, type Waits } from './visit.ts';

interface Condition {
  readonly name: string;
  readonly visits: number;
  readonly isOneCore?: boolean;
  readonly bitsPerSecond?: number;
}

const CONDITIONS: readonly Condition[] = [
  { name: 'all cores', visits: 7 },
  { name: 'one core', visits: 1, isOneCore: true },
  { name: '10 Mbit/s', visits: 1, bitsPerSecond: 10_000_000 },
];

const print = (row: object): void =>
  void process.stdout.write(`${JSON.stringify({ bench: 'entrances', ...row })}\n`);

const taskset = (...args: readonly string[]) =>
  spawnSync('taskset', ['-p', ...args, String(process.pid)], { encoding: 'utf8' });

/** CPU throttling does not slow a worker, so the browser inherits one core instead. Undefined without `taskset`. */
async function launch(isOneCore: boolean): Promise<Browser | undefined> {
  const start = () => chromium.launch({ executablePath: findBrowser(), args: BROWSER_FLAGS });
  if (!isOneCore) return start();
  const { status, stdout } = taskset();
  if (status !== 0) return undefined;
  const mask = BigInt(`0x${stdout.trim().split(' ').at(-1)}`);
  taskset((mask & -mask).toString(16));
  return start().finally(() => taskset(mask.toString(16)));
}

/** The median wait for each address. They take turns, because a machine's speed drifts. */
async function waitsOf(
  browser: Browser,
  urls: readonly string[],
  entrance: Entrance,
  visits: number,
): Promise<readonly Waits[]> {
  const sides = urls.map((url) => ({ url, waits: [] as Waits[] }));
  for (let visit = 0; visit < visits; visit += 1)
    for (const { url, waits } of visit % 2 === 0 ? sides : sides.toReversed())
      waits.push(await timeVisit(browser, url, entrance));
  return sides.map(({ waits }) => ({
    firstInMs: medianOf(waits.map(({ firstInMs }) => firstInMs)),
    readyInMs: medianOf(waits.map(({ readyInMs }) => readyInMs)),
  }));
}

async function measure(
  served: readonly string[],
  { name, visits, isOneCore = false, bitsPerSecond }: Condition,
): Promise<void> {
  const browser = await launch(isOneCore);
  if (browser === undefined)
    return print({ condition: name, skipped: 'It needs taskset, which only Linux has.' });
  const links =
    bitsPerSecond === undefined
      ? []
      : await Promise.all(served.map((url) => openSlowLink(url, bitsPerSecond)));
  const urls = links.length > 0 ? links.map(({ url }) => url) : served;
  try {
    let firstPictureInMs: number | undefined;
    for (const entrance of ENTRANCES) {
      const [own, theirs] = (await waitsOf(browser, urls, entrance, visits)) as readonly [Waits, Waits?];
      firstPictureInMs ??= own.firstInMs;
      print({
        condition: name,
        entrance: entrance.name,
        wait_ms: own.firstInMs,
        of_first_picture: ratioOf(own.firstInMs, firstPictureInMs),
        ready_ms: own.readyInMs,
        ...(theirs && {
          against_wait_ms: theirs.firstInMs,
          against_ready_ms: theirs.readyInMs,
          ratio: ratioOf(own.firstInMs, theirs.firstInMs),
          ready_ratio: ratioOf(own.readyInMs, theirs.readyInMs),
        }),
      });
    }
  } finally {
    await browser.close();
    for (const link of links) link.close();
  }
}

export async function run(against: string | undefined): Promise<void> {
  await buildPrepared();
  const checkouts = against === undefined ? [ROOT] : [ROOT, buildCheckout(against)];
  const servers = await Promise.all(checkouts.map((folder) => serve(0, undefined, '', join(folder, 'dist'))));
  try {
    for (const condition of CONDITIONS)
      await measure(
        servers.map(({ url }) => url),
        condition,
      );
  } finally {
    for (const { server } of servers) server.close();
  }
}
