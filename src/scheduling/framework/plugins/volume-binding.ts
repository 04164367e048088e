import { matchesNodeSelector } from '../../../kube/pods/node-selector.ts';
import { compareQuantities } from '../../../kube/notation/quantity.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { keyOf } from '../../../kube/json/value.ts';
import {
  annotated,
  requestedStorageOf,
  BIND_COMPLETED,
  classNameOf,
  findMatchingVolume,
  SELECTED_NODE,
  bindVolumeToClaim,
  claimNamesOf,
} from '../../../kube/pods/volumes.ts';
import type { FilterPlugin, Listers, ScorePlugin } from '../framework.ts';
import {
  type Claim,
  findClaim,
  findClass,
  isOwnClaim,
  type PersistentVolume,
  type StorageClass,
} from './storage.ts';

const NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity";
const BIND_CONFLICT = "node(s) didn't find available persistent volumes to bind";
const NO_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';

const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** Why a claim keeps the Pod from every node, or null. Models podHasPVCs. */
function complaint(pod: Pod, claim: Claim | undefined, name: string, ephemeral: boolean): string | null {
  if (claim === undefined)
    return ephemeral
      ? `waiting for ephemeral volume controller to create the persistentvolumeclaim "${name}"`
      : `persistentvolumeclaim "${name}" not found`;
  if (claim.status?.phase === 'Lost')
    return `persistentvolumeclaim "${name}" bound to non-existent persistentvolume "${claim.spec.volumeName ?? ''}"`;
  if (claim.metadata.deletionTimestamp) return `persistentvolumeclaim "${name}" is being deleted`;
  const owned = claim.metadata.ownerReferences?.some(
    ({ uid, controller }) => controller && uid === pod.metadata.uid,
  );
  const { namespace = '' } = pod.metadata;
  return ephemeral && !owned
    ? `PVC ${namespace}/${name} was not created for pod ${namespace}/${pod.metadata.name ?? ''} (pod is not owner)`
    : null;
}

const isBound = ({ metadata, spec }: Claim): boolean =>
  Boolean(spec.volumeName) && metadata.annotations?.[BIND_COMPLETED] !== undefined;

const isDelayed = (claim: Claim, listers: Listers): boolean =>
  !claim.spec.volumeName &&
  findClass(listers, classNameOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';

const isReachable = ({ spec }: PersistentVolume, node: Node): boolean =>
  !spec.nodeAffinity?.required || matchesNodeSelector(spec.nodeAffinity.required, node);

/** Whether a volume can be made for a node. */
function canProvision(found: StorageClass | undefined, { metadata }: Node): boolean {
  if (!found?.provisioner || found.provisioner === NO_PROVISIONER) return false;
  const topologies = found.allowedTopologies ?? [];
  return (
    topologies.length === 0 ||
    topologies.some(({ matchLabelExpressions = [] }) =>
      matchLabelExpressions.every(({ key, values = [] }) => {
        const value = metadata.labels?.[key];
        return value !== undefined && values.includes(value);
      }),
    )
  );
}

/** What has to be written before a Pod can be bound: volumes taken for its claims, and claims that ask for a volume on its node. */
export interface VolumeWrites {
  readonly volumes: readonly PersistentVolume[];
  readonly claims: readonly Claim[];
}

/** Where each unbound claim finds a volume: one that is there, or one that can be made; null if one finds none. Models FindPodVolumes. */
function placeClaims(claims: readonly Claim[], node: Node, listers: Listers): VolumeWrites | null {
  const all = [...listers.volumes.values()] as unknown as readonly PersistentVolume[];
  const taken = new Set<PersistentVolume>();
  const writes = { volumes: [] as PersistentVolume[], claims: [] as Claim[] };
  const smallestFirst = [...claims].sort((a, b) =>
    compareQuantities(requestedStorageOf(a), requestedStorageOf(b)),
  );
  for (const claim of smallestFirst) {
    const selected = claim.metadata.annotations?.[SELECTED_NODE];
    if (selected !== undefined && selected !== node.metadata.name) return null;
    const free = all.filter((volume) => !taken.has(volume));
    const volume =
      selected === undefined
        ? findMatchingVolume(claim, free, { isReachable: (one) => isReachable(one, node) })
        : undefined;
    if (volume !== undefined) {
      taken.add(volume);
      writes.volumes.push(bindVolumeToClaim(volume, claim));
    } else if (canProvision(findClass(listers, classNameOf(claim)), node))
      writes.claims.push(annotated(claim, SELECTED_NODE, node.metadata.name ?? ''));
    else return null;
  }
  return writes;
}

/** What Reserve decides for a Pod on its node; null when nothing is to be bound. Models AssumePodVolumes. */
export function volumeWritesFor(pod: Pod, node: Node, listers: Listers): VolumeWrites | null {
  const delayed = claimNamesOf(pod).flatMap(({ name }) => {
    const claim = findClaim(listers, pod, name);
    return claim !== undefined && !isBound(claim) && isDelayed(claim, listers) ? [claim] : [];
  });
  return delayed.length === 0 ? null : placeClaims(delayed, node, listers);
}

/** A claim for which no volume could be made after all: whoever fails takes the annotation away, so that another node is tried. */
function givenUp({ claims }: VolumeWrites, { metadata: node }: Node, listers: Listers): string | undefined {
  return claims.find(({ metadata }) => {
    const now = listers.claims.get(keyOf({ metadata })) as Claim | undefined;
    return (
      now !== undefined && now.metadata.annotations?.[SELECTED_NODE] !== node.name && !isBehind(now, metadata)
    );
  })?.metadata.name;
}

/** What the claims of a Pod still wait for: `waiting`, `bound`, or what went wrong. Models checkBindings. */
export function checkVolumeBindings(pod: Pod, node: Node, writes: VolumeWrites, listers: Listers): string {
  const failed = givenUp(writes, node, listers);
  if (failed !== undefined) return `provisioning failed for PVC "${failed}"`;
  let outcome = 'bound';
  for (const { name } of claimNamesOf(pod)) {
    const claim = findClaim(listers, pod, name);
    if (claim === undefined)
      return `failed to check provisioning pvc: could not find v1.PersistentVolumeClaim "${name}"`;
    const volume = listers.volumes.get(claim.spec.volumeName ?? '') as PersistentVolume | undefined;
    if (volume !== undefined && !isReachable(volume, node))
      return `pv "${volume.metadata.name ?? ''}" node affinity doesn't match node "${node.metadata.name ?? ''}"`;
    if (!isBound(claim)) outcome = 'waiting';
  }
  return outcome;
}

/** The cache shows the claim as it was before it was written. */
const isBehind = (now: Claim, { resourceVersion }: Claim['metadata']): boolean =>
  now.metadata.resourceVersion === resourceVersion;

/** Models plugins/volumebinding volume_binding.go and binder.go, PreFilter and Filter. */
export const volumeBindingFilter: FilterPlugin = {
  name: 'VolumeBinding',
  prepare: ({ pod }, { listers }) => {
    const names = claimNamesOf(pod);
    if (names.length === 0) return null;
    const bound: Claim[] = [];
    const delayed: Claim[] = [];
    let immediate = false;
    for (const { name, ephemeral } of names) {
      const claim = findClaim(listers, pod, name);
      const why = complaint(pod, claim, name, ephemeral);
      if (why !== null || claim === undefined) return { refused: why ?? '' };
      if (isBound(claim)) bound.push(claim);
      else if (isDelayed(claim, listers)) delayed.push(claim);
      else immediate = true;
    }
    if (immediate) return { refused: 'pod has unbound immediate PersistentVolumeClaims' };
    const volumes = bound.map(
      ({ spec }) => listers.volumes.get(spec.volumeName ?? '') as PersistentVolume | undefined,
    );
    return {
      check: ({ node }) => {
        if (node === null) return null;
        const reasons: string[] = [];
        if (volumes.some((volume) => volume !== undefined && !isReachable(volume, node)))
          reasons.push(NODE_CONFLICT);
        if (delayed.length > 0 && placeClaims(delayed, node, listers) === null) reasons.push(BIND_CONFLICT);
        if (volumes.includes(undefined)) reasons.push(NO_VOLUME);
        return reasons.length === 0 ? null : { resolvable: false, reasons };
      },
    };
  },
  mayHelp: ({ pod }, event) => {
    if (event.on === 'node') return event.now !== null;
    if (event.on !== 'storage' || event.now === null) return false;
    return event.kind === 'claim' ? isOwnClaim(pod, event) : event.kind !== 'csiNode' || event.old === null;
  },
};

/** Scores only behind the gate StorageCapacityScoring, which is off. */
export const volumeBindingScore: ScorePlugin = { name: 'VolumeBinding', weight: 1, prepare: () => null };
