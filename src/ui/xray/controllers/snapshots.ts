/** The API objects as the store holds them, and as a controller's informer cache held them. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Snapshot, Stored } from './comparison.ts';
import type { Run } from './runs.ts';

/** Writes from before this many messages are taken to have reached the cache. */
const LOOK_BACK_HOPS = 5000;

export function storeAt(trace: TraceWindow, us: number): Snapshot {
  return {
    us,
    get: <T>(key: string) => trace.objectAt(key, us) as Stored<T> | undefined,
    list: <T>(prefix: string) => trace.objectsAt(us, prefix) as readonly Stored<T>[],
  };
}

/** The version of an object that a watch event carried. */
function versionIn(trace: TraceWindow, event: HopEvent): Stored<unknown> | undefined {
  if (event.verb === 'DELETED') return undefined;
  const feed = trace.hopById(event.cause);
  if (feed?.wire !== 'etcd' || feed.role === 'answer') return trace.objectAt(event.subject, event.atUs);
  // Another kube-apiserver may report a write just before the one that made it has recorded it.
  const heardAtUs = feed.role === 'event' ? feed.dueAtUs : event.atUs;
  const distance = ({ atUs }: Stored<unknown>) => Math.abs(atUs - heardAtUs);
  const versions = trace.objectHistory(event.subject).filter(({ object }) => object !== null);
  return versions.sort((a, b) => distance(a) - distance(b))[0];
}

/** The resource in an object key or key prefix, without its group. */
const resourceIn = (key: string): string => key.split(/[./]/, 1)[0] ?? '';

/** The cache when a reconcile began: each object as the last watch event delivered it. It can lag the store. */
export function cacheOf(trace: TraceWindow, { cause: causeId, part, startUs }: Run): Snapshot {
  const end = countUpTo(trace.hops, startUs, ({ atUs }) => atUs);
  const recent = trace.hops.slice(Math.max(0, end - LOOK_BACK_HOPS), end);
  const settled = storeAt(trace, recent[0]?.atUs ?? 0);
  const cause = trace.hopById(causeId);
  // Events that arrive at the same instant are handled one by one.
  const lastId = cause?.dueAtUs === startUs ? cause.id : 0;
  const delivered = new Map<string, HopEvent>();
  // An informer that lists again, as after a restart, catches up on the events that it missed.
  const listed = new Map<string, HopEvent>();
  for (const hop of recent) {
    if (hop.from === part && hop.label.includes('sendInitialEvents')) listed.set(resourceOf(hop.label), hop);
    const hasArrived = hop.dueAtUs < startUs || (hop.dueAtUs === startUs && hop.id <= lastId);
    if (hop.to === part && hop.role === 'event' && hasArrived) delivered.set(hop.subject, hop);
  }
  const baseOf = (key: string): Snapshot => {
    const request = listed.get(resourceIn(key));
    return request === undefined ? settled : storeAt(trace, Math.min(request.dueAtUs, startUs));
  };
  const get = <T>(key: string): Stored<T> | undefined => {
    const event = delivered.get(key);
    const isCurrent = event !== undefined && event.id > (listed.get(resourceIn(key))?.id ?? 0);
    return isCurrent ? (versionIn(trace, event) as Stored<T> | undefined) : baseOf(key).get<T>(key);
  };
  const list = <T>(prefix: string): readonly Stored<T>[] => {
    const keys = new Set([
      ...baseOf(prefix)
        .list(prefix)
        .map(({ key }) => key),
      ...delivered.keys(),
    ]);
    return [...keys]
      .filter((key) => key.startsWith(prefix))
      .sort()
      .flatMap((key) => get<T>(key) ?? []);
  };
  return { us: startUs, get, list };
}
