/** The DaemonSet controller: one Pod on every node that fits. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { DaemonSet } from '../../../../kube/types/workload.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import type { Controller, Observed } from '../../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import { type ObjectChange, observeOwned } from '../owned-objects.ts';
import { emptyMemory } from '../owned-pods.ts';
import { lowerExpectations, expectPlan } from '../expectation-marks.ts';
import { candidateOwners, observeOwners, type OwnerKind } from '../owner-watch.ts';
import { type DaemonSetMemory, reconcile, type MemoryUpdate } from './reconcile.ts';

const OWN: OwnerKind = {
  kind: 'DaemonSet',
  informer: 'daemonsets',
  selectorOf: (owner) => (owner as DaemonSet).spec.selector,
  minReadySecondsOf: (owner) => (owner as DaemonSet).spec.minReadySeconds ?? 0,
};

/** Heartbeats change nodes all the time; only labels and taints decide who belongs on them. */
function concerns(change: ObjectChange): boolean {
  if (change.type !== 'update') return true;
  const [old, now] = [change.old as Node, change.object as Node];
  return (
    !jsonEqual(old.metadata.labels, now.metadata.labels) ||
    !jsonEqual(old.spec.taints ?? [], now.spec.taints ?? [])
  );
}

function observe(memory: DaemonSetMemory, change: Change, caches: InformerSet): Observed<DaemonSetMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'nodes')
    return { memory, keys: concerns(change) ? [...storeOf(caches, 'daemonsets').keys()] : [] };
  if (change.informer === 'controllerrevisions') {
    const { owned, keys } = observeOwned(memory.revisions, change, OWN.kind, (orphan) =>
      candidateOwners(OWN, orphan, caches),
    );
    return owned === memory.revisions ? { memory, keys } : { memory: { ...memory, revisions: owned }, keys };
  }
  const seen = observeOwners(OWN, memory.pods, change, caches);
  const next = seen.memory === memory.pods ? memory : { ...memory, pods: seen.memory };
  return { memory: next, keys: seen.keys, later: seen.later };
}

export const daemonSetController: Controller<DaemonSetMemory> = {
  name: 'daemonset',
  workers: 2,
  informers: ['daemonsets', 'pods', 'nodes', 'controllerrevisions'],
  waitsForOwnWrites: true,
  initial: { pods: emptyMemory(OWN.kind), revisions: SortedMap.empty(), failures: SortedMap.empty() },
  observe,
  reconcile,
  begun: (memory, key, plan, nowUs) => {
    let { failures } = memory;
    for (const [id, failure] of (plan.remember ?? []) as MemoryUpdate) failures = failures.with(id, failure);
    const pods = expectPlan(memory.pods, key, plan, nowUs);
    return pods === memory.pods && failures === memory.failures ? memory : { ...memory, pods, failures };
  },
  settled: (memory, key, action, ok) => {
    const pods = lowerExpectations(memory.pods, key, action, ok);
    return pods === memory.pods ? memory : { ...memory, pods };
  },
};
