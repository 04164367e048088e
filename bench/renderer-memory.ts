/** Measures the memory of the renderer process, which holds both the page and its worker. */
import { execFileSync } from 'node:child_process';
import type { CDPSession, Page } from '@playwright/test';

const SAMPLE_EVERY_IN_MS = 250;
/** The allocator returns freed pages to the system shortly after a collection. */
const SETTLE_IN_MS = 2_000;

export interface RetainedMemory {
  readonly resident_mb: number;
  readonly page_heap_mb: number;
  readonly worker_heap_mb: number;
}

export interface MemoryMeter {
  readonly residentInMb: () => number;
  /** The highest resident memory while `work` runs. It does not force a garbage collection. */
  readonly peakInMb: (work: () => Promise<unknown>) => Promise<number>;
  /** What remains after a garbage collection in the page and in the worker. */
  readonly retained: () => Promise<RetainedMemory>;
}

interface HeapUsage {
  readonly usedSize: number;
  /** Array buffers and external strings. */
  readonly backingStorageSize?: number;
}

/** The page must be the only one open in its browser. */
export async function openMemoryMeter(page: Page): Promise<MemoryMeter> {
  const browser = await page.context().browser()?.newBrowserCDPSession();
  if (browser === undefined) throw new Error('The page has no browser.');
  const { processInfo } = await browser.send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const residentInMb = () => {
    const sizes = execFileSync('ps', ['-o', 'rss=', '-p', ids.join()], { encoding: 'utf8' });
    return Math.round(Math.max(...sizes.trim().split(/\s+/).map(Number)) / 1024);
  };
  return {
    residentInMb,
    async peakInMb(work) {
      let peakInMb = residentInMb();
      const sampling = setInterval(() => (peakInMb = Math.max(peakInMb, residentInMb())), SAMPLE_EVERY_IN_MS);
      await work().finally(() => clearInterval(sampling));
      return Math.max(peakInMb, residentInMb());
    },
    async retained() {
      // Otherwise the page would store a snapshot a few seconds later, in the middle of the measurement.
      await page.evaluate(() => window.__orrery.saveNow());
      const pageInMb = await collectedHeapInMb(browser, 'page');
      const workerInMb = await collectedHeapInMb(browser, 'worker');
      await page.waitForTimeout(SETTLE_IN_MS);
      return { resident_mb: residentInMb(), page_heap_mb: pageInMb, worker_heap_mb: workerInMb };
    },
  };
}

/** Playwright has no DevTools session for a worker, so the messages go through the browser's session. */
async function collectedHeapInMb(browser: CDPSession, type: 'page' | 'worker'): Promise<number> {
  const { targetInfos } = await browser.send('Target.getTargets');
  const target = targetInfos.find((info) => info.type === type);
  if (target === undefined) throw new Error(`The browser has no ${type}.`);
  const { sessionId } = await browser.send('Target.attachToTarget', { targetId: target.targetId });
  const call = (method: string) =>
    new Promise<unknown>((resolve, reject) => {
      const receive = ({ message }: { message: string }) => {
        const reply = JSON.parse(message) as { id?: number; result?: unknown };
        // Events have no id.
        if (reply.id === undefined) return;
        browser.off('Target.receivedMessageFromTarget', receive);
        if (reply.result === undefined) reject(new Error(`${method} failed: ${message}`));
        else resolve(reply.result);
      };
      browser.on('Target.receivedMessageFromTarget', receive);
      const message = JSON.stringify({ id: 1, method });
      browser.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
    });
  await call('HeapProfiler.collectGarbage');
  const { usedSize, backingStorageSize = 0 } = (await call('Runtime.getHeapUsage')) as HeapUsage;
  await browser.send('Target.detachFromTarget', { sessionId });
  return Math.round((usedSize + backingStorageSize) / 1024 ** 2);
}
