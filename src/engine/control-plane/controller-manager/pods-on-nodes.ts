import { prefixEnd, SortedMap } from '../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Change } from '../../client-go/informer.ts';

/** Which Pods are bound to which node: entries `NODE NAMESPACE/NAME`. Models the informer's index by spec.nodeName. */
export type PodsOnNodes = SortedMap<true>;

export const NO_PODS_ON_NODES: PodsOnNodes = SortedMap.empty();

function nodeOf(object: unknown): string {
  return (object as Pod).spec.nodeName ?? '';
}

/** The index after a change of a Pod. Nearly all changes leave it as it is. */
export function withPodChange(index: PodsOnNodes, change: Exclude<Change, { type: 'synced' }>): PodsOnNodes {
  const before = change.type === 'update' ? nodeOf(change.old) : '';
  const after = nodeOf(change.object);
  if (change.type === 'delete') return after === '' ? index : index.without(`${after} ${change.key}`);
  if (before === after) return index;
  const left = before === '' ? index : index.without(`${before} ${change.key}`);
  return after === '' ? left : left.with(`${after} ${change.key}`, true);
}

/** Keys of the Pods on a node, in their order. */
export function podsOnNode(index: PodsOnNodes, node: string): readonly string[] {
  const prefix = `${node} `;
  return index.range(prefix, prefixEnd(prefix)).map(([entry]) => entry.slice(prefix.length));
}
