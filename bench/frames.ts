import { chromium, type Page } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from '../scripts/browser/browser.ts';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { buildIfStale, serve } from '../scripts/cli/serve.ts';
import { FRAMES, type Frames, type FrameTimer, giveTimer, WARM_FRAMES, withWork } from './frame-timer.ts';

const PORT = 4192;
const NODES = 50;
const PODS = 500;
/** By then all Pods are Running. */
const LIFE_IN_US = 70_000_000;
const PLAYED_FROM_US = 40_000_000;
const REQUESTS_PER_SECOND = 1000;
/** All that can stand beside each other in one world. */
const EVERY_ADD_ON = 'ha+dns+ingress+cloud+metrics+prometheus+logs+dashboard';
/** By then all that they install runs. */
const INSTALLED_IN_US = 90_000_000;
/** Speeds at which people look at requests: true time, as the panel "Send requests" sets it, slower, and so slow that one request can be followed. */
const SPEEDS = [1, 0.1, 0.01, 0.001] as const;

/** What the page holds for benchmarks: see src/app/main.tsx. */
interface BenchWindow {
  __timeFrames: FrameTimer;
  __orrery: {
    trace: {
      frontierUs: number;
      objectAt: (key: string, us: number) => { object: unknown } | undefined;
    };
    playhead: {
      us: number;
      playing: boolean;
      isActing: boolean;
      setSpeed: (speed: number) => void;
      play: () => void;
      pause: () => void;
      seek: (us: number) => void;
    };
    changeWorld: (preset: string) => Promise<void>;
    kubectl: (line: string) => Promise<void>;
    act: (action: unknown) => Promise<void>;
    waitForFrontier: (us: number) => Promise<void>;
  };
}

/**
 * 95th percentile of the time between frames: in a world with every add-on, with 500 Pods on 50 nodes, and while
 * people outside send a thousand requests a second through a Service, at the speeds at which one looks at them. The baseline is a page with nothing on it: no page can be quicker than the screen's clock.
 */
export async function run(): Promise<void> {
  buildIfStale();
  const { server, url } = await serve(PORT);
  const browser = await chromium.launch({ executablePath: findBrowser(), args: BROWSER_FLAGS });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    // tsx names the functions that it compiles with a helper of its own, which the page must have, too.
    await page.addInitScript('globalThis.__name = (made) => made;');
    await page.addInitScript(giveTimer);
    await page.goto('about:blank');
    const blank = await blankFrames(page);
    await page.goto(`${url}?mode=playground`);
    await waitForWorld(page);
    process.stdout.write(`${JSON.stringify({ bench: 'frames', blank_p95_ms: blank.p95_ms })}\n`);
    const world = await withWork(page, addOnFrames);
    process.stdout.write(`${JSON.stringify({ bench: 'frames', world: EVERY_ADD_ON, ...world })}\n`);
    await growWorld(page);
    const many = await withWork(page, playedFrames);
    process.stdout.write(`${JSON.stringify({ bench: 'frames', nodes: NODES, pods: PODS, ...many })}\n`);
    await sendRequests(page);
    for (const speed of SPEEDS) {
      const asked = await withWork(page, () => requestFrames(page, speed));
      const row = { bench: 'frames', requests_per_s: REQUESTS_PER_SECOND, speed, ...asked };
      process.stdout.write(`${JSON.stringify(row)}\n`);
    }
  } finally {
    await browser.close();
    server.close();
  }
}

/** While everything that is installed goes on asking and writing, at true time; the goal is 16.7 ms. */
function addOnFrames(page: Page): Promise<Frames> {
  return page.evaluate(
    async ({ warm, frames, world, fromUs }) => {
      const { __orrery, __timeFrames } = globalThis as unknown as BenchWindow;
      const { playhead } = __orrery;
      await __orrery.changeWorld(world);
      await __orrery.waitForFrontier(2 * fromUs);
      playhead.seek(fromUs);
      playhead.play();
      const times = await __timeFrames(warm, frames, () => undefined);
      playhead.pause();
      return times;
    },
    { warm: WARM_FRAMES, frames: FRAMES, world: EVERY_ADD_ON, fromUs: INSTALLED_IN_US },
  );
}

/** Fifty nodes, and a Deployment's whole life on them, computed before anything is timed. */
async function growWorld(page: Page): Promise<void> {
  await page.evaluate(
    async ({ nodes, pods, lifeInUs }) => {
      const session = (globalThis as unknown as BenchWindow).__orrery;
      await session.changeWorld(`nodes-${nodes}`);
      await session.waitForFrontier(12_000_000);
      await session.kubectl(`kubectl create deployment web --image=nginx:1.27 --replicas=${pods}`);
      session.playhead.pause();
      await session.waitForFrontier(session.playhead.us + lifeInUs);
    },
    { nodes: NODES, pods: PODS, lifeInUs: LIFE_IN_US },
  );
}

/** A Deployment behind a Service, and people outside who send requests to it through a port of a node. */
async function sendRequests(page: Page): Promise<void> {
  await page.evaluate(
    async ({ perSecond }) => {
      const session = (globalThis as unknown as BenchWindow).__orrery;
      const { trace, playhead } = session;
      await session.changeWorld('standard');
      await session.waitForFrontier(12_000_000);
      const passSeconds = async (seconds: number): Promise<void> => {
        playhead.pause();
        // Until the engine has applied the action, the trace has the future without it.
        while (playhead.isActing) await new Promise(requestAnimationFrame);
        await session.waitForFrontier(playhead.us + seconds * 1_000_000);
        playhead.seek(playhead.us + seconds * 1_000_000);
      };
      const objectNow = (key: string) => trace.objectAt(key, playhead.us)?.object;
      await session.kubectl('kubectl create deployment web --image=nginx:1.27 --replicas=3');
      await passSeconds(20);
      await session.kubectl('kubectl expose deployment web --port=80 --type=NodePort');
      await passSeconds(3);
      const service = objectNow('services/default/web') as { spec: { ports: { nodePort: number }[] } };
      const node = objectNow('nodes/node-1') as { status: { addresses: { address: string }[] } };
      const url = `http://${node.status.addresses[0]?.address}:${service.spec.ports[0]?.nodePort}/`;
      const traffic = { url, perSecond, keptConnections: 0, headers: [] };
      await session.act({ kind: 'traffic', traffic });
      await passSeconds(2);
    },
    { perSecond: REQUESTS_PER_SECOND },
  );
}

/** The time between frames while the requests play at a speed; the goal is 16.7 ms. `kept_pace` is 1 when the engine was always ahead. */
function requestFrames(page: Page, speed: number): Promise<Frames & { readonly kept_pace: number }> {
  return page.evaluate(
    async ({ warm, frames, pace }) => {
      const { __orrery, __timeFrames } = globalThis as unknown as BenchWindow;
      const { playhead } = __orrery;
      playhead.setSpeed(pace);
      const [fromUs, fromMs] = [playhead.us, performance.now()];
      playhead.play();
      const times = await __timeFrames(warm, frames, () => undefined);
      playhead.pause();
      const kept = (playhead.us - fromUs) / ((performance.now() - fromMs) * 1000 * pace);
      return { ...times, kept_pace: Math.round(kept * 100) / 100 };
    },
    { warm: WARM_FRAMES, frames: FRAMES, pace: speed },
  );
}

function blankFrames(page: Page): Promise<Frames> {
  return page.evaluate(
    ({ warm, frames }) => (globalThis as unknown as BenchWindow).__timeFrames(warm, frames, () => undefined),
    { warm: WARM_FRAMES, frames: FRAMES },
  );
}

/** The time between frames while the Deployment's Pods start in Live, from the middle of its life; the goal is 33 ms. */
function playedFrames(page: Page): Promise<Frames> {
  return page.evaluate(
    async ({ warm, frames, fromUs }) => {
      const { __orrery, __timeFrames } = globalThis as unknown as BenchWindow;
      __orrery.playhead.seek(fromUs);
      __orrery.playhead.play();
      const times = await __timeFrames(warm, frames, () => undefined);
      __orrery.playhead.pause();
      return times;
    },
    { warm: WARM_FRAMES, frames: FRAMES, fromUs: PLAYED_FROM_US },
  );
}
