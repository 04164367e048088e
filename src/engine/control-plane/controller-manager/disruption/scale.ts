/** How many Pods the controllers of some Pods want in all. Models disruption.go getExpectedScale and its finders. */
import { lookupTable } from '../../../../base/lookup.ts';
import { kindOf } from '../../../../kube/kinds/kinds.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import {
  type KubeObject,
  objectKey,
  type OwnerReference,
  parseApiVersion,
} from '../../../../kube/json/value.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import { storeOf } from '../../../client-go/informer.ts';

const INFORMERS: Readonly<Record<string, string>> = lookupTable({
  ReplicationController: 'replicationcontrollers',
  ReplicaSet: 'replicasets',
  StatefulSet: 'statefulsets',
  Deployment: 'deployments',
});

function find(
  caches: InformerSet,
  namespace: string | undefined,
  owner: OwnerReference,
): KubeObject | undefined {
  const informer = INFORMERS[owner.kind];
  const object = informer && storeOf(caches, informer).get(objectKey(namespace, owner.name));
  return object && object.metadata.uid === owner.uid ? object : undefined;
}

/** The controller whose replicas count: a Deployment stands above its ReplicaSets. */
function scaledOwner(
  caches: InformerSet,
  namespace: string | undefined,
  owner: OwnerReference,
): KubeObject | undefined {
  const object = find(caches, namespace, owner);
  const above = object && controllerOf(object);
  return above?.kind === 'Deployment' ? find(caches, namespace, above) : object;
}

export interface Scale {
  /** The sum, or why it is not known. */
  readonly expected: number | string;
  readonly unmanaged: readonly string[];
}

export function expectedScale(pods: readonly Pod[], caches: InformerSet): Scale {
  const scales = new Map<string, number>();
  const unmanaged: string[] = [];
  for (const pod of pods) {
    const { name = '', namespace } = pod.metadata;
    const owner = controllerOf(pod);
    if (owner === undefined) {
      unmanaged.push(name);
      continue;
    }
    const object = scaledOwner(caches, namespace, owner);
    if (object !== undefined) {
      const { replicas = 1 } = (object['spec'] ?? {}) as { readonly replicas?: number };
      scales.set(object.metadata.uid ?? '', replicas);
      continue;
    }
    const { group } = parseApiVersion(owner.apiVersion);
    const resource = INFORMERS[owner.kind] === undefined ? kindOf(owner.apiVersion, owner.kind) : undefined;
    const why =
      resource === undefined
        ? `found no controllers for pod "${name}"`
        : `${resource.plural}${group && `.${group}`} does not implement the scale subresource`;
    return { expected: why, unmanaged };
  }
  return { expected: [...scales.values()].reduce((sum, scale) => sum + scale, 0), unmanaged };
}
