/** The end of a command's story, and what it says about single objects. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { countOf, fact, phrasing, type Variables } from '../../../protocol/cited-text.ts';
import { deleted, type Evidence, stored } from '../../../protocol/evidence.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import { fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { endpointsOf, specOf } from '../../story/poses/fields.ts';
import { wholeNameOf } from '../../story/poses/names.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { releasesOf } from '../../story/writes/released.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Command } from '../command/command.ts';
import { titleOf } from '../parts/title.ts';

export interface Result {
  readonly cluster: Snapshot;
  readonly writes: Writes;
  readonly command: Command | undefined;
  /** Its picture has no owner beside a Pod, so a generated name stays whole. */
  readonly hasWholeNames?: boolean;
  readonly t: Translate;
}

const NAMED_MAX = 8;
export const WORKLOAD = /^(?:Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job)$/;
/** These are commonly known by their initials. */
const ABBREVIATED =
  /^(?:PersistentVolume(?:Claim)?|HorizontalPodAutoscaler|PodDisruptionBudget|CustomResourceDefinition)$/;

export const shortKindOf = (kind: string): string =>
  ABBREVIATED.test(kind) ? kind.replaceAll(/[a-z]/g, '') : kind.replace(/(?<=Webhook)Configuration$/, '');

/** The plural of a kind, or "objects" if adding an s would misspell it. */
export const pluralOf = (kind: string | undefined, t: Translate): string =>
  kind === undefined || /[sy]$/.test(kind) ? t('stage.kinds.mixed') : t('stage.kinds', { kind });

export const uidOf = ({ object }: KeyedObject): string => object.metadata.uid ?? '';
export const nodeOf = ({ object }: KeyedObject): string => (object as Pod).spec.nodeName ?? '';
/** A name may be used again, so only the UID tells. */
export const isSame = (one: KeyedObject, other: KeyedObject | undefined): boolean =>
  other !== undefined && uidOf(one) === uidOf(other);
export const isPod = ({ object }: KeyedObject): boolean => object.kind === 'Pod';
export const isSlice = ({ object }: KeyedObject): boolean => object.kind === 'EndpointSlice';
export const isDeletion = ({ effect }: Write): boolean => effect === 'mark' || effect === 'remove';

export const isBarePod = (one: KeyedObject, cluster: Snapshot): boolean =>
  isPod(one) && !cluster.ownersOf(one.object).some(({ object }) => WORKLOAD.test(object.kind));

/** The first entry about each object. */
export function distinct<One extends KeyedObject>(all: readonly One[]): readonly One[] {
  const seen = new Set<string>();
  return all.filter((one) => !seen.has(uidOf(one)) && seen.add(uidOf(one)));
}

/** It has too many objects to name them all. */
export const isCrowded = ({ writes }: Result): boolean =>
  distinct(writes.filter((write) => !isPod(write))).length > NAMED_MAX;

/** Undefined once the object is gone, even if another has taken its name. */
export function latestOf({ key, object }: KeyedObject, cluster: Snapshot): KubeObject | undefined {
  const latest = cluster.index.get<KubeObject>(key);
  return latest?.metadata.uid === object.metadata.uid ? latest : undefined;
}

/** As it is at the end, or else its last version. */
export function finalEvidenceOf(record: KeyedObject, { cluster, writes }: Result): Evidence {
  const latest = latestOf(record, cluster);
  if (latest) return stored(record.key, latest);
  return deleted(record.key, (writes.findLast((one) => uidOf(one) === uidOf(record)) ?? record).object);
}

/** The variables of "Pod web" or "3 Pods". */
export function variablesOf(records: readonly KeyedObject[], result: Result): Variables {
  const first = records[0] as KeyedObject;
  const { kind } = first.object;
  const evidence = finalEvidenceOf(first, result);
  const isAlike = records.every(({ object }) => object.kind === kind);
  const name = result.hasWholeNames && isPod(first) ? wholeNameOf(first.object) : titleOf(first.object);
  return {
    n: countOf(records.map((one) => finalEvidenceOf(one, result))),
    kind: fact(kind, evidence),
    kinds: phrasing(pluralOf(isAlike ? kind : undefined, result.t)),
    name: fact(name, evidence),
  };
}

export const containersOf = ({ status }: Pod) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

const restartsOf = (pod: Pod): number =>
  containersOf(pod).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);

/** Since the command. A container that gets a new image restarts on purpose. */
export function newRestartsOf({ key, object }: KeyedObject, { cluster, writes }: Result): number {
  const before = cluster.trace.objectAt(key, writes[0].request.atUs)?.object as Pod | undefined;
  if (before === undefined || before.metadata.uid !== object.metadata.uid) return restartsOf(object as Pod);
  const images = fieldChanges(before, object).filter(({ path }) => path.endsWith('.image'));
  return restartsOf(object as Pod) - restartsOf(before) - images.length;
}

export const hasSelector = (object: KubeObject): boolean =>
  object.kind === 'Service' &&
  specOf(object).selector !== undefined &&
  specOf(object).clusterIP !== undefined;

export const endpointCountOf = (service: KubeObject, cluster: Snapshot): number =>
  cluster.dependentsOf(service).flatMap(({ object }) => readyAddressesOf(object)).length;

export const losesEndpoints = ({ before, after }: Write): boolean =>
  readyAddressesOf(after).length < readyAddressesOf(before).length;

/** The Services that the story has left alone, but whose last ready endpoints it has taken away. */
export const emptiedServicesOf = ({ writes, cluster }: Result): readonly KeyedObject[] =>
  distinct(
    writes
      .filter((one) => isSlice(one) && losesEndpoints(one))
      .flatMap(({ object }) => cluster.ownerOf(object) ?? []),
  )
    .filter(
      ({ key, object }) => endpointCountOf(object, cluster) === 0 && writes.every((one) => one.key !== key),
    )
    .toSorted((a, b) => compareNames(a.key, b.key));

/** The records that have lost their owner, and still exist. */
export const orphansOf = ({ writes, cluster }: Result): readonly KeyedObject[] =>
  distinct(writes.filter((one) => one.before?.metadata.ownerReferences)).filter(
    (one) => latestOf(one, cluster) && !latestOf(one, cluster)?.metadata.ownerReferences?.length,
  );

/** The Pods that their controller has released, and that still run without an owner. */
export const releasedPodsOf = (result: Result): readonly KeyedObject[] =>
  orphansOf(result).flatMap((orphan) => {
    const object = latestOf(orphan, result.cluster) as Pod;
    const isReleased = releasesOf(result.writes).some((one) => isSame(one, orphan));
    return isReleased && object.status?.phase === 'Running' ? { key: orphan.key, object } : [];
  });

/** The claims of deleted Pods that still exist, and that no other Pod uses. */
export function remainingClaimsOf({ cluster: { index }, cluster, writes }: Result): readonly KeyedObject[] {
  const claimsOf = (pod: KeyedObject) =>
    relationsFromObject(index, pod).flatMap(({ to }) => (to.startsWith('persistentvolumeclaims/') ? to : []));
  const left = new Set(
    distinct(writes.filter((write) => isPod(write) && !latestOf(write, cluster))).flatMap(claimsOf),
  );
  const used = new Set(left.size > 0 ? index.list<KubeObject>('pods').flatMap(claimsOf) : []);
  return [...left].toSorted().flatMap((key) => {
    const object = index.get<KubeObject>(key);
    return object && !object.metadata.deletionTimestamp && !used.has(key) ? { key, object } : [];
  });
}

/** What the command has touched, with its workloads and their Pods. A new label says nothing about health. */
export function subjectsOf({
  cluster,
  writes,
}: {
  readonly cluster: Snapshot;
  readonly writes: readonly Write[];
}): readonly KeyedObject[] {
  const changed = writes.filter(
    ({ effect, before, after }) =>
      effect !== 'update' || fieldChanges(before, after).some(({ path }) => !path.startsWith('metadata.')),
  );
  const touched = distinct(changed).flatMap((write) => {
    const object = latestOf(write, cluster);
    const own = object ? [{ key: write.key, object }] : [];
    const top = [...own, ...cluster.ownersOf(object ?? write.object)].findLast((one) =>
      WORKLOAD.test(one.object.kind),
    );
    return top ? [top] : own;
  });
  return distinct(touched).flatMap((one) => {
    const isDone = objectStatus(one.object)?.word === 'Complete';
    // The Pods of a paused Deployment are as they were.
    const isPaused = objectStatus(one.object)?.word === 'Paused' && writes.every(({ isOwn }) => isOwn);
    const pods = WORKLOAD.test(one.object.kind) && !isDone && !isPaused ? cluster.podsOf(one.object) : [];
    return [
      ...pods.map((object) => ({ key: `pods/${object.metadata.namespace}/${object.metadata.name}`, object })),
      one,
    ];
  });
}

/** The Pods that an EndpointSlice lists, or listed until it was deleted. */
export const podsBehind = (slice: KubeObject, { index }: Snapshot): readonly KeyedObject[] =>
  endpointsOf(slice).flatMap(({ targetRef }) => {
    const key = `pods/${slice.metadata.namespace}/${targetRef?.name}`;
    const object = index.get<KubeObject>(key);
    return object ? { key, object } : [];
  });

/** The Pods that the verdict counts, although the story has not written them. */
export function keptPodsOf(result: Result): readonly KeyedObject[] {
  const { writes, cluster } = result;
  const written = new Set(writes.map(uidOf));
  const slices = writes.some(isPod) ? [] : distinct(writes.filter(isSlice).toReversed());
  return distinct([
    ...subjectsOf(result).filter(isPod),
    ...orphansOf(result).flatMap(({ object }) => cluster.dependentsOf(object).filter(isPod)),
    ...slices.flatMap(({ object }) => podsBehind(object, cluster)),
  ]).filter((pod) => !written.has(uidOf(pod)) && isPodActive(pod.object as Pod));
}

/** The names of the Nodes that the story has deleted. */
export const unregisteredOf = ({ writes, cluster }: Result): readonly string[] =>
  writes.flatMap(({ key, object, after }) =>
    object.kind === 'Node' && !after && !cluster.get(key) ? (object.metadata.name ?? []) : [],
  );

/** The UID of the ServiceAccount whose token a Secret holds. */
export const accountOf = (secret: KubeObject | undefined): string | undefined =>
  secret?.metadata.annotations?.['kubernetes.io/service-account.uid'];

/** Relative to the cluster's domain. */
export const dnsNameOf = ({ metadata }: KubeObject): string => `${metadata.name}.${metadata.namespace}.svc`;
