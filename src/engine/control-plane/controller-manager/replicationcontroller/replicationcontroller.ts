/** The ReplicationController controller: the ReplicaSet's code over an older kind, as upstream has it. */
import type { ReplicaSet, ReplicationController } from '../../../../kube/types/workload.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Controller } from '../../../client-go/controller.ts';
import { lowerExpectations, expectPlan } from '../expectation-marks.ts';
import { observeOwners, type OwnerKind } from '../owner-watch.ts';
import { emptyMemory, type OwnerMemory } from '../owned-pods.ts';
import { reconcilerOf } from '../replicaset/reconcile.ts';

const OWN: OwnerKind = {
  kind: 'ReplicationController',
  informer: 'replicationcontrollers',
  selectorOf: (owner) => ({ matchLabels: (owner as ReplicationController).spec.selector }),
  minReadySecondsOf: (owner) => (owner as ReplicationController).spec.minReadySeconds ?? 0,
};

/** Models replication/conversion.go. */
function asReplicaSet(object: KubeObject): ReplicaSet {
  const { spec, ...rest } = object as ReplicationController;
  return { ...rest, spec: { ...spec, selector: { matchLabels: spec.selector } } } as ReplicaSet;
}

export const replicationController: Controller<OwnerMemory> = {
  name: 'replicationcontroller',
  workers: 5,
  informers: [OWN.informer, 'pods'],
  initial: emptyMemory(OWN.kind),
  observe: (memory, change, caches) => observeOwners(OWN, memory, change, caches),
  reconcile: reconcilerOf({
    informer: OWN.informer,
    api: '/api/v1',
    plural: 'replicationcontrollers',
    subject: 'replicationcontrollers',
    tellsTerminating: false,
    read: asReplicaSet,
  }),
  begun: expectPlan,
  settled: lowerExpectations,
};
