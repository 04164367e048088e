/** Autoscalers are stored as autoscaling/v2. Models pkg/apis/autoscaling/v1/conversion.go, without its annotations. */
import { isObject, type JsonObject, type KubeObject } from '../../../kube/json/value.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';

type Side = 'target' | 'current';

interface Metric {
  readonly resource?: { readonly name?: string } & Partial<Record<Side, { averageUtilization?: number }>>;
}

export const isV1Autoscaler = ({ group, version, kind }: Resource): boolean =>
  kind === 'HorizontalPodAutoscaler' && group === 'autoscaling' && version === 'v1';

function partOf(object: KubeObject | undefined, name: 'spec' | 'status'): JsonObject {
  const part = object?.[name];
  return isObject(part) ? part : {};
}

const metricsIn = (list: unknown): readonly Metric[] => (Array.isArray(list) ? list : []);

const percentOf = ({ resource }: Metric, side: Side): number | undefined =>
  resource?.name === 'cpu' ? resource[side]?.averageUtilization : undefined;

const firstPercentOf = (list: unknown, side: Side): number | undefined =>
  metricsIn(list).flatMap((metric) => percentOf(metric, side) ?? [])[0];

const cpuMetric = (fields: object) => ({ type: 'Resource', resource: { name: 'cpu', ...fields } });

/** The stored metrics, with the CPU utilization target replaced, added or removed. */
function withCpuTarget(stored: readonly Metric[], averageUtilization: unknown): readonly Metric[] {
  const cpu =
    typeof averageUtilization === 'number'
      ? [cpuMetric({ target: { type: 'Utilization', averageUtilization } })]
      : [];
  const index = stored.findIndex((metric) => percentOf(metric, 'target') !== undefined);
  return index < 0 ? [...stored, ...cpu] : stored.toSpliced(index, 1, ...cpu);
}

/** What v1 has no field for comes from `stored`. Defaulting fills an empty list of metrics. */
export function fromV1(object: KubeObject, stored: KubeObject | undefined): KubeObject {
  const { targetCPUUtilizationPercentage: target, ...spec } = partOf(object, 'spec');
  const { currentCPUUtilizationPercentage: averageUtilization, ...status } = partOf(object, 'status');
  const { metrics, behavior } = partOf(stored, 'spec');
  const { currentMetrics, conditions } = partOf(stored, 'status');
  const { currentReplicas, ...rest } = status;
  const reading =
    typeof averageUtilization === 'number' ? [cpuMetric({ current: { averageUtilization } })] : null;
  return {
    ...object,
    apiVersion: 'autoscaling/v2',
    spec: {
      ...spec,
      metrics: withCpuTarget(metricsIn(metrics), target),
      ...(behavior === undefined ? {} : { behavior }),
    },
    status: {
      desiredReplicas: 0,
      ...rest,
      ...(currentReplicas ? { currentReplicas } : {}),
      currentMetrics: currentMetrics ?? reading,
      ...(conditions === undefined ? {} : { conditions }),
    },
  };
}

export function toV1(object: KubeObject): KubeObject {
  const { metrics, behavior: _behavior, ...spec } = partOf(object, 'spec');
  const { currentMetrics, conditions: _conditions, ...status } = partOf(object, 'status');
  const target = firstPercentOf(metrics, 'target');
  const current = firstPercentOf(currentMetrics, 'current');
  return {
    ...object,
    apiVersion: 'autoscaling/v1',
    spec: { ...spec, ...(target === undefined ? {} : { targetCPUUtilizationPercentage: target }) },
    status: {
      currentReplicas: 0,
      desiredReplicas: 0,
      ...status,
      ...(current === undefined ? {} : { currentCPUUtilizationPercentage: current }),
    },
  };
}
