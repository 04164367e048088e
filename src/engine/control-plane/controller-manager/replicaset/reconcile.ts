/** What one ReplicaSet needs: Pods made, Pods deleted, Pods adopted or let go, its status told. Models replica_set.go syncReplicaSet. */
import { prefixEnd } from '../../../../base/collections/sorted-map.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { ReplicaSet, ReplicaSetStatus } from '../../../../kube/types/workload.ts';
import { jsonEqual, type KubeObject, keyOf } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Batch,
  cacheOf,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { amountReason } from '../../../client-go/reasons.ts';
import { podsToDelete, type RankedPod } from './delete-ranking.ts';
import { claimActions, createPod, deletePod, podFromTemplate, slowStart } from '../pod-control.ts';
import { expectationsMet, type OwnedPods, ownedPods, type OwnerMemory } from '../owned-pods.ts';
import { statusOf } from './status.ts';

/** Most creates or deletes of one reconcile. */
export const BURST_REPLICAS = 500;

/** A kind that is kept up as ReplicaSets are. */
export interface ReplicaSetLikeKind {
  readonly informer: string;
  /** `/apis/apps/v1/namespaces/default/replicasets` without the namespace. */
  readonly api: string;
  readonly plural: string;
  readonly subject: string;
  /** Whether its status tells of Pods that are being deleted. */
  readonly tellsTerminating: boolean;
  /** The object as a ReplicaSet, with its own apiVersion and kind. */
  read(object: KubeObject): ReplicaSet;
}

/** The reconcile of one such kind. */
export function reconcilerOf(flavour: ReplicaSetLikeKind): (key: string, view: View<OwnerMemory>) => Plan {
  return (key, view) => {
    const object = cacheOf(view, flavour.informer).get(key);
    return object === undefined ? NOTHING_TO_DO : syncReplicaSet(flavour, key, object, view);
  };
}

function syncReplicaSet(
  flavour: ReplicaSetLikeKind,
  key: string,
  object: KubeObject,
  view: View<OwnerMemory>,
): Plan {
  const rs = flavour.read(object);
  const owned = ownedPods(view.memory, rs.metadata.uid ?? '');
  const wanted = rs.spec.replicas ?? 1;
  const deleting = Boolean(rs.metadata.deletionTimestamp);
  const claims = deleting
    ? []
    : claimActions(rs, rs.spec.selector, owned, view.memory.orphans, { canAdopt: isPodActive });
  const seen = [`${owned.active}/${wanted} Pods, ${owned.ready} ready`];
  const met = expectationsMet(view.memory, key, view.nowUs);
  // Claims change who counts; what is missing or too much is seen when the claims have come back through the informer.
  const counts = met && !deleting && claims.length === 0;
  const manage = counts ? manageReplicas(rs, owned, wanted - owned.active, view) : [];
  if (!met) seen.push('waits until the cache shows what it asked for');
  const failure = wanted > owned.active ? 'FailedCreate' : 'FailedDelete';
  const tell = (why: Failure) => statusAction(flavour, object, rs, statusOf(rs, owned, why, view));
  const batches: Batch[] = [...manage, ...statusBatches(manage.length > 0 ? failure : '', tell)];
  if (claims.length > 0) batches.unshift({ actions: claims });
  const reason = manage.length > 0 ? amountReason('pods', object, wanted, owned.active) : undefined;
  return { batches, saw: seen, reason, ...requeue(rs, owned) };
}

/** Pods that are ready but not yet for `minReadySeconds` become available without any event. */
function requeue(rs: ReplicaSet, owned: OwnedPods): { readonly requeueAfterInUs?: number } {
  const minReadySeconds = rs.spec.minReadySeconds ?? 0;
  const waiting =
    minReadySeconds > 0 &&
    owned.ready === (rs.spec.replicas ?? 1) &&
    (rs.status?.availableReplicas ?? 0) !== owned.ready;
  return waiting ? { requeueAfterInUs: minReadySeconds * 1_000_000 } : {};
}

function manageReplicas(
  rs: ReplicaSet,
  owned: OwnedPods,
  missing: number,
  view: View<OwnerMemory>,
): readonly Batch[] {
  if (missing > 0) {
    const create = createPod(rs, podFromTemplate(rs, rs.spec.template));
    return slowStart(new Array<Action>(Math.min(missing, BURST_REPLICAS)).fill(create));
  }
  if (missing === 0) return [];
  const count = Math.min(-missing, BURST_REPLICAS);
  const nowSeconds = view.epochSeconds + Math.floor(view.nowUs / 1_000_000);
  const victims = podsToDelete(ranked(rs, owned, view), count, nowSeconds);
  return [{ actions: victims.map((pod) => deletePod(rs, pod)) }];
}

/**
 * Ranks each Pod by how many Pods of the same Deployment run on its node. A ReplicaSet without a controller has no
 * related Pods upstream (getIndirectlyRelatedPods), so all its Pods have the same rank.
 */
function ranked(rs: ReplicaSet, owned: OwnedPods, view: View<OwnerMemory>): readonly RankedPod[] {
  const owner = controllerOf(rs);
  const onNode = new Map<string, number>();
  const countAll = (pods: Iterable<Pod>) => {
    for (const pod of pods) {
      const node = pod.spec.nodeName;
      if (node && isPodActive(pod)) onNode.set(node, (onNode.get(node) ?? 0) + 1);
    }
  };
  if (owner !== undefined) {
    countAll(owned.pods.values());
    const prefix = `${rs.metadata.namespace}/`;
    for (const [, other] of cacheOf<ReplicaSet>(view, 'replicasets').range(prefix, prefixEnd(prefix))) {
      if (other.metadata.uid !== rs.metadata.uid && controllerOf(other)?.uid === owner.uid)
        countAll(ownedPods(view.memory, other.metadata.uid ?? '').pods.values());
    }
  }
  const pods: RankedPod[] = [];
  for (const pod of owned.pods.values())
    if (isPodActive(pod)) pods.push({ pod, rank: onNode.get(pod.spec.nodeName ?? '') ?? 0 });
  return pods;
}

type Failure = '' | 'FailedCreate' | 'FailedDelete';

/** The write of a status, or none when it is stored already. */
function statusAction(
  { api, plural, subject, tellsTerminating }: ReplicaSetLikeKind,
  object: KubeObject,
  rs: ReplicaSet,
  status: ReplicaSetStatus,
): readonly Action[] {
  const told = tellsTerminating ? status : { ...status, terminatingReplicas: undefined };
  if (jsonEqual(rs.status, told)) return [];
  const path = `${api}/namespaces/${rs.metadata.namespace}/${plural}/${rs.metadata.name}/status`;
  return [{ method: 'PUT', path, body: { ...object, status: told }, subject: `${subject}/${keyOf(rs)}` }];
}

function statusBatches(failure: Failure, tell: (why: Failure) => readonly Action[]): readonly Batch[] {
  const batches: Batch[] = [{ actions: tell('') }];
  if (failure !== '') batches.push({ actions: tell(failure), when: 'failed' });
  return batches.filter(({ actions }) => actions.length > 0);
}
