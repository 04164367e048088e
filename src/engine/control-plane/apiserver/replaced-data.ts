/**
 * The page knows the objects from the writes in the trace. A restore of etcd replaces them without any write, so
 * the differences are added to the trace when a cache is filled from the new data. Nothing else depends on this.
 */
import { SmallMap } from '../../../base/collections/small-map.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { kindOf, qualifiedResource } from '../../../kube/kinds/kinds.ts';
import type { Cache, Env, State } from './types.ts';

export const NO_TRACED_DATA: State['traced'] = SmallMap.empty();

/** What the next process compares its caches with. */
export function tracedDataOf({ traced, caches }: State): State['traced'] {
  let all = traced;
  for (const { prefix, revision, objects } of caches.values())
    if (revision > 0) all = all.with(prefix, { origin: traced.get(prefix)?.origin, objects });
  return all;
}

function keyOf({ apiVersion, kind, metadata }: KubeObject, prefix: string): string {
  // A custom resource is stored under GROUP/PLURAL.
  const [group = '', plural = ''] = prefix.split('/');
  const resource = qualifiedResource(kindOf(apiVersion, kind) ?? { group, plural });
  return [resource, ...(metadata.namespace ? [metadata.namespace] : []), metadata.name].join('/');
}

export function traceReplacedData({ draft, context }: Env, old: Cache, filled: Cache, origin?: string): void {
  const { prefix, objects, revision } = filled;
  const traced = draft.traced.get(prefix);
  if (origin === traced?.origin) return;
  draft.traced = draft.traced.with(prefix, { origin, objects });
  const before = old.revision > 0 ? old.objects : (traced?.objects ?? SortedMap.empty<KubeObject>());
  for (const [key, object] of before)
    if (!objects.has(key)) context.object('DELETED', keyOf(object, prefix), revision, '', object);
  for (const [key, object] of objects) {
    const { uid, resourceVersion } = object.metadata;
    const known = before.get(key)?.metadata;
    if (known?.uid !== uid || known?.resourceVersion !== resourceVersion)
      context.object(
        known ? 'MODIFIED' : 'ADDED',
        keyOf(object, prefix),
        Number(resourceVersion),
        '',
        object,
      );
  }
}
