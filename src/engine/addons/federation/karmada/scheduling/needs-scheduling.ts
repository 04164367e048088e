/**
 * Whether a binding has to be scheduled or rescheduled. Models doScheduleBinding of
 * pkg/scheduler/scheduler.go and helper.go.
 */
import { jsonEqual } from '../../../../../kube/json/value.ts';
import { APPLIED_PLACEMENT } from '../names.ts';
import { appliedPlacement } from '../placement-text.ts';
import type { Binding, Cluster, ClusterAffinityTerm, Placement } from '../types.ts';
import { isRescheduleRequested, isWorkload } from './assign.ts';
import { isDivided } from './select.ts';

const termOf = (placement: Placement, name: string): ClusterAffinityTerm | undefined =>
  placement.clusterAffinities?.find(({ affinityName }) => affinityName === name);

/** Of several affinities only the one that it went by matters. */
function hasNewPlacement(placement: Placement, applied: Placement | null, affinityName: string): boolean {
  if (applied === null) return true;
  if (jsonEqual(placement, applied)) return false;
  const rest = (whole: Placement) => ({ ...whole, clusterAffinities: undefined });
  if (!jsonEqual(rest(placement), rest(applied))) return true;
  const [now, before] = [termOf(placement, affinityName), termOf(applied, affinityName)];
  return now === undefined || before === undefined || !jsonEqual(now, before);
}

function hasNewReplicas({ spec }: Binding, placement: Placement): boolean {
  const { replicas = 0, clusters = [] } = spec;
  if (placement.replicaScheduling === undefined) return false;
  if (!isDivided(placement)) return clusters.some(({ replicas: own = 0 }) => own !== replicas);
  return clusters.reduce((sum, { replicas: own = 0 }) => sum + own, 0) !== replicas;
}

export function needsScheduling(binding: Binding, clusterOf: (name: string) => Cluster | undefined): boolean {
  const { spec, status = {}, metadata } = binding;
  const placement = spec.placement ?? {};
  const applied = appliedPlacement(metadata.annotations?.[APPLIED_PLACEMENT]);
  return (
    hasNewPlacement(placement, applied, status.schedulerObservingAffinityName ?? '') ||
    hasNewReplicas(binding, placement) ||
    isRescheduleRequested(spec, status) ||
    // What every cluster gets whole is looked at again whenever anything changes.
    !isWorkload(spec) ||
    !isDivided(placement) ||
    (spec.clusters ?? []).some(({ name }) => clusterOf(name)?.metadata.deletionTimestamp)
  );
}
