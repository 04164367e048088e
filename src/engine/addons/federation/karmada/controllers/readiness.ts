/** Whether a member counts as ready: one answer that differs from the others is not enough. Models pkg/controllers/status/cluster_condition_cache.go. */
import { readyCondition } from '../../../../../kube/api/ready-condition.ts';
import type { Condition } from '../../../../../kube/json/value.ts';
import type { ConditionSpec } from '../conditions.ts';
import type { Cluster } from '../types.ts';

/** --cluster-success-threshold and --cluster-failure-threshold. */
const THRESHOLD_IN_US = 30_000_000;

/** What was seen last, and since when. */
export interface ObservedReadiness {
  readonly status: string;
  readonly sinceUs: number;
}

const ready = (status: string, reason: string, message: string): ConditionSpec => ({
  type: 'Ready',
  status,
  reason,
  message,
});

/** What the answer to /readyz says. An error of the server counts as none at all. */
export function observedCondition(code: number): ConditionSpec {
  if (code === 200) return ready('True', 'ClusterReady', 'cluster is healthy and ready to accept workloads');
  return code > 200 && code < 300
    ? ready('False', 'ClusterNotReady', 'cluster is reachable but health endpoint responded without ok')
    : ready('False', 'ClusterNotReachable', 'cluster is not reachable');
}

export interface Readiness {
  readonly condition: Condition;
  readonly seen: ObservedReadiness;
}

/** The condition to be shown: the old one until the new has held for 30 s. */
export function readinessOf(
  cluster: Cluster,
  observed: ConditionSpec,
  last: ObservedReadiness | undefined,
  nowUs: number,
): Readiness {
  const current = readyCondition(cluster);
  if (last === undefined || current === undefined)
    return { condition: observed, seen: last ?? { status: observed.status, sinceUs: 0 } };
  const seen = last.status === observed.status ? last : { status: observed.status, sinceUs: nowUs };
  const isChange = (observed.status === 'True') !== (current.status === 'True');
  return { condition: isChange && nowUs < seen.sinceUs + THRESHOLD_IN_US ? current : observed, seen };
}
