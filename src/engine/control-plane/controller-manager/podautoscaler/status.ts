import type { Condition } from '../../../../kube/json/value.ts';
import { type ConditionSpec, withCondition } from './conditions.ts';
import type { Decision } from './decision.ts';
import type { Autoscaler, AutoscalerStatus } from './types.ts';

const SCALE_READ: ConditionSpec = {
  type: 'AbleToScale',
  status: 'True',
  reason: 'SucceededGetScale',
  message: "the HPA controller was able to get the target's current scale",
};

export const failedGetScaleCondition = (error: string): ConditionSpec => ({
  type: 'AbleToScale',
  status: 'False',
  reason: 'FailedGetScale',
  message: `the HPA controller was unable to get the target's current scale: ${error}`,
});

function set(
  conditions: readonly Condition[] | undefined,
  specs: readonly ConditionSpec[],
  time: string,
): readonly Condition[] {
  return specs.reduce<readonly Condition[]>((all, spec) => withCondition(all, spec, time), conditions ?? []);
}

/** The status of an autoscaler whose target could not be read: all else stays as it was. */
export function failedGetScaleStatus({ status }: Autoscaler, error: string, time: string): AutoscalerStatus {
  const { desiredReplicas = 0, currentMetrics = null } = status ?? {};
  return {
    ...status,
    desiredReplicas,
    currentMetrics,
    conditions: set(status?.conditions, [failedGetScaleCondition(error)], time),
  };
}

/**
 * The status after a decision. `error` is why the target could not be told, empty when it was; it counts only where there was something to tell. `time` is
 * RFC 3339. Models setStatus.
 */
export function statusAfter(
  { status }: Autoscaler,
  { replicas, rescale, metrics, conditions }: Decision,
  current: number,
  error: string,
  time: string,
): AutoscalerStatus {
  const told: readonly ConditionSpec[] =
    rescale === undefined
      ? []
      : [
          error === ''
            ? {
                type: 'AbleToScale',
                status: 'True',
                reason: 'SucceededRescale',
                message: `the HPA controller was able to update the target scale to ${replicas}`,
              }
            : {
                type: 'AbleToScale',
                status: 'False',
                reason: 'FailedUpdateScale',
                message: `the HPA controller was unable to update the target scale: ${error}`,
              },
        ];
  const isTold = rescale !== undefined && error === '';
  const lastScaleTime = isTold ? time : status?.lastScaleTime;
  const kept = replicas === undefined || error !== '' ? (status?.desiredReplicas ?? 0) : replicas;
  return {
    ...(lastScaleTime === undefined ? {} : { lastScaleTime }),
    ...(current === 0 ? {} : { currentReplicas: current }),
    desiredReplicas: kept,
    currentMetrics: metrics,
    conditions: set(status?.conditions, [SCALE_READ, ...conditions, ...told], time),
  };
}
