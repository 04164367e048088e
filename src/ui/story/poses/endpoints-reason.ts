/** The EndpointSlice controller's cache can be ahead of a step, so its comparison lists the Pods that the step shows. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Entry, Reason } from '../../../protocol/reason.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { endpointsOf } from './fields.ts';

/** The ready ones come first. Any other Reason stays as it is. */
export function withShownPods(reason: Reason, cluster: Snapshot): Reason {
  const object = cluster.index.get(reason.subject);
  if (reason.rule !== 'endpoints' || object === undefined) return reason;
  const ready = new Set(
    cluster
      .dependentsOf(object)
      .flatMap((slice) => endpointsOf(slice.object))
      .flatMap(({ conditions, targetRef }) => (conditions?.ready === false ? [] : targetRef?.name)),
  );
  const entryOf = ({ metadata: { name = '', deletionTimestamp } }: Pod): Entry =>
    ready.has(name)
      ? { name, value: 'Ready', mark: 'match' }
      : { name, value: deletionTimestamp ? 'Terminating' : 'NotReady', mark: 'waiting' };
  const first = relationsFromObject(cluster.index, { key: reason.subject, object })
    .flatMap(({ to }) => (to.startsWith('pods/') && cluster.index.get<Pod>(to)) || [])
    .filter((pod) => !isPodTerminal(pod))
    .map(entryOf)
    .toSorted((a, b) => Number(b.mark === 'match') - Number(a.mark === 'match'));
  return { ...reason, saw: { first, count: first.length } };
}
