/** Work of kube-controller-manager that is left undone, on objects whose status does not show it. */
import { jsonEqual } from '../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { tolerates } from '../../../kube/pods/tolerations.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import { selectorAt } from '../../../kube/relations/selectors.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import { CORDON_TAINT } from '../../../scheduling/nodes.ts';
import { isKarmadaControlPlane } from '../../narration/story/karmada.ts';
import { specOf } from '../../story/poses/fields.ts';
import { isDown } from '../parts/places.ts';
import {
  distinct,
  hasSelector,
  isPod,
  isSame,
  isSlice,
  latestOf,
  podsBehind,
  type Result,
} from './result.ts';

/** Its EndpointSlices list other Pods than it selects, or the ports from before the command. */
function hasStaleEndpoints(service: KeyedObject, { cluster, writes }: Result): boolean {
  const selected = relationsFromObject(cluster.index, service).flatMap(({ type, to }) => {
    const pod = type === 'selects' && to.startsWith('pods/') ? cluster.index.get<Pod>(to) : undefined;
    return pod?.status?.podIP && !isPodTerminal(pod) ? to : [];
  });
  const listed = cluster
    .dependentsOf(service.object)
    .filter(isSlice)
    .flatMap(({ object }) => podsBehind(object, cluster).map(({ key }) => key));
  const [was, is] = [writes.find(({ key }) => key === service.key)?.before, service.object].map((version) =>
    (specOf(version).ports ?? []).map(({ name = '', targetPort = 0, protocol = '' }) => [
      name,
      targetPort,
      protocol,
    ]),
  );
  return !jsonEqual(selected.toSorted(), listed.toSorted()) || !jsonEqual(was, is);
}

/** It keeps the taint of a lifted cordon, or Pods that a taint should evict. */
function hasStaleTaints({ metadata, spec }: Node, { cluster }: Result): boolean {
  const { taints = [], unschedulable } = spec;
  if (!unschedulable && taints.some(({ key }) => key === CORDON_TAINT)) return true;
  const evicting = taints.filter(({ effect }) => effect === 'NoExecute');
  const isDue = ({ spec: { tolerations = [] } }: Pod) =>
    evicting.some((taint) => !tolerations.some((one) => tolerates(one, taint)));
  return cluster.index
    .list<Pod>('pods')
    .some(({ object }) => object.spec.nodeName === metadata.name && isPodActive(object) && isDue(object));
}

/** The owners that have yet to release a Pod whose new labels they do not select. */
export function unreleasingOwnersOf({ cluster, writes }: Result): readonly KeyedObject[] {
  if (!isDown(cluster, 'kube-controller-manager')) return [];
  return writes.filter(isPod).flatMap((write) => {
    const pod = latestOf(write, cluster);
    const owner = pod && cluster.ownerOf(pod);
    const selector = owner && selectorAt(owner, 'spec.selector');
    return selector && !matchesLabelSelector(selector, pod.metadata.labels) ? owner : [];
  });
}

/** The deleted objects whose dependents wait for the garbage collector. */
export function uncollectedOwnersOf({ cluster, writes }: Result): readonly KeyedObject[] {
  if (!isDown(cluster, 'kube-controller-manager')) return [];
  return distinct(writes).filter(
    (write) => !latestOf(write, cluster) && cluster.dependentsOf(write.object).length > 0,
  );
}

/** On a Karmada hub, the member clusters' controllers observe it. */
const isUnobserved = ({ metadata, status }: Deployment, { cluster: { trace, us } }: Result): boolean =>
  (status?.observedGeneration ?? 0) < (metadata.generation ?? 0) && !isKarmadaControlPlane(trace, us);

export function awaitsStoppedControllers(entry: KeyedObject, result: Result): boolean {
  if (!isDown(result.cluster, 'kube-controller-manager')) return false;
  if (entry.object.kind === 'Node') return hasStaleTaints(entry.object as Node, result);
  if (entry.object.kind === 'Deployment') return isUnobserved(entry.object as Deployment, result);
  if (unreleasingOwnersOf(result).some((owner) => isSame(owner, entry))) return true;
  return hasSelector(entry.object) && hasStaleEndpoints(entry, result);
}
