/** Overlays the caches with the volumes and claims that Pods in the binding cycle have reserved. */
import { keyOf, type KubeObject } from '../../../kube/json/value.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { Listers } from '../../../scheduling/framework/framework.ts';
import { listersOf } from './informers.ts';
import type { SchedulerState } from './types.ts';

/** What is being written counts, unless the cache shows something newer by now. */
function assume(store: SortedMap<KubeObject>, objects: readonly KubeObject[]): SortedMap<KubeObject> {
  let next = store;
  for (const object of objects) {
    const key = keyOf(object);
    if (store.get(key)?.metadata.resourceVersion === object.metadata.resourceVersion)
      next = next.with(key, object);
  }
  return next;
}

/** The caches, with volumes and claims as Pods on their way to their nodes will leave them. Models util/assumecache. */
export function listersWithAssumedVolumes({ informers, volumes }: SchedulerState): Listers {
  const listers = listersOf(informers);
  if (volumes.size === 0) return listers;
  let next = listers;
  for (const { writes } of volumes.values())
    next = {
      ...next,
      volumes: assume(next.volumes, writes.volumes),
      claims: assume(next.claims, writes.claims),
    };
  return next;
}
