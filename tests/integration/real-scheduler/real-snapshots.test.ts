/** Dumps that real kubectl takes from a real control plane. See docs/develop/testing.md. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { findKubectl } from '../../../scripts/check/kubectl.ts';
import { IS_FULL_RUN, testSize } from '../../../src/base/testing/test-size.ts';
import type { KubeObject } from '../../../src/kube/json/value.ts';
import { mergePatch } from '../../../src/kube/patch/merge-patch.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { fileWith } from '../../../src/scheduling/config/testing/invalid-files.ts';
import { node, object, ownedBy, pod } from '../../../src/scheduling/testing/objects.ts';
import { reportOf } from '../../../src/snapshot/report.ts';
import { SNAPSHOT_COMMAND } from '../../../src/snapshot/resources.ts';
import { open } from '../../../src/snapshot/testing/open.ts';
import { ControlPlane } from './control-plane.ts';
import { collectionOf, createOn } from './objects.ts';
import { randomCluster } from './random-cluster.ts';
import { type RealDecision, realDecisionOf } from './real-decision.ts';

const SEEDS = Array.from({ length: testSize('SCHEDULER_SEEDS', 20) }, (_, i) => i + 1);
const PODS = collectionOf('Pod').path;
const WAIT = { timeout: 60_000, interval: 100 };
const BOUND_COUNT = 6;
const ENV = [{ name: 'PASSWORD', value: 'hunter2' }];

const compared = { messages: 0, fromClusterInfo: 0, remedies: 0 };
let plane: ControlPlane;
let home: string;
let kubectl: string;

const remove = (path: string) => plane.call('DELETE', `${path}?gracePeriodSeconds=0`);
const podNamed = (name: string) => plane.call<Pod>('GET', `${PODS}/${name}`);

const shell = (line: string) =>
  promisify(execFile)('sh', ['-c', `kubectl() { command "$KUBECTL" "$@"; }; ${line}`], {
    cwd: home,
    env: { PATH: process.env['PATH'], HOME: home, KUBECTL: kubectl, KUBECONFIG: plane.kubeconfig },
  });

async function pendingBy(line: string) {
  await shell(line);
  return reportOf(await open([readFileSync(join(home, 'cluster.json'))])).pending;
}

async function createAll(objects: readonly KubeObject[]): Promise<readonly KubeObject[]> {
  onTestFinished(async () => {
    await Promise.all([...new Set(objects.map(({ kind }) => collectionOf(kind).path))].map(remove));
  });
  return Promise.all(objects.map(async (one) => (await createOn(plane, one)).object));
}

/** A new scheduler tries each Pod. If none fits, it runs until it has recorded its messages. */
async function schedule(names: readonly string[]): Promise<readonly RealDecision[]> {
  const scheduler = plane.runScheduler(
    fileWith(
      `leaderElection: {leaderElect: false}\nclientConnection: {kubeconfig: ${JSON.stringify(plane.kubeconfig)}}`,
    ),
  );
  try {
    const decisions: RealDecision[] = [];
    for (const name of names)
      decisions.push(await vi.waitUntil(() => realDecisionOf(scheduler.lines, name), WAIT));
    if (decisions.every(({ chosen }) => chosen === ''))
      for (const [i, name] of names.entries())
        await vi.waitUntil(
          async () => (await podNamed(name)).status?.conditions?.[0]?.message === decisions[i]?.message,
          WAIT,
        );
    return decisions;
  } finally {
    await scheduler.stop();
  }
}

/** Deletes the Pods that fit, so that every recorded message is about the final state. */
async function unschedulableAmong(
  names: readonly string[],
): Promise<ReadonlyMap<string, string | undefined>> {
  const decisions = await schedule(names);
  // A Pod with affinity may fit on its second attempt.
  const pods = await Promise.all(names.map(podNamed));
  const placed = names.filter((_, i) => decisions[i]?.chosen || pods[i]?.spec.nodeName);
  if (placed.length === 0) return new Map(names.map((name, i) => [name, decisions[i]?.message]));
  await Promise.all(placed.map((name) => remove(`${PODS}/${name}`)));
  return unschedulableAmong(names.filter((name) => !placed.includes(name)));
}

async function compareCluster(seed: number): Promise<void> {
  const cluster = randomCluster(seed);
  const pods = (cluster.pods as readonly Pod[]).map((one, i) => ({
    ...one,
    spec: {
      ...one.spec,
      containers: one.spec.containers.map((container) => ({ ...container, env: ENV })),
      nodeName: i < BOUND_COUNT ? `node-${(i % 3) + 1}` : undefined,
      schedulerName: undefined,
      priorityClassName: undefined,
    },
  }));
  await createAll([...cluster.objects, ...pods]);
  const real = await unschedulableAmong(pods.slice(BOUND_COUNT).map(({ metadata }) => metadata.name ?? ''));
  const pending = await pendingBy(SNAPSHOT_COMMAND);
  expect(new Map(pending.map(({ name, message }) => [name, message]))).toEqual(real);
  expect(pending.filter(({ comparison }) => comparison !== 'same')).toEqual([]);
  expect(await pendingBy(SNAPSHOT_COMMAND.replace('-o json', '-o yaml'))).toEqual(pending);
  compared.messages += pending.length;

  // It has no volumes. The nodes have no addresses, so the requests for logs end at kube-apiserver.
  const partial = await pendingBy(
    `kubectl cluster-info dump -A -o ${seed % 2 ? 'json' : 'yaml'} > cluster.json`,
  );
  expect(partial).toHaveLength(real.size);
  for (const { name, message } of partial.filter(
    ({ notes }) => !notes.some((note) => note.includes('not included')),
  )) {
    expect(message).toBe(real.get(name));
    compared.fromClusterInfo += 1;
  }

  const { name, remedies } = pending.find((one) => one.remedies?.some(({ command }) => command)) ?? {};
  const runnable = remedies?.filter(({ command }) => command);
  const remedy = runnable?.[seed % runnable.length];
  // A Pod that preempts gets no node without a kubelet.
  if (name === undefined || remedy === undefined || remedy.sideEffect.startsWith('Evicts')) return;
  await shell(remedy.command);
  expect((await schedule([name]))[0]?.chosen, remedy.command).toMatch(/^node-/);
  expect((await podNamed(name)).spec.containers[0]?.env).toEqual(ENV);
  compared.remedies += 1;
}

describe.runIf(IS_FULL_RUN)('snapshots of a real control plane', { timeout: 180_000 }, () => {
  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'snapshots-'));
    kubectl = findKubectl();
    plane = new ControlPlane();
    await plane.start();
  }, 420_000);

  afterAll(async () => {
    await plane?.stop();
    rmSync(home, { recursive: true, force: true });
  });

  test.each(SEEDS)("give the scheduler's messages in cluster %i", compareCluster);

  test('were compared in every way', () => {
    console.log('Compared with kube-scheduler:', compared);
    expect(Math.min(...Object.values(compared))).toBeGreaterThan(0);
  });

  test('a remedy recreates a Job with its environment', async () => {
    const containers = [{ name: 'main', image: 'busybox', env: ENV, resources: { requests: { cpu: '9' } } }];
    const template = { spec: { containers, restartPolicy: 'Never' } };
    const [job] = await createAll([object('batch/v1', 'Job', 'etl', { template }), node('node-1')]);
    await createAll([
      mergePatch(ownedBy(job as KubeObject, pod('etl-1', '9', template.spec)), { status: null }),
    ]);
    await shell((await pendingBy(SNAPSHOT_COMMAND))[0]?.remedies?.[0]?.command ?? 'false');
    expect(await plane.call('GET', `${collectionOf('Job').path}/etl`)).toMatchObject({
      spec: { template: { spec: { containers: [{ env: ENV, resources: { requests: { cpu: '4' } } }] } } },
    });
  });
});
