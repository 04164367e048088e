/** Compares a Pod's requests with what the nodes have left. */
import { milliValueOf, valueOf } from '../../../kube/notation/quantity.ts';
import { podRequestNumbers } from '../../../kube/pods/pod-requests.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { secondsSince, titleOf } from '../../objects.ts';
import { type PodCase, specField } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { perSnapshot, type Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';

const requestsOf = (pod: Pod): readonly (readonly [string, number])[] => [
  ...[...podRequestNumbers(pod)].filter(([, amount]) => amount > 0),
  ['pods', 1],
];

const loadByNode = perSnapshot((snapshot) => {
  const nodes = new Map<string | undefined, { requested: Map<string, number>; isBeingVacated: boolean }>();
  for (const { object: pod } of snapshot.objects.list<Pod>('pods')) {
    if (!pod.spec.nodeName || isPodTerminal(pod)) continue;
    const load = nodes.get(pod.spec.nodeName) ?? {
      requested: new Map<string, number>(),
      isBeingVacated: false,
    };
    nodes.set(pod.spec.nodeName, load);
    const { deletionTimestamp } = pod.metadata;
    // A terminating Pod gives its requests back soon, or as soon as its node works again.
    if (deletionTimestamp) load.isBeingVacated ||= secondsSince(deletionTimestamp, snapshot) < 5;
    else
      for (const [name, amount] of requestsOf(pod))
        load.requested.set(name, (load.requested.get(name) ?? 0) + amount);
  }
  return nodes;
});

/** A Pod on the node is terminating normally, which may make room. */
export const isBeingVacated = (node: Node, snapshot: Snapshot): boolean =>
  loadByNode(snapshot).get(node.metadata.name)?.isBeingVacated ?? false;

const allocatable = ({ status }: Node, resource: string): number =>
  (resource === 'cpu' ? milliValueOf : valueOf)(status?.allocatable?.[resource]);

const free = (node: Node, resource: string, snapshot: Snapshot): number =>
  allocatable(node, resource) - (loadByNode(snapshot).get(node.metadata.name)?.requested.get(resource) ?? 0);

export const hasRoomFor = (pod: Pod, node: Node, snapshot: Snapshot): boolean =>
  requestsOf(pod).every(([resource, amount]) => amount <= free(node, resource, snapshot));

export function amountText(resource: string, amount: number): string {
  if (resource === 'cpu') return amount % 1000 === 0 ? String(amount / 1000) : `${amount}m`;
  if (!/memory|storage|hugepages/.test(resource) || amount === 0) return String(amount);
  return amount >= 2 ** 30
    ? `${Number((amount / 2 ** 30).toFixed(1))}Gi`
    : `${Math.floor(amount / 2 ** 20)}Mi`;
}

/** The container that requests most of a resource. */
function largestRequest({ spec }: Pod, resource: string): { field: string; value: string } {
  const requests = (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({
      field: `${list}[${i}].resources.requests.${resource}`,
      value: container.resources?.requests?.[resource] ?? '0',
    })),
  );
  const ofPod = {
    field: `resources.requests.${resource}`,
    value: spec.resources?.requests?.[resource] ?? '0',
  };
  const overhead = { field: `overhead.${resource}`, value: spec.overhead?.[resource] ?? '0' };
  return [...requests, ofPod, overhead].reduce((a, b) =>
    milliValueOf(b.value) > milliValueOf(a.value) ? b : a,
  );
}

/** For a Pod that fits on none of these nodes. */
export function explainResources(
  { object, source, snapshot }: PodCase,
  nodes: readonly KeyedObject<Node>[],
): Finding {
  const lacking = ([resource, amount]: readonly [string, number]) =>
    nodes.filter((node) => amount > free(node.object, resource, snapshot)).length;
  const [resource, amount] = requestsOf(object).reduce((a, b) => (lacking(b) > lacking(a) ? b : a));
  const best = nodes.reduce((a, b) =>
    free(b.object, resource, snapshot) > free(a.object, resource, snapshot) ? b : a,
  );
  const largest = nodes.reduce((most, node) => Math.max(most, allocatable(node.object, resource)), 0);
  const amounts = {
    resource,
    requested: amountText(resource, amount),
    free: amountText(resource, Math.max(0, free(best.object, resource, snapshot))),
    largest: amountText(resource, largest),
  };
  const evidence = [{ text: text('nodes.most-free', { ...amounts, object: titleOf(best.object) }) }];
  const links = [linkTo(best, text('nodes.no-room', amounts), evidence)];
  if (resource === 'pods') {
    const params = { object: source.title, field: 'status.allocatable.pods', value: amounts.largest };
    return { links, rootCause: causeAt(source.key, text('cause.too-many-pods', params)) };
  }
  const { field, value } = largestRequest(object, resource);
  const code =
    largest === 0 ? 'cause.no-such-resource' : amount > largest ? 'cause.too-large' : 'cause.cluster-full';
  return {
    links,
    rootCause: causeAt(source.key, text(code, { ...specField(source, field, value), ...amounts })),
  };
}
