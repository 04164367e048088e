/** The ReplicaSet controller: as many Pods as asked for. */
import type { ReplicaSet } from '../../../../kube/types/workload.ts';
import type { Controller } from '../../../client-go/controller.ts';
import { lowerExpectations, expectPlan } from '../expectation-marks.ts';
import { observeOwners, type OwnerKind } from '../owner-watch.ts';
import { emptyMemory, type OwnerMemory } from '../owned-pods.ts';
import { reconcilerOf } from './reconcile.ts';

const OWN: OwnerKind = {
  kind: 'ReplicaSet',
  informer: 'replicasets',
  selectorOf: (owner) => (owner as ReplicaSet).spec.selector,
  minReadySecondsOf: (owner) => (owner as ReplicaSet).spec.minReadySeconds ?? 0,
};

export const replicaSetController: Controller<OwnerMemory> = {
  name: 'replicaset',
  workers: 5,
  informers: ['replicasets', 'pods'],
  initial: emptyMemory(OWN.kind),
  observe: (memory, change, caches) => observeOwners(OWN, memory, change, caches),
  reconcile: reconcilerOf({
    informer: OWN.informer,
    api: '/apis/apps/v1',
    plural: 'replicasets',
    subject: 'replicasets.apps',
    tellsTerminating: true,
    read: (object) => object as ReplicaSet,
  }),
  begun: expectPlan,
  settled: lowerExpectations,
};
