/** How watch caches are filled and fed: one range of a prefix, then one watch from its revision. Models cacher's reflector over etcd3. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { type Resource, resourceOf, resources } from '../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EtcdEvent, EtcdResponse } from '../../wires/etcd.ts';
import { subjectOf } from './response.ts';
import { takeId, transmit } from './etcd-client.ts';
import { FLOW_PREFIXES } from './priority-levels.ts';
import { POLICY_PREFIXES } from './rbac/policy.ts';
import { traceReplacedData } from './replaced-data.ts';
import { cacheWith, type Cache, type CacheEvent, type Draft, type Env } from './types.ts';
import { cacheEventOf, emptyCache, fillCache } from './watch-cache.ts';
import { broadcast, terminateWatches } from './watches.ts';

export const EVENTS = resourceOf('', 'v1', 'events') as Resource;

/** The server is ready once these caches are filled: its stages read them, or every client watches them. */
const ESSENTIAL: readonly string[] = [
  ...POLICY_PREFIXES,
  ...FLOW_PREFIXES,
  'namespaces',
  'serviceaccounts',
  'priorityclasses',
  'limitranges',
  'resourcequotas',
  'poddisruptionbudgets',
  'pods',
  'minions',
  'deployments',
  'replicasets',
  'services/specs',
  'configmaps',
  'events',
  'leases',
];

export const FILL_TIMER = 'fill-caches';

/** The cache of a custom resource is not among these. It begins with its first request, as upstream. */
export function fillAllCaches(env: Env): void {
  for (const { verbs, etcdPrefix } of resources) if (verbs.includes('watch')) cacheFor(env, etcdPrefix);
}

/**
 * In a new cluster with one server, the controller manager asks for the other caches within a second. Leaving them
 * to it keeps the order of requests at boot, on which the generated names in saved work depend.
 */
export function startCaches(env: Env): void {
  for (const prefix of ESSENTIAL) cacheFor(env, prefix);
  if (env.config.hasPeers || env.context.nowUs > 0) fillAllCaches(env);
  else env.context.timer({ name: FILL_TIMER, afterInUs: 1_000_000, background: true });
}

/** Whether all roles and bindings are known. */
export function knowsRoles(draft: Draft): boolean {
  return draft.ready || POLICY_PREFIXES.every((prefix) => draft.caches.get(prefix)?.phase === 'ready');
}

const NO_OBJECTS = SortedMap.empty<KubeObject>();

/** Looks into the caches of a state; what is not cached is empty. */
export function cachedObjects({ caches }: Pick<Draft, 'caches'>): {
  objectsOf(prefix: string): SortedMap<KubeObject>;
} {
  return { objectsOf: (prefix) => caches.get(prefix)?.objects ?? NO_OBJECTS };
}

const rootOf = (prefix: string) => `/registry/${prefix}/`;
const endOf = (prefix: string) => `/registry/${prefix}0`;

function replace(draft: Draft, cache: Cache): Cache {
  draft.caches = draft.caches.with(cache.prefix, cache);
  return cache;
}

function feed(draft: Draft, id: number, prefix: string, instead = 0): void {
  const feeds = new Map(draft.feeds);
  feeds.delete(instead);
  draft.feeds = feeds.set(id, prefix);
}

/** The cache of a resource; one that nobody has asked for yet begins to fill. */
export function cacheFor(env: Env, prefix: string): Cache {
  return env.draft.caches.get(prefix) ?? fill(env, emptyCache(prefix, 0));
}

function fill(env: Env, cache: Cache): Cache {
  const { draft, config, context } = env;
  const id = takeId(draft);
  feed(draft, id, cache.prefix, cache.etcdId);
  const key = rootOf(cache.prefix);
  if (!draft.reconnecting)
    transmit(
      draft,
      config,
      context,
      {
        kind: 'range',
        id,
        key,
        end: endOf(cache.prefix),
        limit: 0,
        revision: 0,
        serializable: false,
        countOnly: false,
      },
      key,
      0,
    );
  return replace(draft, cacheWith(cache, { phase: 'filling', etcdId: id }));
}

function follow(env: Env, cache: Cache, revision: number): number {
  const { draft, config, context } = env;
  const id = takeId(draft);
  feed(draft, id, cache.prefix, cache.etcdId);
  const key = rootOf(cache.prefix);
  transmit(
    draft,
    config,
    context,
    { kind: 'watch', id, key, end: endOf(cache.prefix), startRevision: revision + 1, prevKv: false },
    key,
    0,
  );
  return id;
}

/** After a change of the etcd member: caches that were filling begin again, the others go on watching where they were. */
export function resumeCacheFeeds(env: Env): void {
  for (const cache of env.draft.caches.values()) {
    if (cache.phase === 'filling') fill(env, cache);
    else replace(env.draft, cacheWith(cache, { etcdId: follow(env, cache, cache.revision) }));
  }
}

/** A linearizable read found etcd at `revision`: events come over the same connection in order, so the cache has seen all up to there. */
export function caughtUp(draft: Draft, prefix: string, revision: number): void {
  const cache = draft.caches.get(prefix);
  if (cache !== undefined && cache.phase === 'ready' && revision > cache.revision)
    replace(draft, cacheWith(cache, { revision }));
}

/** An answer or event of etcd for a cache. True when the cache has just been filled, and who waited for it can go on. */
export function onFeed(env: Env, prefix: string, answer: EtcdResponse): boolean {
  const cache = env.draft.caches.get(prefix);
  if (cache === undefined || cache.etcdId !== answer.id) return false;
  if (answer.kind === 'range') return onFilled(env, cache, answer);
  if (answer.kind === 'error' && cache.phase === 'ready' && !answer.message.includes('compacted'))
    replace(env.draft, cacheWith(cache, { etcdId: follow(env, cache, cache.revision) }));
  else if (answer.kind === 'error' || (answer.kind === 'watch-events' && answer.compactRevision > 0))
    startAgain(env, cache);
  else if (answer.kind === 'watch-events') onEvents(env, cache, answer.events);
  return false;
}

function onEvents(env: Env, cache: Cache, events: readonly EtcdEvent[]): void {
  let next = cache;
  for (const event of events) {
    const change = cacheEventOf(next, event);
    if (change === undefined) continue;
    if (change.deleted && cache.prefix === EVENTS.etcdPrefix) traceExpiry(env, event.kv.key, change);
    // etcd's message leads back to the request of its first event only.
    const cause = event === events[0] ? 0 : (event.tracedRequest ?? 0);
    next = env.context.withCause(cause, () => broadcast(next, change, env.context));
  }
  if (next !== cache) replace(env.draft, next);
}

/** An Event that nobody deletes has come to the end of its lease. */
function traceExpiry({ draft, context }: Env, key: string, { object, revision }: CacheEvent): void {
  const isAsked = draft.flights.some(({ etcd }) => etcd?.kind === 'txn' && etcd.success[0]?.key === key);
  const { namespace, name = '' } = object.metadata;
  if (!isAsked) context.object('DELETED', subjectOf(EVENTS, namespace, name), revision, '', object);
}

/** etcd has compacted events that the cache has not seen, so it must be filled again. */
function startAgain(env: Env, cache: Cache): void {
  terminateWatches(env.draft, cache.prefix, env.context);
  fill(env, env.draft.caches.get(cache.prefix) ?? cache);
}

function onFilled(env: Env, cache: Cache, answer: Extract<EtcdResponse, { kind: 'range' }>): boolean {
  const { draft } = env;
  const filled = fillCache(cache, answer.kvs, answer.revision, follow(env, cache, answer.revision));
  traceReplacedData(env, cache, replace(draft, filled), answer.origin);
  draft.ready ||= ESSENTIAL.every((prefix) => draft.caches.get(prefix)?.phase === 'ready');
  return true;
}
