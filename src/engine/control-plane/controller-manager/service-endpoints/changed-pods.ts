/**
 * Tracks which Pods have changed since a Service was last synced. Upstream goes over all Pods of a Service
 * whenever one changes; here only the changed ones are examined. The result is the same as long as nothing
 * else has changed: the Service itself, the nodes, what was written.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { isSelected, podsFor, type Selections } from './selections.ts';

interface Look {
  readonly service: Service;
  /** What else the look was based on; another value makes the next look a whole one. */
  readonly basis: number;
  /** Keys of Pods. */
  readonly changed: SortedMap<true>;
}

/** By key of the Service. Without an entry all its Pods are to be looked at. */
export type ChangedPods = SortedMap<Look>;

export const NO_CHANGED_PODS: ChangedPods = SortedMap.empty();

const NO_KEYS = SortedMap.empty<true>();

/** A Pod changed that concerns these Services. */
export function withChangedPod(looks: ChangedPods, services: readonly string[], pod: string): ChangedPods {
  let next = looks;
  for (const key of services) {
    const look = next.get(key);
    if (look === undefined) continue;
    const { service, basis, changed } = look;
    next = next.with(key, { service, basis, changed: changed.with(pod, true) });
  }
  return next;
}

/** The Service was looked at, and what came of it is being written. */
export function withServiceSynced(
  looks: ChangedPods,
  key: string,
  service: Service,
  basis: number,
): ChangedPods {
  return looks.with(key, { service, basis, changed: NO_KEYS });
}

/** What there is to look at. */
export interface PodsToSync {
  /** Those that the Service selects, in the order of their names. */
  readonly pods: readonly Pod[];
  /** Names of all that changed, also of those that are gone; undefined when `pods` are all there are. */
  readonly changed: ReadonlySet<string> | undefined;
}

/** The Pods of a Service that have to be looked at now. */
export function podsToSyncOf(
  looks: ChangedPods,
  selections: Selections,
  pods: SortedMap<Pod>,
  key: string,
  service: Service,
  basis: number,
): PodsToSync {
  const last = looks.get(key);
  if (last?.service !== service || last.basis !== basis)
    return { pods: podsFor(selections, pods, service), changed: undefined };
  const found: Pod[] = [];
  const changed = new Set<string>();
  for (const podKey of last.changed.keys()) {
    changed.add(podKey.slice(podKey.indexOf('/') + 1));
    const pod = pods.get(podKey);
    if (pod !== undefined && isSelected(service, pod)) found.push(pod);
  }
  return { pods: found, changed };
}
