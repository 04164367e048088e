/** End-to-end tests of lazily loaded engine code. */
import type { Page } from '@playwright/test';
import { waitForWorld, runPod } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';
import { actionCount, expectActionCount, advanceBy, nowUs } from './support/time.ts';

/** The worker's add-on chunks. They are named after source files, and several add-ons use the same names. */
const ADD_ON =
  /\/engine-(prometheus|alertmanager|log-agent|logstash|elasticsearch|in-container|(?:\w+-)?manifests|query-\w+|queries)-/;

/** Runs a line as the terminal does and stands still so many seconds later; answers what it printed. */
async function ask(page: Page, line: string, seconds: number): Promise<string> {
  const [acts, fromUs] = [await actionCount(page), await nowUs(page)];
  await page.evaluate((words) => window.__orrery.kubectl(words), line);
  await pass(page, acts + 1, seconds);
  const said = await page.evaluate(() => window.__orrery.trace.logsOf('t1', window.__orrery.playhead.us));
  return said.flatMap(({ atUs, text }) => (atUs > fromUs ? [text] : [])).join('\n');
}

/** Lets time pass behind the act of this number. */
async function pass(page: Page, acts: number, seconds: number): Promise<void> {
  await expectActionCount(page, acts);
  await advanceBy(page, seconds * 1_000_000);
}

const openPresets = (page: Page) => page.evaluate(() => window.__orrery.set({ overlay: 'presets' }));

test('the code of an add-on is fetched when a cluster comes to have it, and no sooner', async ({ page }) => {
  const fetched = new Map<string, string>();
  const ofFirstCluster = new Set<string>();
  page.context().on('request', (request) => {
    const name = ADD_ON.exec(request.url())?.[1];
    if (name !== undefined && !ofFirstCluster.has(request.url())) fetched.set(request.url(), name);
  });
  await page.goto('/');
  await waitForWorld(page);
  // CoreDNS and metrics-server are there from the start.
  expect(new Set(fetched.values())).toEqual(new Set(['in-container', 'manifests']));
  for (const url of fetched.keys()) ofFirstCluster.add(url);
  fetched.clear();
  await runPod(page);
  await pass(page, 1, 10);
  expect(await ask(page, 'kubectl get pod web', 1)).toContain('Running');
  expect([...fetched]).toEqual([]);

  await openPresets(page);
  await page.getByRole('button', { name: 'Install ingress-nginx' }).click();
  await pass(page, 3, 2);
  await ask(page, 'kubectl set image pod/web web=prom/alertmanager', 40);
  const works = async () => {
    // Only Alertmanager itself logs that it loads this file.
    expect(await ask(page, 'kubectl top nodes; kubectl logs web', 1)).toMatch(/node-3.*alertmanager\.yml/s);
    expect([...fetched.values()].sort()).toEqual(['alertmanager', 'in-container', 'manifests']);
    await expect(page.getByRole('alert')).toHaveCount(0);
  };
  await works();

  fetched.clear();
  await page.reload();
  await waitForWorld(page);
  await works();
  await openPresets(page);
  await expect(page.getByRole('button', { name: 'Uninstall ingress-nginx' })).toBeVisible();

  await test.step('Helm and kubeadm load when a command needs them', async () => {
    expect(await ask(page, 'helm create web && helm install one web', 3)).toContain('one is at revision 1');
    // This refusal comes from kubeadm's own code.
    expect(await ask(page, 'ssh node-1 kubeadm version', 2)).toContain('only in a kubeadm cluster');
  });
});

const INSIDE_LESSON = `minutes: 1
goal: [{ gone: pods/default/web }]
steps:
  - question: intro
  - predict: phase
    choose: [Pending, Running]
    answer: { field: status.phase, of: pods/default/web, at: runs }
  - say: runs
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web, has: { status.phase: Running } }
    xray: { part: kubelet, view: details, about: pods/default/web }
  - check: count
    choose: [0, 1]
    answer: { count: "pods/default/*" }
  - break: delete
    offer: [{ text: button, kubectl: "delete pod web" }]
  - end: summary
--- en
# Inside

The kubelet

${['intro', 'phase', 'phase.after', 'runs', 'count', 'count.after', 'delete', 'button', 'summary'].map((id) => `## ${id}\nWhat now?`).join('\n\n')}
`;

test("a teacher's lesson fetches an inside view at its first step, and opens it later", async ({ page }) => {
  await page.route(
    (url) => url.pathname.endsWith('/inside.lesson'),
    (route) => route.fulfill({ body: INSIDE_LESSON }),
  );
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const insideView = page.waitForRequest(/\/kubelet-xray-/);
  await page.goto('/?lesson=inside.lesson');
  await insideView;
  for (const step of ['intro', 'phase']) {
    await expect(page.locator('[data-step]')).toHaveAttribute('data-step', step);
    await page.waitForFunction(() => !window.__orrery.state.playing && !window.__orrery.state.searching);
    await page.keyboard.press('PageDown');
  }
  await expect(page.locator('[data-xray]')).toContainText('web');
});

test("the Playground fetches Replay's code before the first command", async ({ page }) => {
  const reader = page.waitForResponse(/\/story-reader-/);
  await page.goto('/?mode=playground');
  expect((await reader).ok()).toBe(true);
  expect(await actionCount(page)).toBe(0);
});
