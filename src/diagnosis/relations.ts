/** The relations of a snapshot's objects, for the rules. */
import { isPodReady } from '../kube/pods/pod-status.ts';
import type { Relation } from '../kube/relations/relation.ts';
import { relationsOf } from '../kube/relations/relations.ts';
import type { Pod } from '../kube/types/pod.ts';
import { STARTUP_IN_SECONDS } from './listening-ports.ts';
import { secondsSince } from './objects.ts';
import { perSnapshot, type Snapshot } from './snapshot.ts';

/** The TCP ports on which a ready Pod listens; undefined if unknown, or if it may still open more. */
export function servingPortsOf(podKey: string, snapshot: Snapshot): readonly number[] | undefined {
  const pod = snapshot.objects.get<Pod>(podKey);
  if (pod === undefined || !isPodReady(pod) || pod.metadata.deletionTimestamp) return undefined;
  const ports = snapshot.trace?.listeningPorts(podKey);
  const containers = pod.status?.containerStatuses ?? [];
  const ageInSeconds = Math.min(
    ...containers.map(({ state }) => secondsSince(state?.running?.startedAt, snapshot)),
  );
  const mayOpenMore = ports?.length === 0 || containers.length > 1;
  return mayOpenMore && ageInSeconds < STARTUP_IN_SECONDS ? undefined : ports;
}

const relationsBySource = perSnapshot((snapshot) => {
  const bySource = new Map<string, Relation[]>();
  for (const relation of relationsOf(snapshot.objects, (key) => servingPortsOf(key, snapshot))) {
    const known = bySource.get(relation.from);
    if (known === undefined) bySource.set(relation.from, [relation]);
    else known.push(relation);
  }
  return bySource;
});

/** The edges of one type that start at an object. */
export function relationsFrom(key: string, type: Relation['type'], snapshot: Snapshot): readonly Relation[] {
  return (relationsBySource(snapshot).get(key) ?? []).filter((relation) => relation.type === type);
}
