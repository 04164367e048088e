/** How many replicas each chosen cluster gets. Models pkg/scheduler/core assignment.go, common.go and division_algorithm.go. */
import { clusterMatches } from '../selectors.ts';
import type { BindingSpec, BindingStatus, ReplicaScheduling, TargetCluster } from '../types.ts';
import { apportion, type Share } from './apportion.ts';
import type { Candidate, Refusal } from './candidate.ts';

const sumOf = (targets: readonly TargetCluster[]): number =>
  targets.reduce((total, { replicas = 0 }) => total + replicas, 0);

const shareOf = ({ name, replicas = 0 }: TargetCluster): Share => ({ name, weight: replicas });
const byReplicas = (a: TargetCluster, b: TargetCluster): number => (b.replicas ?? 0) - (a.replicas ?? 0);

/** Weights that somebody wrote down; without any, all clusters weigh the same. A cluster for which there is none gets nothing. */
function fixedShares(
  candidates: readonly Candidate[],
  { weightPreference }: ReplicaScheduling,
): readonly Share[] {
  const rules = weightPreference?.staticWeightList ?? [];
  const shares = candidates
    .map(({ name, cluster }) => ({
      name,
      weight: rules.reduce(
        (most, { targetCluster, weight }) =>
          weight > most && clusterMatches(cluster, targetCluster) ? weight : most,
        0,
      ),
    }))
    .filter(({ weight }) => weight > 0);
  return shares.length > 0 ? shares : candidates.map(({ name }) => ({ name, weight: 1 }));
}

/** What is there and what is new, in one list. */
function merged(old: readonly TargetCluster[], more: readonly TargetCluster[]): readonly TargetCluster[] {
  const before = new Map(old.map(({ name, replicas = 0 }) => [name, replicas]));
  const grown = more.map(({ name, replicas = 0 }) => ({
    name,
    replicas: replicas + (before.get(name) ?? 0),
  }));
  const names = new Set(more.map(({ name }) => name));
  return [...grown, ...old.filter(({ name }) => !names.has(name))];
}

/** As few clusters as have room for all: those that run some already first. */
function fewest(
  room: readonly TargetCluster[],
  replicas: number,
  scheduled: readonly TargetCluster[],
): readonly TargetCluster[] {
  const known = new Set(scheduled.filter(({ replicas: own = 0 }) => own > 0).map(({ name }) => name));
  const sorted = [
    ...room.filter(({ name }) => known.has(name)),
    ...room.filter(({ name }) => !known.has(name)),
  ];
  let found = 0;
  const end = sorted.findIndex(({ replicas: own = 0 }) => {
    found += own;
    return found >= replicas;
  });
  return sorted.slice(0, end + 1);
}

interface Task {
  /** What the real one calls it when it fails. */
  readonly name: 'fresh scale' | 'scale down' | 'scale up';
  readonly replicas: number;
  /** What counts as weight: room, or what runs already when some have to go. */
  readonly room: readonly TargetCluster[];
  /** Replicas that stay where they are. */
  readonly kept: readonly TargetCluster[];
}

/** By room: what is there stays as far as it can, unless somebody asked for all to be divided anew. */
function taskOf(candidates: readonly Candidate[], spec: BindingSpec, isFresh: boolean): Task | null {
  const { replicas = 0, clusters = [] } = spec;
  const names = new Set(candidates.map(({ name }) => name));
  const scheduled = clusters.filter(({ name }) => names.has(name));
  const assigned = sumOf(scheduled);
  if (isFresh) {
    const room = candidates.map(({ name, available }) => ({ name, replicas: available }));
    return { name: 'fresh scale', replicas, room: room.sort(byReplicas), kept: [] };
  }
  if (assigned > replicas)
    return { name: 'scale down', replicas, room: [...scheduled].sort(byReplicas), kept: [] };
  if (assigned === replicas) return null;
  const room = candidates.map(({ name, room: own }) => ({ name, replicas: own }));
  return { name: 'scale up', replicas: replicas - assigned, room: room.sort(byReplicas), kept: scheduled };
}

function assignByRoom(
  candidates: readonly Candidate[],
  spec: BindingSpec,
  isAggregated: boolean,
  isFresh: boolean,
): readonly TargetCluster[] | Refusal {
  const task = taskOf(candidates, spec, isFresh);
  if (task === null) {
    const names = new Set(candidates.map(({ name }) => name));
    return (spec.clusters ?? []).filter(({ name }) => names.has(name));
  }
  const { name: step, replicas, room, kept } = task;
  if (sumOf(room) < replicas)
    return {
      reason: 'Unschedulable',
      message: `failed to assign replicas: failed to ${step === 'fresh scale' ? 'do ' : ''}${step}: Clusters available replicas ${sumOf(room)} are not enough to schedule.`,
    };
  const weighed = isAggregated ? fewest(room, replicas, kept) : room;
  return merged(kept, apportion(replicas, weighed.map(shareOf), spec.resource.uid ?? ''));
}

/** Whether somebody asked for a new division since the last one. */
export const isRescheduleRequested = (
  { rescheduleTriggeredAt }: BindingSpec,
  { lastScheduledTime }: BindingStatus,
): boolean =>
  rescheduleTriggeredAt !== undefined &&
  lastScheduledTime !== undefined &&
  rescheduleTriggeredAt > lastScheduledTime;

export const isWorkload = ({ replicas = 0, replicaRequirements }: BindingSpec): boolean =>
  replicas > 0 || replicaRequirements !== undefined;

/** The clusters with their replicas; what has none goes to all. */
export function assignReplicas(
  candidates: readonly Candidate[],
  spec: BindingSpec,
  status: BindingStatus,
): readonly TargetCluster[] | Refusal {
  if (!isWorkload(spec)) return candidates.map(({ name }) => ({ name }));
  const { replicas = 0, placement } = spec;
  const scheduling = placement?.replicaScheduling ?? { replicaSchedulingType: 'Duplicated' };
  const {
    replicaSchedulingType = 'Divided',
    replicaDivisionPreference = 'Weighted',
    weightPreference,
  } = scheduling;
  const isAggregated = replicaDivisionPreference === 'Aggregated';
  let assigned: readonly TargetCluster[] | Refusal;
  if (replicaSchedulingType === 'Duplicated') assigned = candidates.map(({ name }) => ({ name, replicas }));
  else if (isAggregated || weightPreference?.dynamicWeight)
    assigned = assignByRoom(candidates, spec, isAggregated, isRescheduleRequested(spec, status));
  else assigned = apportion(replicas, fixedShares(candidates, scheduling), spec.resource.uid ?? '');
  return 'reason' in assigned ? assigned : assigned.filter(({ replicas: own = 0 }) => own > 0);
}
