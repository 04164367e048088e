/** Why an autoscaler cannot scale, from its conditions and its references. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { HorizontalPodAutoscaler } from '../../../kube/types/autoscaling.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';

export const AUTOSCALER_TROUBLES = {
  targetless: 'waiting',
  unscalable: 'waiting',
  unmeasured: 'waiting',
  unread: 'waiting',
} as const;

type AutoscalerTrouble = keyof typeof AUTOSCALER_TROUBLES;

/** The reasons of ScalingActive for the five types of metric. */
const METRIC_FAILURES: ReadonlySet<string> = new Set([
  'FailedGetResourceMetric',
  'FailedGetContainerResourceMetric',
  'FailedGetPodsMetric',
  'FailedGetObjectMetric',
  'FailedGetExternalMetric',
]);

export const isAutoscalerTrouble = (name: string): name is AutoscalerTrouble =>
  Object.hasOwn(AUTOSCALER_TROUBLES, name);

/** All its metrics are utilizations, and none has a reading. */
function lacksUtilization({ spec, status }: HorizontalPodAutoscaler): boolean {
  const { currentMetrics } = status as {
    readonly currentMetrics?: readonly { readonly type: string }[] | null;
  };
  return (spec.metrics ?? []).every(
    ({ resource, containerResource }, i) =>
      (resource ?? containerResource)?.target?.averageUtilization !== undefined && !currentMetrics?.[i]?.type,
  );
}

/** `reason` is that of the condition that is False. */
export function autoscalerTroubleOf(
  entry: KeyedObject,
  reason: string,
  { index }: Snapshot,
): AutoscalerTrouble | undefined {
  if (reason === 'FailedGetScale') {
    const isMissing = relationsFromObject(index, entry).some(
      ({ type, broken }) => type === 'references' && broken,
    );
    return isMissing ? 'targetless' : 'unscalable';
  }
  if (!METRIC_FAILURES.has(reason)) return undefined;
  return lacksUtilization(entry.object as HorizontalPodAutoscaler) ? 'unmeasured' : 'unread';
}
