/** Which Pods a metric can be trusted of. Models groupPods of replica_calculator.go. */
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Settings } from './types.ts';

/** One Pod's share of a metric. */
export interface PodMetric {
  /** In thousandths. */
  readonly value: bigint;
  /** Unix microseconds. */
  readonly atUs: number;
  /** What time it was measured over. */
  readonly windowInUs: number;
}

/** By the Pod's name. */
export type PodMetrics = ReadonlyMap<string, PodMetric>;

export interface PodGroups {
  readonly readyCount: number;
  /** Names of Pods that have not begun to work: whatever they use now says nothing. */
  readonly unready: readonly string[];
  /** Names of Pods that run without a metric. */
  readonly missing: readonly string[];
  /** Names of Pods that are on their way out. */
  readonly ignored: readonly string[];
}

/** A Pod that starts uses CPU for its start: that is no load. */
function isStarting(pod: Pod, metric: PodMetric, settings: Settings, unixUs: number): boolean {
  const { status } = pod;
  const ready = readyCondition(pod);
  const startedUs = status?.startTime ? parseTimeUs(status.startTime) : undefined;
  if (ready === undefined || startedUs === undefined) return true;
  const sinceUs = parseTimeUs(ready.lastTransitionTime ?? '') ?? 0;
  const isUnready = ready.status === 'False';
  return startedUs + settings.cpuInitializationInUs > unixUs
    ? isUnready || metric.atUs < sinceUs + metric.windowInUs
    : isUnready && startedUs + settings.initialReadinessDelayInUs > sinceUs;
}

/** @param unixUs now, in Unix microseconds */
export function groupPods(
  pods: readonly Pod[],
  metrics: PodMetrics,
  isCpu: boolean,
  settings: Settings,
  unixUs: number,
): PodGroups {
  const unready: string[] = [];
  const missing: string[] = [];
  const ignored: string[] = [];
  for (const pod of pods) {
    const { name = '', deletionTimestamp } = pod.metadata;
    const metric = metrics.get(name);
    if (deletionTimestamp || pod.status?.phase === 'Failed') ignored.push(name);
    else if (pod.status?.phase === 'Pending') unready.push(name);
    else if (metric === undefined) missing.push(name);
    else if (isCpu && isStarting(pod, metric, settings, unixUs)) unready.push(name);
  }
  const readyCount = pods.length - unready.length - missing.length - ignored.length;
  return { readyCount, unready, missing, ignored };
}
