/** Set REMEDY_SEEDS and REMEDY_FROM to try more clusters, and REMEDY_PRINT to read the remedies. */
import { expect, test } from 'vitest';
import { diagnoseSubject } from '../../diagnosis/diagnose.ts';
import { formatChains } from '../../diagnosis/report.ts';
import { isSuperseded } from '../../diagnosis/revisions.ts';
import { currentCluster } from '../../diagnosis/rules/scheduling/cluster.ts';
import { startCluster, type TestCluster } from '../../diagnosis/testing/breakage.ts';
import { keyOf } from '../../kube/json/value.ts';
import { isPodActive } from '../../kube/pods/pod-status.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { StatefulSet } from '../../kube/types/workload.ts';
import type { Action } from '../../protocol/action.ts';
import { explainPod } from '../explain.ts';
import type { Remedy } from '../explanation.ts';
import { ownerOf, workloadOf } from '../owners.ts';
import { randomCase } from '../testing/random-case.ts';
import { findRemedies } from './search.ts';

const FIRST_SEED = Number(process.env['REMEDY_FROM'] ?? 1);
const SEEDS = Array.from({ length: Number(process.env['REMEDY_SEEDS'] ?? 20) }, (_, i) => FIRST_SEED + i);

const isSameApp = (a: Pod, b: Pod) => a.metadata.labels?.['app'] === b.metadata.labels?.['app'];

function isCured(cluster: TestCluster, pod: Pod, kind: string, destinations: readonly string[]): boolean {
  const pods = cluster
    .snapshot()
    .objects.list<Pod>('pods')
    .map(({ object }) => object)
    .filter((one) => isPodActive(one) && isSameApp(one, pod));
  if (kind === 'DaemonSet' || kind === 'Pod')
    return pods.some(({ spec }) => destinations.includes(spec.nodeName ?? ''));
  const set = ownerOf(cluster.snapshot().objects, pod) as StatefulSet;
  const wanted = kind === 'StatefulSet' ? (set.spec.replicas ?? 1) : 1;
  return pods.length >= wanted && pods.every(({ spec }) => spec.nodeName);
}

function checkRemedy(cluster: TestCluster, pod: Pod, kind: string, remedy: Remedy, action: Action): void {
  // Where Pending Pods compete, the order of the queue decides which of them gets which node.
  const isContested = kind === 'Pod' && currentCluster(cluster.snapshot()).pending.length > 1;
  const destinations = isContested ? remedy.after.nodes.map(({ name }) => name) : remedy.after.best;
  cluster.act(action);
  cluster.wait(20);
  for (let round = 0; round < 8 && !isCured(cluster, pod, kind, destinations); round += 1) cluster.wait(5);
  const { exit, stderr } = cluster.snapshot().trace?.commands.at(-1) ?? {};
  const report = `${kind} ${keyOf(pod)}: ${remedy.id}\n${stderr?.join('\n')}`;
  expect(exit?.code, report).toBe(0);
  expect(remedy.after.best, report).not.toEqual([]);
  expect(isCured(cluster, pod, kind, destinations), report).toBe(true);
}

const totals = { pods: 0, withRemedy: 0, remedies: 0 };

test.each(SEEDS)('every Pending Pod has a cause, and every remedy works (seed %i)', (seed) => {
  const { preset, steps } = randomCase(seed);
  const cluster = startCluster(preset, 1, 12);
  for (const step of steps) {
    if (typeof step === 'string') cluster.type(step);
    else cluster.apply(step);
    cluster.wait(8);
    expect(cluster.snapshot().trace?.commands.at(-1)?.exit?.code).toBe(0);
  }
  cluster.wait(40);
  const snapshot = cluster.snapshot();
  const view = currentCluster(snapshot);
  const pending = view.pending.filter((pod) => !isSuperseded(ownerOf(view.objects, pod) ?? pod, snapshot));
  for (const pod of pending) {
    const chains = diagnoseSubject(snapshot, `pods/${keyOf(pod)}`);
    expect(chains.filter(({ rootCause }) => !rootCause.isUnknown).length, keyOf(pod)).toBeGreaterThan(0);
    if (pending.find((other) => isSameApp(other, pod)) !== pod) continue;
    const report = formatChains(chains);
    if (process.env['REMEDY_PRINT']) process.stdout.write(`# seed ${seed}\n${report}\n`);
    expect(report).not.toMatch(/(diagnosis|scheduling)\.[a-z]+\.|\{[a-zA-Z]+\}|undefined/);
    const { held, best } = explainPod(view, pod);
    if (held === null) expect(best, report).toEqual([]);
    const remedies = findRemedies(view, pod);
    for (const remedy of remedies) {
      const action = seed % 2 === 0 ? remedy.action : remedy.shortAction;
      checkRemedy(cluster.fork(), pod, workloadOf(view.objects, pod).kind, remedy, action);
    }
    totals.pods += 1;
    totals.withRemedy += Math.min(1, remedies.length);
    totals.remedies += remedies.length;
  }
});

test('most of those Pods have a remedy', () => {
  if (process.env['REMEDY_PRINT']) process.stdout.write(`${JSON.stringify(totals)}\n`);
  expect(totals.withRemedy / totals.pods).toBeGreaterThan(0.8);
});
