/** States of the CoreDNS, Ingress and Dashboard inside views. */
import type { Page } from '@playwright/test';
import type { DashboardOperation } from '../../src/protocol/addons/dashboard.ts';
import { performAndAdvance, waitForWorld } from '../browser/moments.ts';

const SECOND_IN_US = 1_000_000;
const CANARY = '--annotation nginx.ingress.kubernetes.io/canary';

const run = (page: Page, command: string, seconds = 1): Promise<void> =>
  performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line: `kubectl ${command}` },
    seconds * SECOND_IN_US,
  );

const click = (page: Page, operation: DashboardOperation, on: string): Promise<void> =>
  performAndAdvance(page, { kind: 'dashboard', click: { do: operation, on, value: '' } }, SECOND_IN_US);

async function openWorld(page: Page, preset: string): Promise<void> {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate((world) => window.__orrery.changeWorld(world), preset);
  await waitForWorld(page);
}

const openXray = (page: Page, kind: string, xrayView = ''): Promise<void> =>
  page.evaluate(
    ([wanted, view]) => {
      const session = window.__orrery;
      const part = session.trace.dynamicComponents
        .presentAt(session.playhead.us)
        .find((entry) => entry.kind === wanted);
      if (part === undefined) throw new Error('The cluster has no part of this kind.');
      session.set({
        canvas: { kind: 'inside', part: part.id, view, about: '', picture: null, under: { kind: 'cluster' } },
        banners: [],
      });
    },
    [kind, xrayView] as const,
  );

async function canary(page: Page, view: string): Promise<void> {
  await openWorld(page, 'standard+ingress');
  for (const name of ['stable', 'next']) {
    await run(page, `create deployment ${name} --image=nginx:1.27 --replicas=2`);
    await run(page, `expose deployment ${name} --port=80`);
  }
  await run(
    page,
    'create ingress shop --class=nginx --rule=shop.example/*=stable:80 --rule=shop.example/api*=api:80',
  );
  await run(
    page,
    `create ingress canary --class=nginx --rule=shop.example/*=next:80 ${CANARY}=true ${CANARY}-weight=10`,
    25,
  );
  const headers = [['Host', 'shop.example']] as const;
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 20, keptConnections: 0, headers };
  await performAndAdvance(page, { kind: 'traffic', traffic }, 6 * SECOND_IN_US);
  await openXray(page, 'ingress', view);
}

export const NETWORK_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  async 'xray-dns'(page) {
    await openWorld(page, 'standard+dns');
    await run(page, 'run client --image=busybox:1.36 -- sleep 1d', 20);
    await run(page, 'exec client -- wget -qO- http://example.com');
    await openXray(page, 'coredns');
  },
  'xray-ingress': (page) => canary(page, 'routing'),
  'xray-ingress-layers': (page) => canary(page, 'layers'),
  async 'xray-dashboard'(page) {
    await openWorld(page, 'standard+dashboard');
    await run(page, 'create deployment shop --image=nginx:1.27 --replicas=2', 20);
    await run(page, 'create token viewer -n headlamp');
    await click(page, 'sign-in', 'headlamp/viewer');
    await click(page, 'list', 'deployments.apps/default');
    await click(page, 'delete', 'deployments.apps/default/shop');
    await openXray(page, 'dashboard');
  },
};
