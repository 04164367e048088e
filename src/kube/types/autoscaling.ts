import type { KubeObject, LabelSelector } from '../json/value.ts';

/** autoscaling/v2 HorizontalPodAutoscaler. */
export interface HorizontalPodAutoscaler extends KubeObject {
  readonly spec: {
    readonly scaleTargetRef: ScaleTarget;
    readonly minReplicas?: number;
    readonly maxReplicas?: number;
    readonly metrics?: readonly MetricSpec[];
    readonly behavior?: { readonly scaleUp?: ScalingRules; readonly scaleDown?: ScalingRules };
  };
}

export interface ScaleTarget {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly name?: string;
}

export interface MetricTarget {
  readonly type?: string;
  readonly value?: string;
  readonly averageValue?: string;
  readonly averageUtilization?: number;
}

export interface MetricSource {
  readonly name?: string;
  readonly container?: string;
  readonly describedObject?: ScaleTarget;
  readonly metric?: { readonly name?: string; readonly selector?: LabelSelector };
  readonly target?: MetricTarget;
}

export type MetricSourceName = 'object' | 'external' | 'pods' | 'resource' | 'containerResource';

export type MetricSpec = { readonly type?: string } & Readonly<
  Partial<Record<MetricSourceName, MetricSource>>
>;

export interface ScalingRules {
  readonly stabilizationWindowSeconds?: number;
  readonly selectPolicy?: string;
  readonly policies?: readonly {
    readonly type?: string;
    readonly value?: number;
    readonly periodSeconds?: number;
  }[];
  readonly tolerance?: string;
}
