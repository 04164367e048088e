/** Why a Pod has no node yet. */
import { podRequests } from '../../../kube/pods/pod-requests.ts';
import { quantityText, scaledInt64 } from '../../../kube/notation/quantity.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Text } from '../../../protocol/text.ts';

const asPod = (object: unknown): Pod => object as Pod;

/** What the scheduler's reasons are about, as they stand in a Pod's condition after their number. */
const KINDS: readonly (readonly [string, string])[] = [
  ['Insufficient cpu', 'cpu'],
  ['Insufficient memory', 'memory'],
  ['Too many pods', 'pods'],
  ['node(s) had untolerated taint', 'taint'],
  ['node(s) were unschedulable', 'cordoned'],
  ["node(s) didn't match Pod's node affinity/selector", 'selector'],
  ["node(s) didn't have free ports", 'ports'],
];

const kindOf = (reason: string): string => KINDS.find(([begins]) => reason.startsWith(begins))?.[1] ?? '';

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
  const reasons = reasonsIn(message);
  const kinds = reasons.map(({ reason }) => kindOf(reason));
  if (reasons.length === 0 || kinds.includes('')) return [{ code: message }];
  if (kinds.length === 1) return [{ code: `canvas.waiting.${kinds[0]}`, params: resourceRequestParams(pod) }];
  return reasons.map(({ n }, index) => ({ code: `canvas.waiting.some.${kinds[index]}`, params: { n } }));
}

/** `0/3 nodes are available: 2 Insufficient cpu, 1 node(s) were unschedulable. no new claims …` → its reasons. */
function reasonsIn(message: string): readonly { readonly n: number; readonly reason: string }[] {
  const list = /nodes are available: (.*?)\.(?: |$)/.exec(message)?.[1] ?? '';
  return list.split(/, (?=\d+ )/).flatMap((part) => {
    const found = /^(\d+) (.+)$/.exec(part);
    return found ? [{ n: Number(found[1]), reason: found[2] ?? '' }] : [];
  });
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
