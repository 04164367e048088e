/** Sorts the stored Pods by node. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';
import { groupBy } from '../../../base/collections/group-by.ts';
import { nodeOf, type PodView, podView } from './pod-view.ts';

export interface StoredPod {
  readonly view: PodView;
  readonly object: Pod;
}

const storedPodOf = memoizeByIdentity(
  ({ key, object }: ObjectNow): StoredPod => ({
    view: podView(key, object, undefined, true),
    object: object as Pod,
  }),
);

export type PodsByNode = ReadonlyMap<string, readonly StoredPod[]>;

const createdAt = ({ object }: StoredPod): string => object.metadata.creationTimestamp ?? '';
const byAge = (a: StoredPod, b: StoredPod): number =>
  Number(createdAt(a) > createdAt(b)) - Number(createdAt(a) < createdAt(b));

/**
 * Oldest first, so that a new Pod moves no other. Pods without a node are under ''. A node keeps its list from
 * `before` while none of its Pods has changed, so that only the changed nodes render.
 */
function groupByNode(pods: readonly ObjectNow[], before: PodsByNode | undefined): PodsByNode {
  const groups: Map<string, readonly StoredPod[]> = groupBy(pods.map(storedPodOf), ({ object }) =>
    nodeOf(object),
  );
  for (const [node, unsorted] of groups) {
    const [list, known] = [unsorted.toSorted(byAge), before?.get(node)];
    groups.set(
      node,
      known?.length === list.length && known.every((pod, i) => pod === list[i]) ? known : list,
    );
  }
  return groups;
}

export function podGrouper(): (pods: readonly ObjectNow[]) => PodsByNode {
  let known: PodsByNode | undefined;
  return (pods) => (known = groupByNode(pods, known));
}
