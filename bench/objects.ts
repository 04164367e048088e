/** The frame time of the Objects view in Live, with 30 apps and 500 Pods. The goal is a p95 of 17 ms. */
import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { openPageHarness } from '../scripts/browser/page.ts';
import { FRAMES, type Frames, type FrameTimer, giveTimer, WARM_FRAMES, withWork } from './frame-timer.ts';

const APPS = 30;
const PODS = 500;
const START_UP_IN_US = 45_000_000;
const SCROLL_PER_FRAME = 8;

function manifestOf(i: number): readonly object[] {
  const metadata = { name: `app-${i}` };
  const labels = { app: metadata.name };
  const replicas = Math.floor(PODS / APPS) + Number(i < PODS % APPS);
  const containers = [{ name: 'web', image: 'nginx:1.27', envFrom: [{ configMapRef: metadata }] }];
  const template = { metadata: { labels }, spec: { containers } };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { MODE: 'bench' } },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
  ];
}

async function deployApps(page: Page): Promise<void> {
  await page.goto('/?mode=playground&view=objects');
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.changeWorld('nodes-50'));
  await waitForWorld(page);
  const objects = Array.from({ length: APPS }, (_, i) => manifestOf(i)).flat();
  const files = { 'apps.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n') };
  await performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line: 'kubectl apply -f apps.yaml', files },
    START_UP_IN_US,
  );
  await page.getByRole('button', { name: /^Deployment app-0, 17\/17 ready/ }).waitFor();
  const pods = await page.evaluate(
    () => window.__orrery.trace.objectsAt(window.__orrery.playhead.us, 'pods/default/').length,
  );
  if (pods !== PODS) throw new Error(`Expected ${PODS} Pods, found ${pods}.`);
  await page.getByRole('button', { name: /Live$/ }).click();
  await page.evaluate(() => window.__orrery.playhead.play());
}

/** Scrolls down and up again by `step` px a frame. `kept_pace` is 1 if the cluster ran in real time. */
function timeFrames(page: Page, step: number): Promise<Frames & { readonly kept_pace: number }> {
  return page.evaluate(
    async ([warm, frames, deltaY]) => {
      const { playhead } = window.__orrery;
      const pane = document.querySelector('[data-objects-view] .react-flow__pane');
      const [fromUs, fromMs] = [playhead.us, performance.now()];
      let frame = 0;
      const times = await (window as unknown as { __timeFrames: FrameTimer }).__timeFrames(
        warm,
        frames,
        () => {
          const direction = Math.floor(frame++ / 240) % 2 === 0 ? 1 : -1;
          if (deltaY > 0)
            pane?.dispatchEvent(new WheelEvent('wheel', { deltaY: deltaY * direction, bubbles: true }));
        },
      );
      const kept = (playhead.us - fromUs) / ((performance.now() - fromMs) * 1000);
      return { ...times, kept_pace: Math.round(kept * 100) / 100 };
    },
    [WARM_FRAMES, FRAMES, step] as const,
  );
}

export async function run(): Promise<void> {
  const harness = await openPageHarness();
  try {
    const page = await harness.open({}, async (blank) => {
      // tsx wraps the functions that it compiles in a helper, which the page needs too.
      await blank.addInitScript('globalThis.__name = (made) => made;');
      await blank.addInitScript(giveTimer);
    });
    const measure = async (state: string, step = 0) => {
      const times = await withWork(page, () => timeFrames(page, step));
      process.stdout.write(
        `${JSON.stringify({ bench: 'objects', apps: APPS, pods: PODS, state, ...times })}\n`,
      );
    };
    await deployApps(page);
    await measure('at rest');
    await page.evaluate(() =>
      window.__orrery.kubectl('kubectl rollout restart deployment app-0 app-1 app-2'),
    );
    await measure('rolling out');
    await measure('scrolling', SCROLL_PER_FRAME);
  } finally {
    await harness.close();
  }
}
