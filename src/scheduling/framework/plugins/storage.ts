/** Claims, volumes and classes as far as the volume plugins read them. */
import type { NodeSelector, Pod } from '../../../kube/types/pod.ts';
import type { KubeObject, LabelSelector, ResourceList } from '../../../kube/json/value.ts';
import { claimNamesOf } from '../../../kube/pods/volumes.ts';
import type { ClusterEvent, Listers } from '../framework.ts';

export interface Claim extends KubeObject {
  readonly spec: {
    readonly accessModes?: readonly string[];
    readonly resources?: { readonly requests?: ResourceList };
    readonly selector?: LabelSelector;
    readonly storageClassName?: string | null;
    readonly volumeAttributesClassName?: string;
    readonly volumeMode?: string;
    readonly volumeName?: string;
  };
  readonly status?: { readonly phase?: string };
}

export interface PersistentVolume extends KubeObject {
  readonly spec: {
    readonly accessModes?: readonly string[];
    readonly capacity?: ResourceList;
    readonly claimRef?: { readonly namespace?: string; readonly name?: string; readonly uid?: string };
    readonly csi?: { readonly driver?: string; readonly volumeHandle?: string };
    readonly nodeAffinity?: { readonly required?: NodeSelector };
    readonly storageClassName?: string;
    readonly volumeAttributesClassName?: string;
    readonly volumeMode?: string;
  };
  readonly status?: { readonly phase?: string };
}

export interface StorageClass extends KubeObject {
  readonly provisioner?: string;
  readonly volumeBindingMode?: string;
  readonly allowedTopologies?: readonly {
    readonly matchLabelExpressions?: readonly { readonly key: string; readonly values?: readonly string[] }[];
  }[];
}

export function findClaim({ claims }: Listers, pod: Pod, name: string): Claim | undefined {
  return claims.get(`${pod.metadata.namespace ?? ''}/${name}`) as Claim | undefined;
}

export function findClass({ storageClasses }: Listers, name: string): StorageClass | undefined {
  return storageClasses.get(name) as StorageClass | undefined;
}

/** A claim that the Pod uses came or changed. */
export function isOwnClaim(pod: Pod, event: ClusterEvent): boolean {
  if (event.on !== 'storage' || event.kind !== 'claim' || event.now === null) return false;
  const { metadata } = event.now;
  return (
    metadata.namespace === pod.metadata.namespace &&
    claimNamesOf(pod).some(({ name }) => name === metadata.name)
  );
}
