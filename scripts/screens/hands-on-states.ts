/** The cluster by hand, with the first page's apps. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { performAndAdvance } from '../browser/moments.ts';
import { openFirstPage } from '../browser/scene.ts';

export const buttonNamed = (page: Page, name: RegExp): Locator => page.getByRole('button', { name }).first();

export const SUBMIT = /^(Submit|提交)$/;
const APPLY = /^(Apply|应用)$/;
const ZONES = ['a', 'b', 'c'].map(
  (zone, i) => `kubectl label node node-${i + 1} topology.kubernetes.io/zone=zone-${zone}`,
);
const MARKS = ['kubectl label node node-1 node-3 disk=ssd', 'kubectl taint node node-3 gpu:NoSchedule'];

export async function openSampleCluster(page: Page): Promise<void> {
  await openFirstPage(page);
  await page.getByRole('radio', { name: /Playground|练习场/ }).click();
  await buttonNamed(page, SUBMIT).waitFor();
}

async function run(page: Page, line: string): Promise<void> {
  const files = { 'pods.yaml': readFileSync(join(import.meta.dirname, 'pending-pods.yaml'), 'utf8') };
  await performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line, files },
    line.includes('apply') ? 15_000_000 : 1_000_000,
  );
}

async function openMarkedCluster(page: Page, more: readonly string[] = []): Promise<void> {
  await openSampleCluster(page);
  await page.evaluate(() => window.__orrery.set({ slowMotion: false }));
  for (const line of [...MARKS, ...more]) await run(page, line);
}

async function openSubmitCard(page: Page): Promise<void> {
  await openMarkedCluster(page, ['kubectl cordon node-2']);
  await page.evaluate(() =>
    window.__orrery.set({ canvas: { kind: 'composer', under: { kind: 'cluster' } } }),
  );
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowUp', 'ArrowUp'])
    await page.locator('main [role="slider"]').press(key);
  await buttonNamed(page, /Node selector|节点选择器/).click();
  await buttonNamed(page, /Toleration|容忍度/).click();
}

/** `app` is one of pending-pods.yaml. */
async function openPending(page: Page, app: string, setup: readonly string[] = []): Promise<void> {
  await openMarkedCluster(page, [...setup, `kubectl apply -f pods.yaml -l app=${app}`]);
  await page
    .locator(`[data-pod^="${app}"]`)
    .getByRole('button', { name: /Pending/ })
    .first()
    .click();
  await page.locator('main h2[aria-live]').waitFor();
}

async function pointAtRemedy(
  page: Page,
  app: string,
  title: RegExp,
  setup?: readonly string[],
): Promise<void> {
  await openPending(page, app, setup);
  await page
    .getByRole('group')
    .filter({ has: page.getByRole('button', { name: APPLY }) })
    .filter({ hasText: title })
    .hover();
}

async function carryTo(page: Page, node: string): Promise<void> {
  await openPending(page, 'web');
  await buttonNamed(page, /^(Pick up|拿起)/).click();
  await page.locator(`[data-node="${node}"]`).hover();
}

const clickNode = (page: Page): Promise<void> =>
  page.locator('[data-focus="nodes/node-2"]').click({ position: { x: 60, y: 14 } });

async function openNodeMenu(page: Page): Promise<void> {
  await openMarkedCluster(page);
  await clickNode(page);
}

async function pointAt(page: Page, name: RegExp): Promise<void> {
  await buttonNamed(page, name).hover();
  await page.locator('p[aria-live][data-tone]').waitFor();
}

async function openAppMenu(page: Page): Promise<void> {
  await openMarkedCluster(page);
  await page.locator('[data-pod^="api"]').getByRole('button').first().click();
}

export const HANDS_ON_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'hands-on-cluster': (page) => openMarkedCluster(page, [...ZONES, 'kubectl cordon node-2']),
  'hands-on-submit': openSubmitCard,
  async 'hands-on-scale'(page) {
    await openAppMenu(page);
    await pointAt(page, /^(More replicas|增加副本)/);
  },
  async 'hands-on-rollout'(page) {
    await openAppMenu(page);
    await buttonNamed(page, /^(Broken version|发布故障版本)/).click();
    await page
      .getByRole('button', { name: /ImagePull/ })
      .first()
      .waitFor();
  },
  async 'hands-on-drain'(page) {
    await openSampleCluster(page);
    await run(page, 'kubectl taint node node-1 gpu:NoSchedule');
    await clickNode(page);
    await pointAt(page, /^(Drain|腾空)$/);
  },
  async 'hands-on-taint'(page) {
    await openNodeMenu(page);
    await buttonNamed(page, /^(Taint|污点)$/).click();
    await pointAt(page, /^NoSchedule/);
  },
  async 'hands-on-terminal'(page) {
    await openNodeMenu(page);
    await buttonNamed(page, /^(Cordon|封锁)$/).click();
    await buttonNamed(page, /^(Terminal|终端)$/).click();
    await run(page, 'kubectl get deployments');
  },
  async 'hands-on-crash-loop'(page) {
    await openMarkedCluster(page);
    const line = "kubectl run app --image=busybox:1.36 -- sh -c 'sleep 6; exit 1'";
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 170_000_000);
    await page.locator('[data-pod="app"]').getByRole('button').first().click();
  },
  async 'hands-on-lost-node'(page) {
    await openMarkedCluster(page);
    await performAndAdvance(
      page,
      { kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } },
      200_000_000,
    );
    await clickNode(page);
  },
  'hands-on-queue': (page) => openMarkedCluster(page, [...ZONES, 'kubectl apply -f pods.yaml']),
  async 'hands-on-full'(page) {
    await openSampleCluster(page);
    await page.evaluate(() => window.__orrery.set({ slowMotion: false }));
    // The nodes have room for four.
    for (const app of ['web', 'shop', 'blog', 'chat', 'mail']) {
      await buttonNamed(page, SUBMIT).click();
      await page.getByText(`pod/${app} created`).first().waitFor();
    }
    await page
      .locator('[data-id="kube-scheduler"] [data-pod="mail"]')
      .getByRole('button', { name: /Pending/ })
      .click();
    await buttonNamed(page, APPLY).waitFor();
  },
  'hands-on-pending': (page) => openPending(page, 'web'),
  'hands-on-remedy': (page) => pointAtRemedy(page, 'web', /Tolerate|容忍/),
  'hands-on-spread': (page) => openPending(page, 'shop', ZONES),
  'hands-on-spread-remedy': (page) => pointAtRemedy(page, 'shop', /tainted nodes|污点的节点|污点节点/, ZONES),
  'hands-on-memory': (page) => openPending(page, 'search'),
  'hands-on-volume': (page) => openPending(page, 'backup'),
  'hands-on-volume-remedy': (page) => pointAtRemedy(page, 'backup', /1Gi/),
  'hands-on-place': (page) => carryTo(page, 'node-2'),
  async 'hands-on-rejected'(page) {
    await carryTo(page, 'node-1');
    await page.locator('[data-node="node-1"]').click();
    await page
      .getByText(/OutOfcpu/)
      .first()
      .waitFor();
  },
};
