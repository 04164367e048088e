/** Ten minutes of heavy external traffic through a NodePort Service. */
import type { Page } from '@playwright/test';
import { openMemoryMeter } from '../renderer-memory.ts';
import { ratioOf } from '../statistics.ts';
import {
  advanceBy,
  kubectl,
  MINUTE_IN_US,
  pauseAfterAction,
  print,
  SECOND_IN_US,
  secondsSince,
  withPlayground,
} from './playground.ts';

const REQUESTS_PER_SECOND = 1000;
const MINUTES = 10;
/** As far as Live computes ahead. */
const STRIDE_IN_US = 2 * SECOND_IN_US;

async function startTraffic(page: Page): Promise<void> {
  await kubectl(page, 'kubectl create deployment web --image=nginx:1.27 --replicas=3');
  await advanceBy(page, 20 * SECOND_IN_US);
  await kubectl(page, 'kubectl expose deployment web --port=80 --type=NodePort');
  await advanceBy(page, 3 * SECOND_IN_US);
  await page.evaluate((perSecond) => {
    const session = window.__orrery;
    const objectNow = (key: string) => session.trace.objectAt(key, session.playhead.us)?.object;
    const service = objectNow('services/default/web') as { spec: { ports: { nodePort: number }[] } };
    const node = objectNow('nodes/node-1') as { status: { addresses: { address: string }[] } };
    const url = `http://${node.status.addresses[0]?.address}:${service.spec.ports[0]?.nodePort}/`;
    return session.act({ kind: 'traffic', traffic: { url, perSecond, keptConnections: 0, headers: [] } });
  }, REQUESTS_PER_SECOND);
  await pauseAfterAction(page);
}

export function runTraffic(scale: number): Promise<void> {
  return withPlayground(async (page) => {
    const meter = await openMemoryMeter(page);
    const spanInUs = Math.round(MINUTES * MINUTE_IN_US * scale);
    await startTraffic(page);
    const stalls = await page.evaluateHandle(() => {
      const seen = { longestInMs: 0 };
      new PerformanceObserver((tasks) => {
        seen.longestInMs = Math.max(seen.longestInMs, ...tasks.getEntries().map(({ duration }) => duration));
      }).observe({ type: 'longtask' });
      return seen;
    });
    const startedAtMs = performance.now();
    const peakInMb = await meter.peakInMb(() => advanceBy(page, spanInUs, STRIDE_IN_US));
    const wallInSeconds = secondsSince(startedAtMs);
    const isFlowing = await page.evaluate(
      (backInUs) => window.__orrery.trace.isSampledAt(window.__orrery.playhead.us - backInUs),
      SECOND_IN_US,
    );
    if (!isFlowing) throw new Error('The traffic stopped before the end of the run.');
    print('traffic', {
      requests_per_s: REQUESTS_PER_SECOND,
      simulated_s: spanInUs / SECOND_IN_US,
      peak_mb: peakInMb,
      longest_stall_ms: Math.round((await stalls.jsonValue()).longestInMs),
      simulated_s_per_s: ratioOf(spanInUs / SECOND_IN_US, wallInSeconds),
      retained: await meter.retained(),
      wall_s: wallInSeconds,
    });
  });
}
