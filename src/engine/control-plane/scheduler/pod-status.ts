/** How a status of a Pod is patched: one condition, and fields beside it. Models kube-scheduler util.PatchPodStatus. */
import { timeText } from '../../../kube/notation/time.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import type { Context } from '../../sim/part.ts';
import type { RequestSpec } from '../../client-go/client.ts';

interface NewCondition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

/** The fields of `status` to be patched so that the condition holds; empty when it does. */
export function conditionPatch(pod: Pod, condition: NewCondition, context: Context): object {
  const conditions = pod.status?.conditions ?? [];
  const old = conditions.find(({ type }) => type === condition.type);
  const { type, status, reason, message } = condition;
  const observedGeneration = pod.metadata.generation;
  const fresh = {
    type,
    status,
    ...(observedGeneration === undefined ? {} : { observedGeneration }),
    reason,
    message,
  };
  const same = { ...fresh, lastProbeTime: null, lastTransitionTime: old?.lastTransitionTime };
  if (old && jsonEqual(same, { lastProbeTime: null, ...old })) return {};
  const lastTransitionTime =
    old?.status === status ? old.lastTransitionTime : timeText(context.nowUs, context.epochSeconds);
  return {
    '$setElementOrder/conditions': [...conditions.filter((one) => one !== old), fresh].map((one) => ({
      type: one.type,
    })),
    conditions: [{ ...fresh, lastProbeTime: null, lastTransitionTime }],
  };
}

export function statusPatch(
  { metadata }: Pod,
  status: object,
): Pick<RequestSpec, 'method' | 'path' | 'contentType' | 'body' | 'subject'> {
  const { namespace = '', name = '' } = metadata;
  return {
    method: 'PATCH',
    path: `/api/v1/namespaces/${namespace}/pods/${name}/status`,
    contentType: 'application/strategic-merge-patch+json',
    body: { status },
    subject: `pods/${namespace}/${name}`,
  };
}
