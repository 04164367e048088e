/** Names that stay: a StatefulSet's Pods, their claims, and who owns those. Models statefulset/stateful_set_utils.go. */
import { controllerReference } from '../../../../kube/api/owner-references.ts';
import type { Pod, PodTemplateSpec } from '../../../../kube/types/pod.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import type { KubeObject, OwnerReference } from '../../../../kube/json/value.ts';
import { podFromTemplate } from '../pod-control.ts';

export const REVISION_LABEL = 'controller-revision-hash';

export const startOf = ({ spec }: StatefulSet) => spec.ordinals?.start ?? 0;

/** The number at the end of a Pod's name, if the rest of it is the set's name; else -1. */
export function ordinalOf(set: StatefulSet, { metadata }: Pod): number {
  const [, parent, number] = /^(.*)-(\d{1,9})$/.exec(metadata.name ?? '') ?? [];
  return parent === set.metadata.name ? Number(number) : -1;
}

export function isInRange(set: StatefulSet, ordinal: number): boolean {
  return ordinal >= startOf(set) && ordinal < startOf(set) + (set.spec.replicas ?? 1);
}

/** The claims of one Pod, made of the set's templates. */
export function claimsOf(set: StatefulSet, ordinal: number): readonly KubeObject[] {
  return (set.spec.volumeClaimTemplates ?? []).map(({ metadata, spec }) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...(metadata.annotations ? { annotations: metadata.annotations } : {}),
      name: `${metadata.name}-${set.metadata.name}-${ordinal}`,
      namespace: set.metadata.namespace,
      labels: { ...metadata.labels, ...set.spec.selector.matchLabels },
    },
    spec,
  }));
}

/** The Pod with this number, of one revision's template. */
export function podOf(set: StatefulSet, template: PodTemplateSpec, revision: string, ordinal: number): Pod {
  const pod = podFromTemplate(set, template);
  const name = `${set.metadata.name}-${ordinal}`;
  const templates = set.spec.volumeClaimTemplates ?? [];
  const names = templates.map(({ metadata }) => metadata.name ?? '');
  const volumes = [
    ...names.map((volume) => ({
      name: volume,
      persistentVolumeClaim: { claimName: `${volume}-${name}` },
    })),
    ...(pod.spec.volumes ?? []).filter((volume) => !names.includes(volume.name)),
  ];
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      name,
      labels: {
        ...pod.metadata.labels,
        'apps.kubernetes.io/pod-index': String(ordinal),
        [REVISION_LABEL]: revision,
        'statefulset.kubernetes.io/pod-name': name,
      },
    },
    spec: {
      ...pod.spec,
      hostname: name,
      ...(set.spec.serviceName ? { subdomain: set.spec.serviceName } : {}),
      ...(volumes.length > 0 ? { volumes } : {}),
    },
  };
}

/**
 * The owners that a claim should have, so that it goes with the set or with a Pod that is scaled away, as the retention policy says. Undefined when they
 * are right, or somebody else's. Models isClaimOwnerUpToDate and updateClaimOwnerRefForSetAndPod.
 */
export function ownersOf(
  set: StatefulSet,
  pod: Pod,
  claim: KubeObject,
): readonly OwnerReference[] | undefined {
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  const isScaledAway = !isInRange(set, ordinalOf(set, pod));
  const before = claim.metadata.ownerReferences ?? [];
  const isOurs = ({ kind, name }: OwnerReference) =>
    (kind === 'StatefulSet' && name === set.metadata.name) || (kind === 'Pod' && name === pod.metadata.name);
  const others = before.filter((reference) => !isOurs(reference));
  const uids = [set.metadata.uid, pod.metadata.uid];
  // What names an owner of the same name that is gone is left to the garbage collector.
  if (before.some((reference) => isOurs(reference) && !uids.includes(reference.uid))) return undefined;
  if (others.some(({ controller }) => controller)) return undefined;
  const owners = [...others];
  if (whenDeleted === 'Delete' && !(whenScaled === 'Delete' && isScaledAway))
    owners.push(controllerReference(set));
  if (whenScaled === 'Delete' && isScaledAway) owners.push(controllerReference(pod));
  const uidsOf = (references: readonly OwnerReference[]) => references.map(({ uid }) => uid).join();
  return uidsOf(owners) === uidsOf(before) ? undefined : owners;
}
