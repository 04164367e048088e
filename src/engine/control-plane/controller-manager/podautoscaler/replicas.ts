/** How many replicas a metric asks for. Models replica_calculator.go and metrics/utilization.go. */
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { MAX_INT32, MAX_INT64, toInt32, toInt64 } from './go-numbers.ts';
import { groupPods, type PodGroups, type PodMetric, type PodMetrics } from './pod-groups.ts';
import { requestsOf } from './pod-requests.ts';
import { isWithin, type Tolerances } from './tolerance.ts';
import type { Failure, Settings } from './types.ts';

/** What is scaled, as the autoscaler finds it. */
export interface ScaledWorkload {
  /** The Pods that its selector selects. */
  readonly pods: readonly Pod[];
  /** `spec.replicas` and `status.replicas` of its scale. */
  readonly wanted: number;
  readonly present: number;
  readonly tolerances: Tolerances;
  readonly settings: Settings;
  /** Now, in Unix microseconds. */
  readonly unixUs: number;
}

export interface Proposal {
  readonly replicas: number;
  /** In thousandths: of all, or on average, as the metric has it. */
  readonly usage: bigint;
  /** Per cent of what was requested, for a utilization. */
  readonly utilization?: number;
}

interface Measure extends Omit<Proposal, 'replicas'> {
  /** Usage as a part of the target. */
  readonly ratio: number;
}

const NO_PODS: Failure = { error: 'no pods returned by selector while calculating replica count' };
const NOTHING_READ: Failure = {
  error: 'did not receive metrics for targeted pods (pods might be unready)',
  isUnmeasured: true,
};

/** How usage is measured for a target. */
interface Scheme {
  readonly isCpu: boolean;
  readonly measure: (metrics: PodMetrics) => Measure | Failure;
  /** What a Pod without a metric is taken to use where the others use less than the target. */
  readonly whenMissing: (pod: string) => bigint;
}

function trustedOnly(metrics: PodMetrics, { ignored, unready }: PodGroups): Map<string, PodMetric> {
  const left = new Map(metrics);
  for (const name of [...ignored, ...unready]) left.delete(name);
  return left;
}

/** The metrics with a guess for every Pod that has none to trust: what speaks against scaling. */
function withGuesses(
  trusted: PodMetrics,
  { missing, unready }: PodGroups,
  ratio: number,
  whenMissing: Scheme['whenMissing'],
): PodMetrics {
  const guessed = new Map(trusted);
  const guess = (name: string, value: bigint) => guessed.set(name, { value, atUs: 0, windowInUs: 0 });
  if (ratio !== 1) for (const name of missing) guess(name, ratio < 1 ? whenMissing(name) : 0n);
  if (ratio > 1) for (const name of unready) guess(name, 0n);
  return guessed;
}

/** Whether two ratios are on different sides of the target. */
const turns = (before: number, now: number) => (before < 1 && now > 1) || (before > 1 && now < 1);

/** Replicas by what each Pod uses. Guesses may keep a target from being scaled; they never turn the direction round. */
function replicasByPods(subject: ScaledWorkload, metrics: PodMetrics, scheme: Scheme): Proposal | Failure {
  const { pods, wanted, tolerances, settings, unixUs } = subject;
  if (pods.length === 0) return NO_PODS;
  const groups = groupPods(pods, metrics, scheme.isCpu, settings, unixUs);
  const trusted = trustedOnly(metrics, groups);
  if (trusted.size === 0) return NOTHING_READ;
  const first = scheme.measure(trusted);
  if ('error' in first) return first;
  const { ratio, ...read } = first;
  const stay = { replicas: wanted, ...read };
  if (groups.missing.length === 0 && (groups.unready.length === 0 || ratio <= 1))
    return isWithin(tolerances, ratio)
      ? stay
      : { replicas: toInt32(Math.ceil(ratio * groups.readyCount)), ...read };
  const guessed = withGuesses(trusted, groups, ratio, scheme.whenMissing);
  const second = scheme.measure(guessed);
  if ('error' in second) return second;
  if (isWithin(tolerances, second.ratio) || turns(ratio, second.ratio)) return stay;
  const replicas = toInt32(Math.ceil(second.ratio * guessed.size));
  return turns(second.ratio, replicas / wanted) ? stay : { replicas, ...read };
}

function averageOf(metrics: PodMetrics, target: bigint): Measure {
  let total = 0n;
  for (const { value } of metrics.values()) total += value;
  const usage = total / BigInt(metrics.size);
  return { ratio: Number(usage) / Number(target), usage };
}

/** For a target that is an amount for each Pod on average. */
export function replicasByAverage(
  subject: ScaledWorkload,
  metrics: PodMetrics,
  isCpu: boolean,
  target: bigint,
): Proposal | Failure {
  return replicasByPods(subject, metrics, {
    isCpu,
    measure: (known) => averageOf(known, target),
    whenMissing: () => target,
  });
}

function utilizationOf(
  metrics: PodMetrics,
  requests: ReadonlyMap<string, bigint>,
  target: number,
): Measure | Failure {
  let used = 0n;
  let requested = 0n;
  let count = 0n;
  for (const [name, { value }] of metrics) {
    const request = requests.get(name);
    if (request === undefined) continue;
    used += value;
    requested += request;
    count += 1n;
  }
  if (requested === 0n) return { error: 'no metrics returned matched known pods', isUnmeasured: true };
  const utilization = toInt32(Number((used * 100n) / requested));
  return { ratio: utilization / target, utilization, usage: used / count };
}

/** For a target in per cent of what the Pods request; an empty `container` means all of them. */
export function replicasByUtilization(
  subject: ScaledWorkload,
  metrics: PodMetrics,
  resource: string,
  container: string,
  target: number,
): Proposal | Failure {
  const requests = requestsOf(subject.pods, resource, container);
  const whole = BigInt(Math.max(100, target));
  return replicasByPods(subject, metrics, {
    isCpu: resource === 'cpu',
    measure: (known) => ('error' in requests ? requests : utilizationOf(known, requests, target)),
    whenMissing: (name) => ('error' in requests ? 0n : ((requests.get(name) ?? 0n) * whole) / 100n),
  });
}

/** For a target that the whole should have, such as the length of a queue. Models getUsageRatioReplicaCount. */
export function replicasByValue(
  { pods, wanted, tolerances }: ScaledWorkload,
  usage: bigint,
  target: bigint,
): Proposal | Failure {
  const ratio = Number(usage) / Number(target);
  if (wanted === 0) return { replicas: toInt32(Math.ceil(ratio)), usage };
  if (isWithin(tolerances, ratio)) return { replicas: wanted, usage };
  if (pods.length === 0) return { error: `unable to calculate ready pods: ${NO_PODS.error}` };
  const ready = pods.filter((pod) => pod.status?.phase === 'Running' && isPodReady(pod)).length;
  return { replicas: Math.min(MAX_INT32, Math.ceil(ratio * ready)), usage };
}

/** For a target of which every replica should have its share. Models GetObjectPerPodMetricReplicas and GetExternalPerPodMetricReplicas. */
export function replicasByPerPodValue(
  { present, tolerances }: ScaledWorkload,
  usage: bigint,
  target: bigint,
): Proposal {
  const ratio = Number(usage) / (Number(target) * present);
  const replicas = isWithin(tolerances, ratio)
    ? present
    : Math.min(MAX_INT32, Math.ceil(Number(usage) / Number(target)));
  const share = usage === MAX_INT64 ? usage : toInt64(Math.ceil(Number(usage) / present));
  return { replicas, usage: share };
}
