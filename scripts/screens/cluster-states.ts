/** The scene of the whole cluster in its hard cases: unhealthy Pods, faults, traffic, add-ons and many nodes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { Node } from '../../src/kube/types/node.ts';
import type { Fault } from '../../src/protocol/fault.ts';
import { performAndAdvance, showMessages, waitForWorld } from '../browser/moments.ts';

const SECOND_IN_US = 1_000_000;
const FILES = { 'shop.yaml': readFileSync(join(import.meta.dirname, 'shop.yaml'), 'utf8') };

const run = (page: Page, line: string, seconds: number): Promise<void> =>
  performAndAdvance(page, { kind: 'kubectl', session: 't1', line, files: FILES }, seconds * SECOND_IN_US);

const inject = (page: Page, fault: Fault, seconds = 1): Promise<void> =>
  performAndAdvance(page, { kind: 'fault', fault }, seconds * SECOND_IN_US);

async function open(page: Page, preset: string): Promise<void> {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate((world) => window.__orrery.changeWorld(world), preset);
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.set({ banners: [] }));
}

const deployment = (name: string, image: string, replicas: number): string =>
  `kubectl create deployment ${name} --image=${image} --replicas=${replicas}`;

async function openWithApps(page: Page, preset: string, replicas: number): Promise<void> {
  await open(page, preset);
  await run(page, deployment('frontend', 'nginx:1.27', replicas), 1);
  await run(page, deployment('worker', 'httpd:2.4', replicas), 1);
  await run(page, deployment('cache', 'redis:nope', 1), 25 + replicas / 10);
}

async function openBehindBalancer(page: Page, preset: string): Promise<void> {
  await openWithApps(page, preset, 3);
  await run(page, 'kubectl expose deployment frontend --port=80 --type=LoadBalancer', 8);
  const traffic = { url: 'http://203.0.113.1/', perSecond: 10, keptConnections: 0, headers: [] };
  await performAndAdvance(page, { kind: 'traffic', traffic }, SECOND_IN_US);
}

export const CLUSTER_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  async 'cluster-everyday'(page) {
    await openWithApps(page, 'ha+dns', 4);
    await run(page, 'kubectl set resources deployment worker --requests=cpu=500m', 1);
    await run(page, deployment('checkout-payment-gateway', 'postgres:17', 1), 1);
    await run(
      page,
      `kubectl run db --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
      60,
    );
  },
  async 'cluster-creating'(page) {
    await open(page, 'ha+dns');
    await run(page, deployment('shop', 'nginx:1.27', 3), 2.5);
  },
  async 'cluster-traffic'(page) {
    await open(page, 'ha+dns+ingress');
    await run(page, 'kubectl apply -f shop.yaml', 60);
    const node = await page.evaluate(
      () => window.__orrery.trace.objectAt('nodes/node-1', window.__orrery.playhead.us)?.object as Node,
    );
    const address = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
    const traffic = {
      url: `http://${address}:30080/`,
      perSecond: 6,
      keptConnections: 0,
      headers: [['Host', 'shop.example.com']] as const,
    };
    await performAndAdvance(page, { kind: 'traffic', traffic }, 5 * SECOND_IN_US);
  },
  async 'cluster-load-balancer'(page) {
    await openBehindBalancer(page, 'ha+dns+cloud');
    await inject(page, { kind: 'cut', a: 'kernel/node-2', b: 'clients' }, 5);
  },
  async 'cluster-dropped-packets'(page) {
    await openBehindBalancer(page, 'nodes-5+cloud');
    await inject(page, { kind: 'loss', a: 'clients', b: '*', share: 0.8 }, 8);
  },
  async 'cluster-dead-node'(page) {
    await openWithApps(page, 'ha+dns', 3);
    await inject(page, { kind: 'power-off', machine: 'node-1' });
    await inject(page, { kind: 'cut', a: 'kubelet/node-3', b: '*' }, 10);
  },
  async 'cluster-ha-faults'(page) {
    await openWithApps(page, 'ha+dns+standbys', 2);
    await inject(page, { kind: 'crash', part: 'kube-apiserver/cp-1' });
    await inject(page, { kind: 'stop', part: 'kube-scheduler/cp-1' });
    await inject(page, { kind: 'isolate', part: 'etcd-3' }, 25);
  },
  async 'cluster-messages'(page) {
    await openWithApps(page, 'ha+dns', 3);
    await run(page, 'kubectl run web --image=nginx:1.27', 1);
    await showMessages(page);
    await page.evaluate(() => {
      const session = window.__orrery;
      const hop = session.trace.hops.findLast(
        ({ to, verb, subject }) =>
          to.startsWith('kubelet') && verb === 'ADDED' && subject === 'pods/default/web',
      );

      if (hop) session.playhead.seek((hop.atUs + 2 * hop.dueAtUs) / 3);
    });
  },
  'cluster-kubeadm': (page) => openWithApps(page, 'kubeadm', 3),
  async 'cluster-add-ons'(page) {
    await openWithApps(page, 'standard+dns+ingress+prometheus+logs+dashboard', 2);
    await page.evaluate(() => window.__orrery.set({ showSystem: true }));
  },
  'cluster-10-nodes': (page) => openWithApps(page, 'nodes-10', 20),
  'cluster-100-nodes': (page) => openWithApps(page, 'nodes-100', 300),
};
