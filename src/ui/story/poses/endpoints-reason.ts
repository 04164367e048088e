/** The EndpointSlice controller's cache can be ahead of a step, so its comparison lists the Pods that the step shows. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodReady, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Endpoint } from '../../../kube/types/service.ts';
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

/** Of each object, its versions before and after all these writes. */
const netChangesOf = (writes: readonly Write[]): readonly Pick<Write, 'before' | 'after'>[] =>
  [...groupBy(writes, ({ key }) => key).values()].map((own) => ({
    before: own[0]?.before,
    after: own.at(-1)?.after,
  }));

const stateOf = ({ addresses, conditions }: Endpoint): string => `${addresses[0]} ${conditions?.ready}`;

/** The names of the Pods whose endpoints these writes add, or whose readiness they change. */
export const changedPodsOf = (writes: readonly Write[]): readonly string[] =>
  netChangesOf(writes.filter(({ effect }) => effect === 'endpoints')).flatMap(({ before, after }) => {
    const known = new Set((before ? endpointsOf(before) : []).map(stateOf));
    return (after ? endpointsOf(after) : [])
      .filter((endpoint) => !known.has(stateOf(endpoint)))
      .flatMap(({ targetRef }) => targetRef?.name ?? []);
  });

/** Beside a terminating Pod that an earlier write has marked, the news is the address that these writes add. */
export function withGain(reason: Reason, writes: readonly Write[]): Reason {
  if (reason.rule !== 'endpoints') return reason;
  const changes = netChangesOf(writes);
  const before = changes.flatMap((change) => readyAddressesOf(change.before));
  const after = changes.flatMap((change) => readyAddressesOf(change.after));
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

/** The changed ones come first, and then the ready ones. Any other Reason stays as it is. */
export function withShownPods(reason: Reason, cluster: Snapshot, changed: readonly string[]): Reason {
  const object = cluster.index.get(reason.subject);
  if (reason.rule !== 'endpoints' || object === undefined) return reason;
  const rankOf = ({ name, mark }: Entry) => 2 * Number(changed.includes(name)) + Number(mark === 'match');
  const pods = relationsFromObject(cluster.index, { key: reason.subject, object })
    .flatMap(({ to }) => (to.startsWith('pods/') && cluster.index.get<Pod>(to)) || [])
    .filter((pod) => !isPodTerminal(pod));
  const first = pods.map(entryOf).toSorted((a, b) => rankOf(b) - rankOf(a));
  // A Pod without an IP is in no EndpointSlice, so nothing marks it.
  const unlisted = pods.filter(({ status }) => !status?.podIP).length;
  const shown = {
    ...reason,
    saw: { first, count: first.length },
    ...(unlisted > 0 && { params: { ...reason.params, unlisted } }),
  };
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
  const special = parts.find(({ params }) => params?.['stage']) ?? parts.find(({ params }) => params);
  return {
    ...sum,
    saw: { first, count: first.length },
    params: { ...special?.params, ...(gained !== undefined && { gained }) },
  };
}
