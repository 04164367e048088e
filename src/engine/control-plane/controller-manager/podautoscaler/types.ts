import type {
  HorizontalPodAutoscaler,
  MetricSource,
  MetricSourceName,
} from '../../../../kube/types/autoscaling.ts';
import type { Condition } from '../../../../kube/json/value.ts';

/** What was last read of a metric; fields of MetricValueStatus. */
export interface MetricValue {
  readonly value?: string;
  readonly averageValue?: string;
  readonly averageUtilization?: number;
}

/** autoscaling/v2 MetricStatus; `type` is empty for a metric that could not be read. */
export type MetricStatus = { readonly type: string } & Readonly<
  Partial<Record<MetricSourceName, Omit<MetricSource, 'target'> & { readonly current: MetricValue }>>
>;

/** autoscaling/v2 HorizontalPodAutoscalerStatus, as the controller writes it. */
export interface AutoscalerStatus {
  readonly lastScaleTime?: string;
  readonly currentReplicas?: number;
  readonly desiredReplicas: number;
  readonly currentMetrics: readonly MetricStatus[] | null;
  readonly conditions?: readonly Condition[];
}

export interface Autoscaler extends HorizontalPodAutoscaler {
  readonly status?: AutoscalerStatus;
}

/** Flags of kube-controller-manager that concern autoscalers. */
export interface Settings {
  /** How far a metric may be from its target, as a part of it, before anything is scaled. */
  readonly tolerance: number;
  readonly downscaleStabilizationInSeconds: number;
  readonly cpuInitializationInUs: number;
  readonly initialReadinessDelayInUs: number;
}

/** Something that could not be computed, in upstream's words. */
export interface Failure {
  readonly error: string;
  /** The metrics API has answered, but has no reading yet. */
  readonly isUnmeasured?: true;
}

/** What an autoscaler wanted or did at some time; `atUs` is virtual time. */
export interface Recommendation {
  readonly replicas: number;
  readonly atUs: number;
}

/** What is remembered of an autoscaler from one look to the next. */
export interface History {
  /** What its metrics asked for, before any limit. */
  readonly recommendations: readonly Recommendation[];
  /** By how many replicas it scaled up, and down; only for one with a `behavior`. */
  readonly scaleUps: readonly Recommendation[];
  readonly scaleDowns: readonly Recommendation[];
}

export interface ReasonAndMessage {
  readonly reason: string;
  readonly message: string;
}

/** Why an autoscaler cannot measure anything: words of an Event, and of a condition. */
export interface Refusal {
  readonly event: ReasonAndMessage;
  readonly condition: ReasonAndMessage;
}
