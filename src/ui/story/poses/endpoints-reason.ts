/** The EndpointSlice controller's cache can be ahead of a step, so its comparison lists the Pods that the step shows. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodReady, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Entry, Reason } from '../../../protocol/reason.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { endpointsOf, specOf } from './fields.ts';

const TERMINATING = 'Terminating';
const PUBLISHED: Entry = { name: 'publishNotReadyAddresses', value: 'true' };

function entryOf(pod: Pod): Entry {
  const { name = '', deletionTimestamp } = pod.metadata;
  if (deletionTimestamp) return { name, value: TERMINATING, mark: 'waiting' };
  return isPodReady(pod)
    ? { name, value: 'Ready', mark: 'match' }
    : { name, value: 'NotReady', mark: 'waiting' };
}

/** The listed Pods that are being deleted. They may still be Ready, although their endpoints are not. */
export const terminatingCountOf = ({ rule, saw }: Reason): number =>
  rule === 'endpoints' && typeof saw !== 'number'
    ? saw.first.filter(({ value }) => value === TERMINATING).length
    : 0;

/** Beside a terminating Pod that an earlier write has marked, the news is the address that these writes add. */
export function withGain(reason: Reason, writes: readonly Write[]): Reason {
  if (reason.rule !== 'endpoints') return reason;
  const before = writes.flatMap((write) => readyAddressesOf(write.before));
  const after = writes.flatMap((write) => readyAddressesOf(write.after));
  const gained = new Set(after.filter((address) => !before.includes(address))).size;
  const isGain = gained > 0 && before.every((address) => after.includes(address));
  return isGain ? { ...reason, params: { ...reason.params, gained } } : reason;
}

/** Whether kube-proxy sends a Service's connections to terminating Pods, for lack of a ready endpoint. */
export function usesTerminating(service: KubeObject, cluster: Snapshot): boolean {
  const conditions = cluster
    .dependentsOf(service)
    .flatMap((slice) => endpointsOf(slice.object))
    .map((endpoint) => endpoint.conditions ?? {});
  return (
    specOf(service).clusterIP !== 'None' &&
    conditions.every(({ ready }) => ready === false) &&
    conditions.some(({ serving, terminating }) => terminating && serving !== false)
  );
}

/** Whether a Service has a ready endpoint for a Pod that is not Ready. */
export function publishesUnready(service: KubeObject | undefined, cluster: Snapshot): boolean {
  if (service === undefined || !specOf(service).publishNotReadyAddresses) return false;
  return cluster
    .dependentsOf(service)
    .flatMap((slice) => endpointsOf(slice.object))
    .flatMap(
      ({ targetRef }) => cluster.index.get<Pod>(`pods/${targetRef?.namespace}/${targetRef?.name}`) ?? [],
    )
    .some((pod) => entryOf(pod).mark !== 'match');
}

/** The ready ones come first. Any other Reason stays as it is. */
export function withShownPods(reason: Reason, cluster: Snapshot): Reason {
  const object = cluster.index.get(reason.subject);
  if (reason.rule !== 'endpoints' || object === undefined) return reason;
  const first = relationsFromObject(cluster.index, { key: reason.subject, object })
    .flatMap(({ to }) => (to.startsWith('pods/') && cluster.index.get<Pod>(to)) || [])
    .filter((pod) => !isPodTerminal(pod))
    .map(entryOf)
    .toSorted((a, b) => Number(b.mark === 'match') - Number(a.mark === 'match'));
  const shown = { ...reason, saw: { first, count: first.length } };
  if (!publishesUnready(object, cluster)) return shown;
  const wanted = { first: [PUBLISHED, ...reason.wanted.first], count: reason.wanted.count + 1 };
  return { ...shown, wanted, params: { stage: 'published' } };
}

/** In the sum of several Services, a Pod counts once. */
export function withDistinctPods(sum: Reason, parts: readonly Reason[]): Reason {
  if (sum.rule !== 'endpoints') return sum;
  const pods = parts.flatMap(({ subject, saw }) =>
    typeof saw === 'number'
      ? []
      : saw.first.map((pod) => [`${subject.split('/')[1]}/${pod.name}`, pod] as const),
  );
  const first = [...new Map(pods).values()];
  const gained = sum.params?.['gained'];
  return {
    ...sum,
    saw: { first, count: first.length },
    params: { ...parts.find(({ params }) => params)?.params, ...(gained !== undefined && { gained }) },
  };
}
