/** What has happened to the open node and its Pods, read from their records. */
import { conditionOf, isConditionTrue, isPodReady, isRejected } from '../../../../kube/pods/pod-status.ts';
import type { Lease, Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { type Change, changesOf, matching } from '../node-reactions.ts';
import { isTaintEvicted, replacementsOf, restartsOf } from '../pods.ts';
import type { Site } from './site.ts';
import { nodeKeyOf } from './stage.ts';

/** By then, controllers have reacted to a status with taints and endpoints. */
export const SETTLE_IN_US = SECOND_IN_US / 20;

type NodeChange = 'unknown' | 'notReady' | 'ready' | 'untainted' | 'pressure' | 'gone';
type PodChange =
  'deleted' | 'removed' | 'evicted' | 'lost' | 'rejected' | 'restarted' | 'unready' | 'resumed' | 'replaced';

const LIFECYCLE_TAINT = /^node\.kubernetes\.io\/(?!unschedulable)/;

export const taintOf = (node: Node | undefined): string | undefined =>
  node?.spec?.taints?.find(({ key }) => LIFECYCLE_TAINT.test(key))?.key.replace(LIFECYCLE_TAINT, '');

export const isTaintedAt = ({ trace, node }: Site, us: number): boolean =>
  taintOf(trace.objectAt(nodeKeyOf(node), us)?.object as Node | undefined) !== undefined;

export const isCordonedAt = ({ trace, node }: Site, us: number): boolean =>
  (trace.objectAt(nodeKeyOf(node), us)?.object as Node | undefined)?.spec?.unschedulable === true;

/** The Node's first change of each kind. */
export function nodeChangesOf(site: Site): Readonly<Record<NodeChange, Change<Node> | undefined>> {
  const changes = changesOf<Node>(site, 'nodes/').filter(({ key }) => key === nodeKeyOf(site.node));
  const firstOf = (holds: (node: Node | undefined) => boolean) => matching(changes, holds)[0];
  const becomes = (status: string) =>
    firstOf((node) => conditionOf(node?.status, 'Ready')?.status === status);
  return {
    unknown: becomes('Unknown'),
    notReady: becomes('False'),
    ready: becomes('True'),
    untainted: firstOf((node) => taintOf(node) === undefined),
    gone: changes.at(-1)?.after ? undefined : changes.at(-1),
    pressure: firstOf((node) => isConditionTrue(node?.status, 'DiskPressure')),
  };
}

export function podChangesOf(site: Site): Readonly<Record<PodChange, readonly Change<Pod>[]>> {
  const { pods, node } = site;
  const all = changesOf<Pod>(site, 'pods/');
  // A StatefulSet's replacement has the name of the Pod that it replaces.
  const uids = new Set(pods.map(({ object }) => object.metadata.uid));
  const own = all.filter(({ before }) => before && uids.has(before.metadata.uid));
  const evicted = matching(own, (pod) => pod?.status?.reason === 'Evicted' && pod.status.phase === 'Failed');
  const deleted = matching(own, (pod) => pod?.metadata.deletionTimestamp !== undefined);
  const lost = [...evicted, ...deleted.filter(({ after }) => isTaintEvicted(after))];
  const isReady = (pod: Pod | undefined) => pod !== undefined && isPodReady(pod);
  const staying = own.filter(({ after }) => after && !after.metadata.deletionTimestamp);
  return {
    deleted,
    removed: matching(own, (pod) => pod === undefined),
    evicted,
    lost,
    rejected: matching(all, isRejected).filter(({ after }) => after?.spec.nodeName === node),
    restarted: staying.filter(({ before, after }) => restartsOf(after) > restartsOf(before)),
    unready: matching(staying, (pod) => !isReady(pod)),
    resumed: matching(staying, isReady),
    replaced: replacementsOf(
      site,
      lost,
      matching(all, isReady).filter(({ after }) => after?.spec.nodeName !== node),
    ),
  };
}

export const renewTimeOf = (lease: unknown): string => (lease as Lease | undefined)?.spec?.renewTime ?? '';

export const clockOf = (timestamp: string): string => timestamp.slice(11, 19);
