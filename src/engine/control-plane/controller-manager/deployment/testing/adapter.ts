/** Adapter of rollouts: their limits, sizes and status, the hash of a template, and which Pods go first. */
import { insertionSort } from '../../../../../base/collections/insertion-sort.ts';
import { differing } from '../../../../../kube/testing/vectors.ts';
import { podTemplateHash } from '../../../../../kube/pods/pod-template-hash.ts';
import { parseSeconds } from '../../../../../kube/notation/time.ts';
import type { Pod, PodTemplateSpec } from '../../../../../kube/types/pod.ts';
import type { Deployment, ReplicaSet } from '../../../../../kube/types/workload.ts';
import { compareForDeletion } from '../../replicaset/delete-ranking.ts';
import {
  activeReplicaSets,
  activeOrLatest,
  actualOf,
  availableOf,
  fenceposts,
  findNewReplicaSet,
  findOldReplicaSets,
  isSaturated,
  maxRevision,
  maxSurge,
  maxUnavailable,
  minAvailable,
  newReplicaSetSize,
  proportionOf,
  readyOf,
  sizeOf,
  sumOf,
} from '../../../../../kube/pods/rolling-update.ts';
import { isComplete, isProgressing } from '../status.ts';

interface Input {
  readonly op: string;
  readonly deployment: Deployment;
  readonly newStatus: NonNullable<Deployment['status']>;
  readonly replicaSets: readonly ReplicaSet[];
  readonly replicasToAdd: number;
  readonly template: PodTemplateSpec;
  readonly pods: readonly Pod[];
  readonly rank: readonly number[];
  readonly now: string;
}

function limits({ deployment: d }: Input): object {
  const rolling = d.spec.strategy?.type !== 'Recreate';
  return {
    ...(rolling ? { fenceposts: { error: null, ...fenceposts(d) } } : {}),
    maxSurge: maxSurge(d),
    maxUnavailable: maxUnavailable(d),
    minAvailable: minAvailable(d),
  };
}

function rollout({ deployment: d, replicaSets, replicasToAdd }: Input): object {
  const newRs = findNewReplicaSet(d, replicaSets);
  const old = findOldReplicaSets(d, replicaSets);
  const names = (sets: readonly ReplicaSet[]) => sets.map((rs) => rs.metadata.name);
  let added = 0;
  const proportions = replicaSets.map((rs) => {
    const share = proportionOf(rs, d, replicasToAdd, added);
    added += share;
    return share;
  });
  return {
    activeOrLatest: activeOrLatest(newRs, old)?.metadata.name,
    actual: sumOf(replicaSets, actualOf),
    available: sumOf(replicaSets, availableOf),
    maxRevision: maxRevision(replicaSets),
    newReplicaSet: newRs?.metadata.name,
    newReplicas: newReplicaSetSize(d, replicaSets, replicaSets[0] as ReplicaSet),
    old: names(old),
    oldWithPods: names(activeReplicaSets(old)),
    proportions,
    ready: sumOf(replicaSets, readyOf),
    saturated: isSaturated(d, replicaSets[0]),
    total: sumOf(replicaSets, sizeOf),
  };
}

function hashes({ template }: Input, out: object): object {
  const counted = Object.keys(out).flatMap((key) => {
    const count = /^hashWithCollisionCount(\d+)$/.exec(key)?.[1];
    return count === undefined ? [] : [[key, podTemplateHash(template, Number(count))]];
  });
  return { hash: podTemplateHash(template), ...Object.fromEntries(counted) };
}

function deletionOrder({ pods, rank, now }: Input): object {
  const nowSeconds = parseSeconds(now) ?? 0;
  const sorted = (ranks: readonly number[]) =>
    insertionSort(
      pods.map((pod, i) => ({ pod, rank: ranks[i] ?? 0 })),
      (a, b) => compareForDeletion(a, b, nowSeconds),
    ).map(({ pod }) => pod.metadata.name);
  return { withRanks: sorted(rank) };
}

/** The last revision of the old ones is what `kubectl rollout` asks for; `plain` is an order that no controller uses any more. */
const LEFT_OUT = ['lastRevision', 'error', 'plain'];

export function deployment(input: Input, out: object): unknown {
  switch (input.op) {
    case 'limits':
      return differing(limits(input), out);
    case 'rollout':
      return differing(rollout(input), out, LEFT_OUT);
    case 'status': {
      const { deployment: d, newStatus } = input;
      return differing({ complete: isComplete(d, newStatus), progressing: isProgressing(d, newStatus) }, out);
    }
    case 'ComputeHash':
      return differing(hashes(input, out), out);
    default:
      return differing(deletionOrder(input), out, LEFT_OUT);
  }
}
