/** The relations of a snapshot's objects, for the rules. */
import { isPodReady } from '../kube/pods/pod-status.ts';
import type { Relation } from '../kube/relations/relation.ts';
import { relationsFromObject } from '../kube/relations/relations.ts';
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
  const mayOpenMore = ports?.length === 0 || containers.length > 1;
  const isStarting =
    mayOpenMore &&
    containers.some(({ state }) => secondsSince(state?.running?.startedAt, snapshot) < STARTUP_IN_SECONDS);
  return isStarting ? undefined : ports;
}

const knownRelations = perSnapshot(() => new Map<string, readonly Relation[]>());

/** The edges of one type that start at an object. Only the objects that a rule asks about are read. */
export function relationsFrom(
  key: string,
  type: 'selects' | 'references',
  snapshot: Snapshot,
): readonly Relation[] {
  const object = snapshot.objects.get(key);
  if (object === undefined) return [];
  const known = knownRelations(snapshot);
  const relations =
    known.get(key) ??
    relationsFromObject(snapshot.objects, { key, object }, (pod) => servingPortsOf(pod, snapshot));
  known.set(key, relations);
  return relations.filter((relation) => relation.type === type);
}
