/** The Deployment controller: a ReplicaSet for each template, and the way from one to the next. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { Deployment, ReplicaSet } from '../../../../kube/types/workload.ts';
import { type KubeObject, objectKey } from '../../../../kube/json/value.ts';
import type { Controller, Observed } from '../../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import { type ObjectChange, observeOwned, ownerOf } from '../owned-objects.ts';
import { candidateOwners } from '../owner-watch.ts';
import { type DeploymentMemory, reconcile } from './reconcile.ts';

const KIND = 'Deployment';
const OWN = {
  kind: KIND,
  informer: 'deployments',
  selectorOf: (owner: KubeObject) => (owner as Deployment).spec.selector,
};

/** Only a Deployment that recreates waits for Pods to be gone. */
function observePod(
  memory: DeploymentMemory,
  change: ObjectChange,
  caches: InformerSet,
): Observed<DeploymentMemory> {
  if (change.type !== 'delete') return { memory, keys: [] };
  const owner = controllerOf(change.object);
  const rs =
    owner &&
    storeOf<ReplicaSet>(caches, 'replicasets').get(objectKey(change.object.metadata.namespace, owner.name));
  const above = rs && ownerOf(rs, KIND);
  const d = above && storeOf<Deployment>(caches, 'deployments').get(above.key);
  return { memory, keys: d?.spec.strategy?.type === 'Recreate' ? [above?.key as string] : [] };
}

function observe(memory: DeploymentMemory, change: Change, caches: InformerSet): Observed<DeploymentMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'deployments') return { memory, keys: [change.key] };
  if (change.informer === 'replicasets') {
    const { owned, keys } = observeOwned(memory.owned, change, OWN.kind, (orphan) =>
      candidateOwners(OWN, orphan, caches),
    );
    return { memory: { owned }, keys };
  }
  return change.informer === 'pods' ? observePod(memory, change, caches) : { memory, keys: [] };
}

export const deploymentController: Controller<DeploymentMemory> = {
  name: 'deployment',
  workers: 5,
  informers: ['deployments', 'replicasets', 'pods'],
  retriesMax: 15,
  initial: { owned: SortedMap.empty() },
  observe,
  reconcile,
};
