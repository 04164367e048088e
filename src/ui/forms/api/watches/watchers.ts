/** Who watches an object's resource, what each has received about it, and what the watch cache still has. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { HopEvent, ObjectEvent } from '../../../../protocol/trace.ts';
import { answerAt, isWatch, requestList } from '../../../trace/api-requests/requests.ts';
import { CONTROLLERS, SCHEDULER } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { scopeOf } from '../request-scope.ts';
import type { Reading } from './declaration.ts';
import { versionOf } from '../editors.ts';

export interface Watcher {
  readonly request: HopEvent;
  /** `expired`: the server answered 410 Gone. */
  readonly state: 'open' | 'expired' | 'closed';
  /** Its status, or the error that has ended it. */
  readonly response: HopEvent | undefined;
  readonly hasRelisted: boolean;
  /** The version that it asked to resume from. */
  readonly since: string;
  /** The node whose Pods it is limited to, or empty. */
  readonly node: string;
  /** About the object, on the current watch and after its initial list. */
  readonly events: readonly HopEvent[];
  /** The version in its informer cache, or empty. */
  readonly cached: string;
  /** The event that brought that version. */
  readonly delivery: HopEvent | undefined;
}

const watchRequests = requestList(isWatch);

const rankOf = ({ request: { from } }: Watcher): number =>
  [SCHEDULER, CONTROLLERS, 'kubelet', ''].findIndex((kind) => from.startsWith(kind));

/** `history` has one client's watch requests, oldest first. */
function watcherOf({ trace, us, key }: Reading, history: readonly HopEvent[]): Watcher {
  const request = history.at(-1) as HopEvent;
  const hopsOf = ({ id }: HopEvent) => trace.byExchange(id).filter(({ atUs }) => atUs <= us);
  const expiryOf = (one: HopEvent | undefined) =>
    one && hopsOf(one).find(({ verb }) => verb === 'ERROR' || verb === '410');
  const isEvent = ({ role, subject }: HopEvent) => role === 'event' && subject === key;
  const isOpen = viewStateDetailOf(trace.viewStateAt(request.to, us), 'kube-apiserver')?.watches.some(
    ({ client, uri }) => client === request.from && uri === request.label,
  );
  const query = new URLSearchParams(request.label.split('?')[1]);
  const [own, last] = [hopsOf(request), history.flatMap(hopsOf).findLast(isEvent)];
  // A bookmark ends the initial list.
  const listed = query.has('sendInitialEvents') ? own.findIndex(({ verb }) => verb === 'BOOKMARK') : 0;
  const copy = last?.verb === 'DELETED' ? undefined : last && trace.objectAt(key, last.atUs);
  return {
    request,
    state: expiryOf(request) ? 'expired' : isOpen ? 'open' : 'closed',
    response: expiryOf(request) ?? answerAt(trace, request, us),
    hasRelisted: expiryOf(history.at(-2)) !== undefined,
    since: query.get('resourceVersion') ?? '',
    node: /spec\.nodeName=([^,]+)/.exec(query.get('fieldSelector') ?? '')?.[1] ?? '',
    events: listed < 0 ? [] : own.slice(listed).filter(isEvent),
    delivery: last,
    cached: versionOf(copy?.object as KubeObject | undefined),
  };
}

const pluralOf = (key: string): string => key.split(/[./]/, 1)[0] ?? '';

/** A watch may be limited to one namespace or one name. */
function covers(uri: string, key: string): boolean {
  const { resource, namespace } = scopeOf(uri);
  if (resource !== pluralOf(key) || (namespace !== '' && !key.includes(`/${namespace}/`))) return false;
  const name = /metadata\.name(?:=|%3D)([^,&]+)/.exec(uri)?.[1];
  return name === undefined || key.endsWith(`/${name}`);
}

/** Replicas of a component count once. kubectl and Pods are left out once their watch has ended. */
export function watchersOf(reading: Reading): readonly Watcher[] {
  const { trace, us, key } = reading;
  const requests = watchRequests(trace, us).filter(({ label }) => covers(label, key));
  const all = [...groupBy(requests, ({ from }) => from).values()]
    .map((history) => watcherOf(reading, history))
    .filter(({ state, request }) => state === 'open' || /^kube(?:-|let)/.test(request.from))
    .toSorted((a, b) => rankOf(a) - rankOf(b) || a.request.from.localeCompare(b.request.from));
  const components = groupBy(all, (one) => (rankOf(one) > 1 ? one.request.from : rankOf(one)));
  return [...components.values()].map(([first]) => first as Watcher);
}

export interface WatchCache {
  readonly changes: readonly ObjectEvent[];
  /** Its watch on etcd, and the latest event about the object that etcd has sent on it. */
  readonly watch: HopEvent | undefined;
  readonly latest: HopEvent | undefined;
  /** The version at which it was filled from etcd, if the object is older than that. */
  readonly start: string;
}

export function watchCacheOf({ trace, us, key }: Reading, server: string): WatchCache {
  const events = trace.hops.filter(
    ({ wire, role, subject, atUs }) => subject === key && wire === 'etcd' && role === 'event' && atUs <= us,
  );
  const watch = trace.hops.findLast(
    ({ from, verb, label, atUs }) =>
      atUs <= us && from === server && verb === 'Watch' && label.endsWith(`/${pluralOf(key)}/`),
  );
  const filledAtUs = watch?.atUs ?? 0;
  const history = trace.objectHistory(key).filter(({ atUs }) => atUs <= us);
  const newest = trace.objectWrites.findLast(({ atUs, object }) => atUs <= filledAtUs && object);
  return {
    watch,
    latest: events.findLast(({ to }) => to === server),
    start: history.some(({ atUs }) => atUs < filledAtUs) ? versionOf(newest?.object as KubeObject) : '',
    changes: history
      .filter(({ atUs }) => atUs >= filledAtUs)
      .flatMap(({ atUs }) => trace.eventsBetween(atUs - 1, atUs))
      .flatMap((event) => (event.kind === 'object' && event.key === key ? event : [])),
  };
}
