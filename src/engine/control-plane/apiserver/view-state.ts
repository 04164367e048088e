/** The API server's view state. */
import { memoizeByIdentity, memoizeRecent, Memo } from '../../../base/collections/memo.ts';
import { qualifiedResource, resources } from '../../../kube/kinds/kinds.ts';
import type { ApiserverDetail, ViewState, Gauge, RequestRow } from '../../../protocol/view-state.ts';
import { uriOf } from '../../wires/http.ts';
import { STAGE_NAMES } from './apiserver.chart.ts';
import { cachedObjects } from './caches.ts';
import { seatsOf } from './priority-levels.ts';
import type { ApiserverConfig, Cache, InFlightRequest, State } from './types.ts';

/** What people call a resource that etcd keeps under an older name, such as `minions`. */
const NAMES: ReadonlyMap<string, string> = new Map(
  [...resources].reverse().map((r) => [r.etcdPrefix, qualifiedResource(r)] as const),
);

/** So many servers take turns in one world. */
const SERVERS_MAX = 4;

const rowOf = memoizeByIdentity(({ call }: InFlightRequest): RequestRow => {
  const { exchange, request, user, info, receivedAtUs, stages } = call;
  return {
    exchange,
    verb: info.verb,
    uri: uriOf(request),
    user: user.name,
    agent: request.userAgent,
    receivedAtUs,
    stages,
  };
});

type Rows = Pick<ApiserverDetail, 'watches' | 'caches'>;

const watchRowsOf = memoizeByIdentity((watchers: Cache['watchers']): Rows['watches'] =>
  [...watchers.values()].map(({ client, uri }) => ({ client, uri })),
);

/** Rows of caches that nothing has changed since are the same rows: most of what a server does changes none, and next to nothing its watches. */
const cachesOf = memoizeRecent(SERVERS_MAX, (all: State['caches']): Rows => {
  const caches = inOrder(all.keys()).map((prefix) => all.get(prefix) as Cache);
  return {
    watches: joined(caches.map(({ watchers }) => watchRowsOf(watchers))),
    caches: caches.map(({ prefix, objects, revision }) => ({
      // The prefix of a custom resource is `GROUP/PLURAL`.
      resource: NAMES.get(prefix) ?? prefix.split('/').reverse().join('.'),
      objects: objects.size,
      resourceVersion: revision,
    })),
  };
});

const inOrder = memoizeByIdentity((prefixes: readonly string[]) => prefixes.toSorted());

const lists = new Memo<Rows['watches']>(4 * SERVERS_MAX);

function joined(parts: readonly Rows['watches'][]): Rows['watches'] {
  const place = parts.reduce((last, part) => last.at(part), lists.start());
  return place.value ?? lists.keep(place, parts.flat());
}

/** It has passed the pipeline, and waits for nothing. */
const isOpenTunnel = ({ streaming, call }: InFlightRequest): boolean =>
  streaming && call.info.subresource === 'portforward';

function detailOf(config: ApiserverConfig, state: State): ApiserverDetail {
  return {
    kind: 'kube-apiserver',
    requests: state.flights.filter((flight) => !isOpenTunnel(flight)).map(rowOf),
    stageNames: STAGE_NAMES,
    ...cachesOf(state.caches),
    etcdEndpoint: config.etcd[state.endpoint % config.etcd.length] ?? '',
    ...(state.denied.length > 0 && { denied: state.denied }),
  };
}

/** Gauges of the levels that are in use. */
function gaugesOf(state: State): readonly Gauge[] {
  const objects = cachedObjects(state);
  return [...state.seats.keys()].flatMap((level) => {
    const value = state.seats.get(level) ?? 0;
    const max = seatsOf(objects, level);
    return value > 0 && Number.isFinite(max) ? [{ name: level, value, max, unit: 'seats' }] : [];
  });
}

function problemOf({ serving, reconnecting, flights: [first] }: State): ViewState['waitingFor'] {
  if (serving?.hasExpired) return { code: 'apiserver.certificate-expired' };
  return reconnecting || (first !== undefined && !first.sent) ? { code: 'apiserver.waits-for-etcd' } : null;
}

/** What the page sees of the server. */
export function apiserverViewState(config: ApiserverConfig, state: State, _nowUs: number): ViewState {
  const problem = problemOf(state);
  return {
    id: config.id,
    kind: 'kube-apiserver',
    title: 'kube-apiserver',
    place: config.machine,
    status: state.ready ? (problem ? 'warning' : 'ready') : 'pending',
    waitingFor: problem ?? (state.ready ? null : { code: 'apiserver.fills-caches' }),
    badges:
      state.queued.size > 0
        ? [{ code: 'apiserver.queued', params: { count: state.queued.values().flat().length } }]
        : [],
    gauges: gaugesOf(state),
    rows: [],
    charts: state.flights.map(({ call }) => ({
      chart: 'request-pipeline',
      subject: `req ${call.exchange}`,
      value: call.state,
    })),
    timers: [],
    detail: detailOf(config, state),
  };
}
