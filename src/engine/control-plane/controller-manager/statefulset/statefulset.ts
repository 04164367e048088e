/** The StatefulSet controller: Pods with names that stay, one after the other. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import { type KubeObject, objectKey } from '../../../../kube/json/value.ts';
import type { Controller, Observed } from '../../../client-go/controller.ts';
import type { Change, InformerSet } from '../../../client-go/informer.ts';
import { observeOwned } from '../owned-objects.ts';
import { emptyMemory } from '../owned-pods.ts';
import { lowerExpectations, expectPlan } from '../expectation-marks.ts';
import { candidateOwners, observeOwners, type OwnerKind } from '../owner-watch.ts';
import { reconcile, type StatefulSetMemory } from './reconcile.ts';

const OWN: OwnerKind = {
  kind: 'StatefulSet',
  informer: 'statefulsets',
  selectorOf: (owner) => (owner as StatefulSet).spec.selector,
  minReadySecondsOf: (owner) => (owner as StatefulSet).spec.minReadySeconds ?? 0,
};

/** Sets that may wait for a claim to be gone: it belonged to one of their Pods. */
function setsOf({ metadata }: KubeObject): readonly string[] {
  return (metadata.ownerReferences ?? [])
    .filter(({ kind }) => kind === 'Pod')
    .map(({ name }) => objectKey(metadata.namespace, name.replace(/-\d+$/, '')));
}

function observe(
  memory: StatefulSetMemory,
  change: Change,
  caches: InformerSet,
): Observed<StatefulSetMemory> {
  if (change.type !== 'synced' && change.informer === 'controllerrevisions') {
    const { owned, keys } = observeOwned(memory.revisions, change, OWN.kind, (orphan) =>
      candidateOwners(OWN, orphan, caches),
    );
    // Only an orphan or its adoption wakes the set. Other revisions are read at its next sync.
    const isOrphan = controllerOf(change.type === 'update' ? change.old : change.object) === undefined;
    return {
      memory: owned === memory.revisions ? memory : { ...memory, revisions: owned },
      keys: isOrphan ? keys : [],
    };
  }
  if (change.type === 'delete' && change.informer === 'persistentvolumeclaims')
    return { memory, keys: setsOf(change.object) };
  const seen = observeOwners(OWN, memory.pods, change, caches);
  const next = seen.memory === memory.pods ? memory : { ...memory, pods: seen.memory };
  return { memory: next, keys: seen.keys, later: seen.later };
}

export const statefulSetController: Controller<StatefulSetMemory> = {
  name: 'statefulset',
  workers: 5,
  informers: ['statefulsets', 'pods', 'controllerrevisions', 'persistentvolumeclaims'],
  waitsForOwnWrites: true,
  initial: { pods: emptyMemory(OWN.kind), revisions: SortedMap.empty() },
  observe,
  reconcile,
  begun: (memory, key, plan, nowUs) => {
    const pods = expectPlan(memory.pods, key, plan, nowUs);
    return pods === memory.pods ? memory : { ...memory, pods };
  },
  settled: (memory, key, action, ok) => {
    const pods = lowerExpectations(memory.pods, key, action, ok);
    return pods === memory.pods ? memory : { ...memory, pods };
  },
};
