import type { KubeObject } from '../../kube/json/value.ts';
import type { Node } from '../../kube/types/node.ts';
import type { Pod } from '../../kube/types/pod.ts';

const SECOND = 1_000_000;
/** Longer than the scheduler's longest back-off. */
const QUIET_IN_US = 11 * SECOND;

const isReady = ({ status }: Pod | Node): boolean =>
  status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false;

function isPodAtRest(pod: Pod): boolean {
  const phase = pod.status?.phase;
  if (!pod.spec.nodeName || phase === 'Succeeded' || phase === 'Failed') return true;
  return pod.spec.restartPolicy === 'Always' && isReady(pod);
}

function waitsForTimer(key: string, object: KubeObject): boolean {
  if (object.metadata.deletionTimestamp !== undefined) return true;
  if (key.startsWith('pods/')) return !isPodAtRest(object as Pod);
  if (!key.startsWith('nodes/')) return /^(?:jobs|cronjobs|horizontalpodautoscalers)\./.test(key);
  const node = object as Node;
  return !isReady(node) || (node.spec.taints ?? []).some(({ effect }) => effect === 'NoExecute');
}

/** How long the cluster must be silent before a write to this object is taken to have no further effects. */
export function quietPeriodInUs(key: string, object: KubeObject | undefined): number {
  if (object === undefined) return QUIET_IN_US;
  if (waitsForTimer(key, object)) return Number.POSITIVE_INFINITY;
  const { spec } = object as { readonly spec?: { readonly minReadySeconds?: number } };
  return QUIET_IN_US + (spec?.minReadySeconds ?? 0) * SECOND;
}
