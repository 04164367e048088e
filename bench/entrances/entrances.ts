/** The wait at each way into the page, as a multiple of the wait for the first page's picture. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { type Browser, chromium } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from '../../scripts/browser/browser.ts';
import { buildPrepared, serve } from '../../scripts/cli/serve.ts';
import { ROOT } from '../bundled.ts';
import { buildCheckout } from '../other-commit.ts';
import { type Estimate, estimateOf, medianOf, ratioOf } from '../statistics.ts';
import { openSlowLink } from './slow-link.ts';
import { ENTRANCES, timeVisit, type Waits } from './visit.ts';

interface Condition {
  readonly name: string;
  /** Without `--against`. */
  readonly visits: number;
  readonly isOneCore?: boolean;
  readonly bitsPerSecond?: number;
}

const CONDITIONS: readonly Condition[] = [
  { name: 'all cores', visits: 7 },
  { name: 'one core', visits: 1, isOneCore: true },
  { name: '10 Mbit/s', visits: 1, bitsPerSecond: 10_000_000 },
];

/** An entrance that is more than a tenth slower than at the other commit is a regression. */
const RATIO_LIMIT = 1.1;
const MIN_PAIRS = 5;
const MAX_PAIRS = 25;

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

const mediansOf = (visits: readonly Waits[]): Waits => ({
  firstInMs: medianOf(visits.map(({ firstInMs }) => firstInMs)),
  readyInMs: medianOf(visits.map(({ readyInMs }) => readyInMs)),
});

type Visit = (url: string) => Promise<Waits>;

interface Result {
  readonly own: Waits;
  /** More fields for the row. */
  readonly comparison?: object;
}

async function timeAlone(visit: Visit, url: string, count: number): Promise<Result> {
  const visits: Waits[] = [];
  while (visits.length < count) visits.push(await visit(url));
  return { own: mediansOf(visits) };
}

/** Visits in pairs, because a machine's speed drifts, until both ratios are clearly on one side of the limit. */
async function compare(visit: Visit, ownUrl: string, theirUrl: string): Promise<Result> {
  const pairs: { readonly own: Waits; readonly theirs: Waits }[] = [];
  const estimate = (wait: keyof Waits): Estimate =>
    estimateOf(pairs.map(({ own, theirs }) => own[wait] / theirs[wait]));
  const isInDoubt = (wait: keyof Waits): boolean => {
    const { low, high } = estimate(wait);
    return low <= RATIO_LIMIT && high > RATIO_LIMIT;
  };
  while (
    pairs.length < MIN_PAIRS ||
    (pairs.length < MAX_PAIRS && (isInDoubt('firstInMs') || isInDoubt('readyInMs')))
  )
    pairs.push(
      pairs.length % 2 === 0
        ? { own: await visit(ownUrl), theirs: await visit(theirUrl) }
        : { theirs: await visit(theirUrl), own: await visit(ownUrl) },
    );
  const against = mediansOf(pairs.map(({ theirs }) => theirs));
  const first = estimate('firstInMs');
  const ready = estimate('readyInMs');
  return {
    own: mediansOf(pairs.map(({ own }) => own)),
    comparison: {
      against_wait_ms: against.firstInMs,
      against_ready_ms: against.readyInMs,
      pairs: pairs.length,
      ratio: first.ratio,
      interval: [first.low, first.high],
      ready_ratio: ready.ratio,
      ready_interval: [ready.low, ready.high],
    },
  };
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
  const [ownUrl, theirUrl] = (links.length > 0 ? links.map(({ url }) => url) : served) as readonly [
    string,
    string?,
  ];
  try {
    let firstPictureInMs: number | undefined;
    for (const entrance of ENTRANCES) {
      const visit: Visit = (url) => timeVisit(browser, url, entrance);
      const { own, comparison } =
        theirUrl === undefined
          ? await timeAlone(visit, ownUrl, visits)
          : await compare(visit, ownUrl, theirUrl);
      firstPictureInMs ??= own.firstInMs;
      print({
        condition: name,
        entrance: entrance.name,
        wait_ms: own.firstInMs,
        of_first_picture: ratioOf(own.firstInMs, firstPictureInMs),
        ready_ms: own.readyInMs,
        ...comparison,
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
