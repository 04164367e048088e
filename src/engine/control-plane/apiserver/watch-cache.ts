/**
 * The watch cache of one resource: everything etcd holds below a prefix, decoded, and the recent changes, from which watches are served.
 * Models storage/cacher/cacher.go and watch_cache.go. All functions are pure.
 */
import { AppendList } from '../../../base/collections/append-list.ts';
import { appended } from '../../../base/collections/appended.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EtcdEvent, EtcdKv } from '../../wires/etcd.ts';
import { decodeKv, withRevision } from './stored.ts';
import { cacheWith, type Cache, type CacheEvent, type Watcher, workingCacheOf } from './types.ts';

/** Events kept for watches that start in the past: upstream grows its ring between 100 and 102,400; the model keeps 4,096, and lets older ones go 64 at a time. */
const RECENT_MAX = 4096;
const DROPPED_AT_ONCE = 64;

export function emptyCache(prefix: string, etcdId: number): Cache {
  return {
    prefix,
    phase: 'filling',
    etcdId,
    objects: SortedMap.empty(),
    revision: 0,
    recent: AppendList.empty(),
    oldest: 0,
    watchers: SortedMap.empty(),
    triggers: SortedMap.empty(),
    lastDueUs: 0,
  };
}

function keyIn(cache: Cache, etcdKey: string): string {
  return etcdKey.slice('/registry/'.length + cache.prefix.length + 1);
}

/** A cache filled from a range at `revision`. Watchers it already has stay; what they missed they are told by `differences`. */
export function fillCache(cache: Cache, kvs: readonly EtcdKv[], revision: number, etcdId: number): Cache {
  const objects = SortedMap.from<KubeObject>(kvs.map((kv) => [keyIn(cache, kv.key), decodeKv(kv)] as const));
  return cacheWith(cache, {
    phase: 'ready',
    etcdId,
    objects,
    revision,
    recent: AppendList.empty(),
    oldest: revision,
  });
}

/** One change as the cache sees it, with the object before it. */
export function cacheEventOf(cache: Cache, event: EtcdEvent): CacheEvent | undefined {
  const key = keyIn(cache, event.kv.key);
  const previous = cache.objects.get(key);
  const revision = event.kv.modRevision;
  if (event.type === 'PUT') return { revision, key, object: decodeKv(event.kv), deleted: false, previous };
  if (previous === undefined) return undefined;
  return { revision, key, object: withRevision(previous, revision), deleted: true, previous };
}

/** The cache after a change that its watches are told of at `dueUs`. */
export function applyCacheEvent(cache: Cache, event: CacheEvent, dueUs: number): Cache {
  const objects = event.deleted
    ? cache.objects.without(event.key)
    : cache.objects.with(event.key, event.object);
  const next = workingCacheOf(cache);
  next.objects = objects;
  next.revision = Math.max(cache.revision, event.revision);
  next.lastDueUs = dueUs;
  next.recent = cache.recent.append(event);
  if (next.recent.size < RECENT_MAX + DROPPED_AT_ONCE) return next;
  const first = next.recent.end - RECENT_MAX;
  next.oldest = next.recent.at(first - 1)?.revision ?? cache.oldest;
  next.recent = next.recent.dropBefore(first);
  return next;
}

/** Everything after `revision`; undefined when that is longer ago than the ring reaches. */
export function eventsAfter(cache: Cache, revision: number): readonly CacheEvent[] | undefined {
  if (revision < cache.oldest) return undefined;
  return revision >= cache.revision ? [] : cache.recent.lastWhile((event) => event.revision > revision);
}

export const watcherKey = (number: number): string => String(number).padStart(10, '0');

/** The cache with one more watch, or one fewer. */
export function withWatcher(cache: Cache, watcher: Watcher): Cache {
  const key = watcherKey(watcher.number);
  const next = workingCacheOf(cache);
  next.watchers = cache.watchers.with(key, watcher);
  next.triggers = cache.triggers.with(
    watcher.trigger,
    appended(cache.triggers.get(watcher.trigger) ?? [], key),
  );
  return next;
}

/** Watches get rising numbers, so their keys are in order; every node has one of Services. */
function sortedIndexOf(keys: readonly string[], key: string): number {
  let [low, high] = [0, keys.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] as string) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function withoutWatcher(cache: Cache, number: number): Cache {
  const key = watcherKey(number);
  const trigger = cache.watchers.get(key)?.trigger;
  if (trigger === undefined) return cache;
  const keys = cache.triggers.get(trigger) ?? [];
  const rest = keys.toSpliced(sortedIndexOf(keys, key), 1);
  const next = workingCacheOf(cache);
  next.watchers = cache.watchers.without(key);
  next.triggers = rest.length === 0 ? cache.triggers.without(trigger) : cache.triggers.with(trigger, rest);
  return next;
}
