/** Why an autoscaler scales its target, or leaves it alone. */
import { parseQuantity, scaledInt64 } from '../../../../kube/notation/quantity.ts';
import type { MetricSource } from '../../../../kube/types/autoscaling.ts';
import type { Reason } from '../../../../protocol/reason.ts';
import { amountReason, listReason } from '../../../client-go/reasons.ts';
import { type Decision, minimumOf } from './decision.ts';
import type { Autoscaler, MetricValue } from './types.ts';

const sourceOf = (metric: object | undefined): MetricSource & { readonly current?: MetricValue } =>
  Object.values(metric ?? {}).find((value) => typeof value === 'object') ?? {};

const amountOf = ({ averageUtilization, averageValue, value = averageValue }: MetricValue = {}): number =>
  averageUtilization ?? Number(scaledInt64(parseQuantity(value ?? '0'), -3)) / 1000;

const textOf = ({ averageUtilization, averageValue, value = averageValue }: MetricValue = {}): string =>
  averageUtilization === undefined ? (value ?? '') : `${averageUtilization}%`;

function metricReasonOf(
  hpa: Autoscaler,
  { replicas, complaints, leading, metrics, isUnmeasured }: Decision,
  current: number,
): Reason {
  const { target, name, metric = { name } } = sourceOf(hpa.spec.metrics?.[leading?.index ?? 0]);
  if (replicas === undefined || leading === undefined)
    return listReason('metrics', hpa, [{ name: metric.name ?? '', value: textOf(target) }], [], {
      params: { message: complaints[0]?.message ?? '', ...(isUnmeasured && { stage: 'unmeasured' }) },
    });
  const reading = sourceOf(metrics?.[leading.index]).current;
  return amountReason(
    replicas === current ? 'usage.hold' : 'usage',
    hpa,
    amountOf(target),
    amountOf(reading),
    {
      params: {
        metric: metric.name ?? '',
        target: textOf(target),
        reading: textOf(reading),
        current,
        asked: leading.replicas,
        replicas,
      },
    },
  );
}

export function reasonOf(hpa: Autoscaler, decision: Decision, current: number): Reason {
  const { replicas = current, leading } = decision;
  if (current === 0) return amountReason('disabled', hpa, minimumOf(hpa), current);
  if (leading === undefined && replicas !== current) return amountReason('bounds', hpa, replicas, current);
  return metricReasonOf(hpa, decision, current);
}
