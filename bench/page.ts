/** What a visit costs: the wait for the first button on a slow machine, and the memory of a large cluster and of an idle hour. */
import { medianOf } from './statistics.ts';
import { openMemoryMeter } from './renderer-memory.ts';
import type { ConsoleMessage, Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { FIRST_VISIT, openPageHarness, type PageHarness } from '../scripts/browser/page.ts';

const VISITS = 5;
const THROTTLE = 4;
const NODES = 50;
const PODS = 2000;
const HOUR_IN_US = 3_600_000_000;
/** A browser gives back what it no longer needs when a page has been quiet for a while. */
const REST_IN_MS = 60_000;
const LOOK_EVERY_IN_MS = 50;

function print(bench: string, row: object): void {
  process.stdout.write(`${JSON.stringify({ bench, ...row })}\n`);
}

async function onStage(measure: (stage: PageHarness) => Promise<void>): Promise<void> {
  const stage = await openPageHarness();
  await measure(stage).finally(() => stage.close());
}

export function runFirstLoad(): Promise<void> {
  return onStage(async (stage) => {
    const visits = [];
    for (let i = 0; i < VISITS; i += 1) visits.push(await firstVisit(stage));
    print('first-load', {
      throttle: THROTTLE,
      button_ms: Math.round(medianOf(visits.map(({ buttonInMs }) => buttonInMs))),
      picture_ms: Math.round(medianOf(visits.map(({ pictureInMs }) => pictureInMs))),
      picture_kb: Math.round(medianOf(visits.map(({ pictureInKb }) => pictureInKb))),
      scene_ms: Math.round(medianOf(visits.map(({ sceneInMs }) => sceneInMs))),
    });
  });
}

export function runMemory(): Promise<void> {
  return onStage(async (stage) => {
    print('memory', { nodes: NODES, pods: PODS, ...(await memoryOf(stage, growCluster)) });
    print('memory', {
      idle_s: HOUR_IN_US / 1e6,
      ...(await memoryOf(stage, (page) => pass(page, HOUR_IN_US))),
    });
  });
}

/** From the start of a visit until the first button takes a click, the cluster is drawn, and its story can play. */
interface Visit {
  readonly buttonInMs: number;
  readonly pictureInMs: number;
  /** Everything that the page had received by then, as sent. */
  readonly pictureInKb: number;
  readonly sceneInMs: number;
}

/** Runs in the page before anything else does: whoever asks it from outside would be a load of his own, and late. */
function watchVisit(lookEveryInMs: number): void {
  const isButton = ({ disabled, textContent }: HTMLButtonElement) =>
    !disabled && textContent.includes('Run your first Pod');
  const when = (isSo: () => boolean) =>
    new Promise<number>((seen) => {
      const look = () => (isSo() ? seen(performance.now()) : void setTimeout(look, lookEveryInMs));
      look();
    });
  const picture = new Promise<number>((seen) => {
    const observer = new MutationObserver(() => {
      if (document.querySelector('#map svg text') === null) return;
      observer.disconnect();
      // The message arrives once the frame has been painted.
      const { port1, port2 } = new MessageChannel();
      port1.addEventListener('message', () => seen(performance.now()));
      port1.start();
      requestAnimationFrame(() => port2.postMessage(null));
    });
    observer.observe(document, { childList: true, subtree: true });
  });
  void (async () => {
    const buttonInMs = await when(() => [...document.querySelectorAll('button')].some(isButton));
    const pictureInMs = await picture;
    const sceneInMs = await when(() => document.querySelector('section[data-motion] svg text') !== null);
    const pictureInKb = performance
      .getEntries()
      .filter((entry) => entry instanceof PerformanceResourceTiming)
      .filter(({ responseEnd }) => responseEnd < pictureInMs)
      .reduce((sum, { encodedBodySize }) => sum + encodedBodySize / 1024, 0);
    const visit: Visit = { buttonInMs, pictureInMs, pictureInKb, sceneInMs };
    console.info(JSON.stringify(visit));
  })();
}

async function firstVisit(stage: PageHarness): Promise<Visit> {
  let told: Promise<ConsoleMessage> | undefined;
  const page = await stage.open(
    {},
    async (blank) => {
      // tsx names the functions that it compiles with a helper of its own, which the page must have, too.
      await blank.addInitScript('globalThis.__name = (made) => made;');
      await blank.addInitScript(watchVisit, LOOK_EVERY_IN_MS);
      told = blank.waitForEvent('console', (message) => message.type() === 'info');
      const devtools = await blank.context().newCDPSession(blank);
      await devtools.send('Emulation.setCPUThrottlingRate', { rate: THROTTLE });
    },
    FIRST_VISIT,
  );
  const visit = JSON.parse((await told)?.text() ?? '') as Visit;
  await page.context().close();
  return visit;
}

function pass(page: Page, spanInUs: number): Promise<void> {
  return page.evaluate(async (inUs) => {
    const session = window.__orrery;
    const untilUs = session.playhead.us + inUs;
    session.playhead.pause();
    await session.waitForFrontier(untilUs);
    session.playhead.seek(untilUs);
  }, spanInUs);
}

async function growCluster(page: Page): Promise<void> {
  await page.evaluate((nodes) => window.__orrery.changeWorld(`nodes-${nodes}`), NODES);
  await waitForWorld(page);
  await page.evaluate(
    (pods) => window.__orrery.kubectl(`kubectl create deployment web --image=nginx:1.27 --replicas=${pods}`),
    PODS,
  );
  // The controller makes twenty Pods a second.
  await pass(page, (PODS / 20 + 20) * 1_000_000);
  await page.waitForFunction((pods) => {
    const { trace, playhead } = window.__orrery;
    const deployment = trace.objectAt('deployments.apps/default/web', playhead.us)?.object;
    return (deployment as { status?: { readyReplicas?: number } }).status?.readyReplicas === pods;
  }, PODS);
}

/** Resident memory before, at its peak, after, and after a rest. It does not force a garbage collection. */
async function memoryOf(stage: PageHarness, live: (page: Page) => Promise<void>): Promise<object> {
  const page = await stage.open();
  await waitForWorld(page);
  const { residentInMb, peakInMb } = await openMemoryMeter(page);
  const startedAtMs = performance.now();
  const row = {
    before_mb: residentInMb(),
    peak_mb: await peakInMb(() => live(page)),
    after_mb: residentInMb(),
    wall_s: Math.round((performance.now() - startedAtMs) / 1000),
  };
  await page.waitForTimeout(REST_IN_MS);
  const restedInMb = residentInMb();
  await page.context().close();
  return { ...row, rested_mb: restedInMb };
}
