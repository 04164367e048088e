/** One Deployment with thousands of Pods: peak memory, and how the page responds once they run. */
import type { Page } from '@playwright/test';
import { waitForWorld } from '../../scripts/browser/moments.ts';
import { timeCommand } from '../commands.ts';
import type { Frames, FrameTimer } from '../frame-timer.ts';
import { openMemoryMeter } from '../renderer-memory.ts';
import {
  advanceBy,
  kubectl,
  playheadUs,
  print,
  SECOND_IN_US,
  secondsSince,
  withPlayground,
} from './playground.ts';

const NODES = 50;
const NODES_MIN = 10;
const STRIDE_IN_US = 5 * SECOND_IN_US;
const WARM_FRAMES = 20;
const FRAMES = 200;

function readyReplicas(page: Page): Promise<number> {
  return page.evaluate(() => {
    const { trace, playhead } = window.__orrery;
    const deployment = trace.objectAt('deployments.apps/default/web', playhead.us)?.object;
    return (deployment as { status?: { readyReplicas?: number } } | undefined)?.status?.readyReplicas ?? 0;
  });
}

async function rollOut(page: Page, pods: number): Promise<void> {
  // The ReplicaSet controller creates 20 Pods a second, so this is more than enough.
  const deadlineUs = (await playheadUs(page)) + (pods / 5 + 60) * SECOND_IN_US;
  await kubectl(page, `kubectl create deployment web --image=nginx:1.27 --replicas=${pods}`);
  while ((await readyReplicas(page)) < pods) {
    if ((await playheadUs(page)) > deadlineUs)
      throw new Error(`Only ${await readyReplicas(page)} of ${pods} Pods became ready.`);
    await advanceBy(page, STRIDE_IN_US);
  }
}

function timeLiveFrames(page: Page): Promise<Frames> {
  return page.evaluate(
    ({ warm, frames }) => {
      window.__orrery.playhead.play();
      return (window as unknown as { __timeFrames: FrameTimer }).__timeFrames(warm, frames, () => undefined);
    },
    { warm: WARM_FRAMES, frames: FRAMES },
  );
}

export function runLargeCluster(fullPods: number, scale: number): Promise<void> {
  const pods = Math.ceil(fullPods * scale);
  const nodes = Math.max(NODES_MIN, Math.ceil(NODES * scale));
  return withPlayground(async (page) => {
    const meter = await openMemoryMeter(page);
    await page.evaluate((preset) => window.__orrery.changeWorld(preset), `nodes-${nodes}`);
    await waitForWorld(page);
    const [startedAtMs, startUs] = [performance.now(), await playheadUs(page)];
    const rolloutPeakInMb = await meter.peakInMb(() => rollOut(page, pods));
    const running = {
      running_after_s: secondsSince(startedAtMs),
      simulated_s: Math.round(((await playheadUs(page)) - startUs) / SECOND_IN_US),
    };
    let inUse = {};
    const inUsePeakInMb = await meter.peakInMb(async () => {
      const frames = await timeLiveFrames(page);
      const command = { line: 'kubectl get deployment/web --show-labels', output: 'app=web' };
      // A command that times out is a result too, and must not cost the row its other figures.
      const kubectlFigures = await timeCommand(page, command).then(
        ({ pageInMs }) => ({ kubectl_ms: Math.round(pageInMs) }),
        (error: Error) => ({ kubectl_error: error.message.split('\n', 1)[0] }),
      );
      inUse = { frames, ...kubectlFigures };
    });
    await page.evaluate(() => window.__orrery.playhead.pause());
    const savingPeakInMb = await meter.peakInMb(() => page.evaluate(() => window.__orrery.saveNow()));
    print(`pods-${fullPods}`, {
      nodes,
      pods,
      peak_mb: Math.max(rolloutPeakInMb, inUsePeakInMb, savingPeakInMb),
      rollout_peak_mb: rolloutPeakInMb,
      ...running,
      ...inUse,
      retained: await meter.retained(),
    });
  });
}
