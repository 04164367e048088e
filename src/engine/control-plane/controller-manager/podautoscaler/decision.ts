/** What an autoscaler does about the number of replicas, and what it says about it. Models reconcileAutoscaler and computeReplicasForMetrics of horizontal.go. */
import type { MetricSpec } from '../../../../kube/types/autoscaling.ts';
import type { ConditionSpec } from './conditions.ts';
import { normalize } from './limits.ts';
import {
  type MetricReading,
  statusOf,
  type MetricError,
  type MetricProposal,
  computeReplicasForMetric,
} from './metric.ts';
import { withChange } from './rates.ts';
import type { ScaledWorkload } from './replicas.ts';
import type { Autoscaler, ReasonAndMessage, History, MetricStatus, Refusal, Settings } from './types.ts';

export interface Decision {
  /** What there should be; undefined when it could not be computed. */
  readonly replicas: number | undefined;
  /** Whether the target has to be told, and why; words of an Event. */
  readonly rescale: string | undefined;
  readonly metrics: readonly MetricStatus[] | null;
  readonly conditions: readonly ConditionSpec[];
  readonly complaints: readonly ReasonAndMessage[];
  readonly history: History;
  /** It could not be computed, because a metric has no reading yet. */
  readonly isUnmeasured?: true;
  /** The metric that asks for the most replicas, before limits and stabilization. */
  readonly leading?: { readonly index: number; readonly replicas: number };
}

const ACTIVE = 'ScalingActive';
const DISABLED: ConditionSpec = {
  type: ACTIVE,
  status: 'False',
  reason: 'ScalingDisabled',
  message: 'scaling is disabled since the replica count of the target is zero',
};

export function minimumOf({ spec }: Autoscaler): number {
  return spec.minReplicas ?? 1;
}

function plain(history: History, decided: Pick<Decision, 'replicas' | 'rescale'>): Decision {
  return { ...decided, metrics: null, conditions: [], complaints: [], history };
}

/** What is clear without a look at any metric; undefined where they decide. */
export function decideWithoutMetrics(
  hpa: Autoscaler,
  current: number,
  history: History,
): Decision | undefined {
  const { maxReplicas = 0 } = hpa.spec;
  const minimum = minimumOf(hpa);
  if (current === 0)
    return { ...plain(history, { replicas: 0, rescale: undefined }), conditions: [DISABLED] };
  if (current > maxReplicas)
    return plain(history, {
      replicas: maxReplicas,
      rescale: 'Current number of replicas above Spec.MaxReplicas',
    });
  if (current < minimum)
    return plain(history, {
      replicas: minimum,
      rescale: 'Current number of replicas below Spec.MinReplicas',
    });
  return undefined;
}

/** Nothing can be measured. Models the errors of validateAndParseSelector. */
export function undecided({ event, condition }: Refusal, history: History): Decision {
  return {
    ...plain(history, { replicas: undefined, rescale: undefined }),
    conditions: [{ type: ACTIVE, status: 'False', ...condition }],
    complaints: [event, { reason: 'FailedComputeMetricsReplicas', message: event.message }],
  };
}

const isTrouble = (outcome: MetricProposal | MetricError): outcome is MetricError => 'error' in outcome;

/** The metric that asks for the most; the first of several. */
function highest(wishes: readonly MetricProposal[]): MetricProposal | undefined {
  let best: MetricProposal | undefined;
  for (const wish of wishes)
    if (best === undefined || best.replicas === 0 || wish.replicas > best.replicas) best = wish;
  return best;
}

const unable = ({ reason, error }: Pick<MetricError, 'reason' | 'error'>): ConditionSpec => ({
  type: ACTIVE,
  status: 'False',
  reason,
  message: `the HPA was unable to compute the replica count: ${error}`,
});

/** Metrics that cannot be read never scale anything down. */
export function decideByMetrics(
  hpa: Autoscaler,
  subject: ScaledWorkload,
  specs: readonly MetricSpec[],
  readings: readonly MetricReading[],
  history: History,
  nowUs: number,
): Decision {
  const { namespace = '' } = hpa.metadata;
  const { wanted: current, settings } = subject;
  const outcomes = specs.map((spec, i) =>
    computeReplicasForMetric(subject, spec, readings[i] as MetricReading, namespace),
  );
  const troubles = outcomes.filter(isTrouble);
  const best = highest(outcomes.filter((outcome): outcome is MetricProposal => !isTrouble(outcome)));
  const metrics = outcomes.map(statusOf);
  const complaints: ReasonAndMessage[] = troubles.map(({ reason, error }) => ({ reason, message: error }));
  const [first] = troubles;
  if (first !== undefined && (best === undefined || best.replicas < current)) {
    const message = `invalid metrics (${troubles.length} invalid out of ${specs.length}), first error is: ${first.prefix}: ${first.error}`;
    return {
      ...plain(history, { replicas: undefined, rescale: undefined }),
      metrics,
      conditions: [unable(first)],
      ...(first.isUnmeasured && { isUnmeasured: true }),
      complaints: [...complaints, { reason: 'FailedComputeMetricsReplicas', message }],
    };
  }
  const { replicas: asked = 0, name = '' } = best ?? {};
  const wanted = Math.max(0, asked);
  const active: ConditionSpec = {
    type: ACTIVE,
    status: 'True',
    reason: 'ValidMetricFound',
    message: `the HPA was able to successfully calculate a replica count from ${name}`,
  };
  const normal = normalize(hpa, { wanted, current, minimum: minimumOf(hpa), nowUs }, history, settings);
  const reason =
    wanted > current ? `${name} above target` : wanted < current ? 'All metrics below target' : '';
  return {
    replicas: normal.replicas,
    rescale: normal.replicas === current ? undefined : reason,
    metrics,
    conditions: [active, ...normal.conditions],
    complaints,
    history: normal.history,
    ...(best && { leading: { index: outcomes.indexOf(best), replicas: wanted } }),
  };
}

/** The history after the target was told. Only policies ask for it. */
export function afterRescale(
  hpa: Autoscaler,
  history: History,
  from: number,
  to: number,
  nowUs: number,
): History {
  const { behavior } = hpa.spec;
  if (behavior === undefined) return history;
  return to > from
    ? { ...history, scaleUps: withChange(history.scaleUps, to - from, behavior.scaleUp ?? {}, nowUs) }
    : { ...history, scaleDowns: withChange(history.scaleDowns, from - to, behavior.scaleDown ?? {}, nowUs) };
}

/** The history of one that is looked at for the first time: what there was must not vanish at once. */
export function beginHistory(current: number, nowUs: number): History {
  return { recommendations: [{ replicas: current, atUs: nowUs }], scaleUps: [], scaleDowns: [] };
}

export const SETTINGS: Settings = {
  tolerance: 0.1,
  downscaleStabilizationInSeconds: 300,
  cpuInitializationInUs: 300_000_000,
  initialReadinessDelayInUs: 30_000_000,
};
