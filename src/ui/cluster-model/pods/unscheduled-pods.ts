/** Why a Pod has no node yet. */
import { podRequests } from '../../../kube/pods/pod-requests.ts';
import { quantityText, scaledInt64 } from '../../../kube/notation/quantity.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Text } from '../../../protocol/text.ts';
import { readFitError } from '../../../scheduling/framework/read-fit-error.ts';

const asPod = (object: unknown): Pod => object as Pod;

/**
 * Why a stored Pod has no node, as texts to be said one after the other: one that covers every node, or one for each reason with its number
 * of nodes. What Kubernetes says in words that are not known here stays as it is. Empty while the scheduler has not said anything.
 */
export function unscheduledReasons(object: unknown): readonly Text[] {
  const pod = asPod(object);
  const condition = pod.status?.conditions?.find((one) => one.type === 'PodScheduled');
  if (condition?.status !== 'False') return [];
  if (condition.reason === 'SchedulingGated') return [{ code: 'canvas.waiting.gated' }];
  const message = condition.message ?? '';
  const { reasons } = readFitError(message);
  const [first, second] = reasons;
  if (first === undefined || reasons.some(({ shortage }) => shortage === undefined))
    return [{ code: message }];
  if (second === undefined)
    return [{ code: `canvas.waiting.${first.shortage}`, params: resourceRequestParams(pod) }];
  return reasons.map(({ count, shortage }) => ({
    code: `canvas.waiting.some.${shortage}`,
    params: { n: count },
  }));
}

function resourceRequestParams(pod: Pod): Readonly<Record<string, string | number>> {
  const wishes = podRequests(pod);
  const cpu = wishes.get('cpu');
  const memory = wishes.get('memory');
  return {
    cores: cpu ? Number(scaledInt64(cpu, -3)) / 1000 : 0,
    memory: memory ? quantityText(memory) : '',
  };
}
