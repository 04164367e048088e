/** Computes who watches a resource, and which of its latest changes each watcher has received. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { HopEvent, ObjectEvent } from '../../../protocol/trace.ts';
import type { ApiserverDetail } from '../../../protocol/view-state.ts';
import { incrementalReader } from '../../trace/incremental-reader.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { watchEventsOf } from '../../trace/api-requests/watch-events.ts';
import { answerAt, isWatch, requestList } from '../../trace/api-requests/requests.ts';

const CHANGES_MAX = 5;
/** A client that has not reopened its watch for this long is no longer drawn. */
const CLOSED_SHOWN_IN_US = 120_000_000;

export interface Watcher {
  /** The watch request. */
  readonly id: number;
  readonly client: string;
  readonly server: string;
  readonly selector: string;
  /** `expired`: the server answered 410 Gone. `relisted`: the client then listed again. */
  readonly state: 'listed' | 'resumed' | 'relisted' | 'expired' | 'closed' | 'connecting';
  /** The resourceVersion that the client asked to start from. */
  readonly since: string;
  /** For each change, the type of the event that the client received, or empty. */
  readonly received: readonly string[];
  /** The resourceVersion of the last changed object in the client's informer cache. */
  readonly copy: number | 'none' | 'unknown';
}

export interface WatchesModel {
  readonly resource: string;
  /** All watched resources, those with the most watches first. */
  readonly resources: readonly { readonly name: string; readonly watches: number }[];
  readonly cache: ApiserverDetail['caches'][number] | null;
  readonly changes: readonly ObjectEvent[];
  readonly watchers: readonly Watcher[];
}

const watchRequests = requestList(isWatch);
const writeReaders = new WeakMap<TraceWindow, () => readonly ObjectEvent[]>();

function writesOf(trace: TraceWindow): readonly ObjectEvent[] {
  const read =
    writeReaders.get(trace) ??
    incrementalReader(trace, trace.events, (event) => (event.kind === 'object' ? event : null));
  writeReaders.set(trace, read);
  return read();
}

/** `deployments.apps/default/shop` → `deployments` */
export const pluralOf = (key: string): string => key.split(/[./]/, 1)[0] ?? key;

const queryOf = ({ label }: HopEvent): URLSearchParams => new URLSearchParams(label.split('?')[1]);

function selectorOf(request: HopEvent): string {
  const query = queryOf(request);
  const namespace = /\/namespaces\/([^/]+)\//.exec(request.label)?.[1];
  return [namespace && `-n ${namespace}`, query.get('fieldSelector'), query.get('labelSelector')]
    .filter(Boolean)
    .join(' ');
}

function detailOf(trace: TraceWindow, server: string, us: number): ApiserverDetail | undefined {
  const detail = trace.viewStateAt(server, us)?.detail;
  return detail?.kind === 'kube-apiserver' ? detail : undefined;
}

const hasExpired = (trace: TraceWindow, request: HopEvent, us: number): boolean =>
  trace.byExchange(request.id).some(({ verb, atUs }) => atUs <= us && (verb === 'ERROR' || verb === '410'));

const isOpen = (trace: TraceWindow, { from, to, label }: HopEvent, us: number): boolean =>
  detailOf(trace, to, us)?.watches.some(({ client, uri }) => client === from && uri === label) === true;

/** `history` has one client's requests for the same watch, oldest first. */
function stateOf(trace: TraceWindow, history: readonly HopEvent[], us: number): Watcher['state'] {
  const request = history.at(-1) as HopEvent;
  if (hasExpired(trace, request, us)) return 'expired';
  if (!isOpen(trace, request, us)) return answerAt(trace, request, us) ? 'closed' : 'connecting';
  const query = queryOf(request);
  if (!query.has('sendInitialEvents') && Number(query.get('resourceVersion')) > 0) return 'resumed';
  const previous = history.slice(0, -1).findLast((earlier) => answerAt(trace, earlier, us) !== undefined);
  return previous !== undefined && hasExpired(trace, previous, us) ? 'relisted' : 'listed';
}

function isShown(trace: TraceWindow, request: HopEvent, us: number): boolean {
  if (isOpen(trace, request, us)) return true;
  // kubectl and Pods end for good, while components come back.
  if (request.from.startsWith('kubectl') || !trace.viewStateAt(request.from, us)) return false;
  const lastHeardUs = trace.byExchange(request.id).findLast(({ atUs }) => atUs <= us)?.atUs ?? 0;
  return us - lastHeardUs < CLOSED_SHOWN_IN_US;
}

/** The event for a write that a watch got when it resumed from an earlier resourceVersion. */
function replayOf(trace: TraceWindow, request: HopEvent, write: ObjectEvent): HopEvent | undefined {
  const query = queryOf(request);
  const since = query.has('sendInitialEvents') ? 0 : Number(query.get('resourceVersion'));
  if (since === 0 || write.resourceVersion <= since || write.atUs > request.dueAtUs) return undefined;
  const replayed = trace
    .byExchange(request.id)
    .filter(({ subject, cause }) => subject === write.key && trace.hopById(cause)?.role !== 'event');
  return replayed.find(({ verb }) => verb === write.verb) ?? replayed[0];
}

/** Replays the events for one object since the client last listed. `delivered` maps events to their writes. */
function copyOf(
  trace: TraceWindow,
  history: readonly HopEvent[],
  { key, atUs }: ObjectEvent,
  delivered: ReadonlyMap<HopEvent | undefined, ObjectEvent>,
  us: number,
): Watcher['copy'] {
  if (history[0]?.from.startsWith('kubectl')) return 'unknown';
  const eventsOf = ({ id }: HopEvent) => trace.byExchange(id).filter((hop) => hop.atUs <= us);
  // A bookmark ends the initial events. Until then, the informer keeps its old contents.
  const listed = history.findLastIndex(
    (request) =>
      queryOf(request).has('sendInitialEvents') && eventsOf(request).some(({ verb }) => verb === 'BOOKMARK'),
  );
  const last = history
    .slice(Math.max(0, listed))
    .flatMap(eventsOf)
    .findLast(({ role, subject }) => role === 'event' && subject === key);
  // The trace does not have the items of a plain list.
  if (last === undefined) return listed >= 0 || atUs > (history.at(-1)?.dueAtUs ?? 0) ? 'none' : 'unknown';
  if (last.verb === 'DELETED') return 'none';
  const stored = trace.objectAt(key, last.atUs)?.object as KubeObject | undefined;
  return delivered.get(last)?.resourceVersion ?? (Number(stored?.metadata.resourceVersion) || 'unknown');
}

export function watchesModelOf(trace: TraceWindow, part: string, resource: string, us: number): WatchesModel {
  const byWatch = groupBy(
    watchRequests(trace, us),
    (request) => `${request.from} ${resourceOf(request.label)} ${selectorOf(request)}`,
  );
  const histories = [...byWatch.values()].filter((history) => isShown(trace, history.at(-1) as HopEvent, us));
  const byResource = groupBy(histories, ([first]) => resourceOf(first?.label ?? ''));
  const changes = writesOf(trace)
    .filter(({ key, atUs }) => atUs <= us && key.startsWith(resource) && pluralOf(key) === resource)
    .slice(-CHANGES_MAX);
  const events = changes.map((write) => watchEventsOf(trace, write));
  const watchers = (byResource.get(resource) ?? []).map((history): Watcher => {
    const request = history.at(-1) as HopEvent;
    const sent = changes.map((write, i) => {
      const live = events[i]?.find(({ exchange }) => history.some(({ id }) => id === exchange));
      return [live ?? replayOf(trace, request, write), write] as const;
    });
    const received = sent.map(([event]) => (event !== undefined && event.atUs <= us ? event.verb : ''));
    const latest = changes.at(-1);
    return {
      id: request.id,
      client: request.from,
      server: request.to,
      selector: selectorOf(request),
      state: stateOf(trace, history, us),
      since: queryOf(request).get('resourceVersion') ?? '',
      received,
      copy: latest === undefined ? 'unknown' : copyOf(trace, history, latest, new Map(sent), us),
    };
  });
  return {
    resource,
    resources: [...byResource]
      .map(([name, watches]) => ({ name, watches: watches.length }))
      .sort((a, b) => b.watches - a.watches || a.name.localeCompare(b.name)),
    cache: detailOf(trace, part, us)?.caches.find((cache) => pluralOf(cache.resource) === resource) ?? null,
    changes,
    watchers: watchers.sort((a, b) => a.client.localeCompare(b.client)),
  };
}
