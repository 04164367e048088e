/** What the scheduler considers about a node, for lesson steps that name one of these subjects. */
import { milliValueOf, scaledValue, ZERO_QUANTITY } from '../../../kube/notation/quantity.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { podRequests } from '../../../kube/pods/pod-requests.ts';
import type { Translate } from '../../kit/i18n.ts';
import { shortTaintKey } from '../objects/field-changes.ts';

export const NODE_FACTS = ['free-cpu', 'labels', 'taints', 'zones'] as const;
export type NodeFact = (typeof NODE_FACTS)[number];

function freeCpuInMillicores(node: Node, pods: readonly Pod[]): number {
  const active = pods.filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed');
  const requested = active.map((pod) =>
    Number(scaledValue(podRequests(pod).get('cpu') ?? ZERO_QUANTITY, -3)),
  );
  return requested.reduce((free, cpu) => free - cpu, milliValueOf(node.status?.allocatable?.['cpu']));
}

/** Empty if there is nothing to show. Of the taints, it shows the newest; of the labels, those without a domain. */
export function nodeFactText(fact: NodeFact, node: Node, pods: readonly Pod[], t: Translate): string {
  if (fact === 'free-cpu') return t('canvas.node.freeCpu', { cpu: freeCpuInMillicores(node, pods) / 1000 });
  if (fact === 'labels')
    return Object.entries(node.metadata.labels ?? {})
      .flatMap(([key, value]) => (key.includes('/') ? [] : [`${key}=${value}`]))
      .join(' ');
  if (fact === 'zones') return node.metadata.labels?.['topology.kubernetes.io/zone'] ?? '';
  const [taint] = node.spec?.taints ?? [];
  return taint === undefined ? '' : `${shortTaintKey(taint.key)}:${taint.effect}`;
}
