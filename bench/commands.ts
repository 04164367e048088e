/** Enter to output on the page, in the Playground's Live view, and the CPU that an idle Live page uses. */
import type { Page } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { openPageHarness } from '../scripts/browser/page.ts';
import { pasteInto } from '../scripts/browser/paste.ts';
import { medianOf } from './statistics.ts';

const RUNS = 7;
/** About the time that it takes to read an answer and type the next command. */
const PAUSE_IN_MS = 2_000;
const IDLE_IN_MS = 10_000;
const TERMINAL = '[data-session="t1"]';

const manifestOf = (name: string): string => `apiVersion: v1
kind: ConfigMap
metadata: { name: ${name} }
data: { greeting: hello }
---
apiVersion: v1
kind: Secret
metadata: { name: ${name} }
stringData: { password: example }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: ${name} }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 2
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: nginx, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }`;

interface Sample {
  readonly line: string;
  /** The end of the command's output. */
  readonly output: string;
}

const COMMANDS: Readonly<Record<string, (run: number) => Sample>> = {
  create: (run) => ({
    line: `kubectl create deployment web-${run} --image=nginx:1.27`,
    output: `deployment.apps/web-${run} created`,
  }),
  get: (run) => ({ line: `kubectl get deployment/web-${run} --show-labels`, output: `app=web-${run}` }),
  apply: (run) => ({
    line: `kubectl apply -f - <<EOF\n${manifestOf(`shop-${run}`)}\nEOF`,
    output: `service/shop-${run} created`,
  }),
};

interface Timing {
  readonly pageInMs: number;
  /** The command's duration in the model, which a real cluster would take too. */
  readonly clusterInMs: number;
}

/** Runs in the page. Measures from the Enter key event to the frame after the output is in the terminal. */
function timeOutput({ terminal, output }: { terminal: string; output: string }): Promise<Timing> {
  return new Promise((resolve, reject) => {
    const shown = () => document.querySelector(`${terminal} .xterm-rows`)?.textContent ?? '';
    setTimeout(() => reject(new Error(`"${output}" did not appear in the terminal:\n${shown()}`)), 30_000);
    const start = ({ key, timeStamp }: KeyboardEvent) => {
      if (key !== 'Enter') return;
      window.removeEventListener('keydown', start, true);
      const check = () => {
        if (!shown().includes(output)) return void requestAnimationFrame(check);
        const { trace, playhead } = window.__orrery;
        const logs = trace.logsOf('t1', playhead.us);
        const promptUs = logs.findLast(({ stream }) => stream === 'prompt')?.atUs ?? 0;
        const clusterInMs = ((logs.at(-1)?.atUs ?? 0) - promptUs) / 1000;
        resolve({ pageInMs: performance.now() - timeStamp, clusterInMs });
      };
      check();
    };
    window.addEventListener('keydown', start, true);
  });
}

export async function timeCommand(page: Page, { line, output }: Sample): Promise<Timing> {
  await page.locator(`${TERMINAL} .xterm-helper-textarea`).evaluate(pasteInto, line);
  await page.waitForTimeout(PAUSE_IN_MS);
  const timing = page.evaluate(timeOutput, { terminal: TERMINAL, output });
  // Evaluations run in order, so the listener is installed when this one returns.
  await page.evaluate(() => undefined);
  await page.keyboard.press('Enter');
  return timing;
}

/** The share of one core that the page's main thread uses. */
async function idlePercentOf(page: Page): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busyInSeconds = async () =>
    (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')
      ?.value ?? 0;
  await page.waitForTimeout(IDLE_IN_MS);
  const before = await busyInSeconds();
  await page.waitForTimeout(IDLE_IN_MS);
  return Math.round((((await busyInSeconds()) - before) / (IDLE_IN_MS / 1000)) * 1000) / 10;
}

function print(row: object): void {
  process.stdout.write(`${JSON.stringify({ bench: 'commands', ...row })}\n`);
}

export async function run(): Promise<void> {
  const harness = await openPageHarness();
  try {
    const page = await harness.open({ viewport: { width: 1366, height: 768 } });
    await page.goto('/?mode=playground');
    await waitForWorld(page);
    for (const [command, sampleOf] of Object.entries(COMMANDS)) {
      const timings: Timing[] = [];
      for (let i = 0; i < RUNS; i += 1) timings.push(await timeCommand(page, sampleOf(i)));
      const onPage = timings.map(({ pageInMs }) => Math.round(pageInMs));
      print({
        command,
        median_ms: medianOf(onPage),
        first_ms: onPage[0],
        max_ms: Math.max(...onPage),
        in_cluster_ms: Math.round(medianOf(timings.map(({ clusterInMs }) => clusterInMs))),
      });
    }
    print({ idle_main_thread_percent: await idlePercentOf(page) });
  } finally {
    await harness.close();
  }
}
