/** The latest Pod that took the place of a deleted one. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { podKeyOf } from '../../parts/pods.ts';
import { deleted, type Evidence, stored } from '../../../../protocol/evidence.ts';
import type { Reading } from './declaration.ts';

export interface Replacement {
  /** As it was while it terminated. */
  readonly old: Pod;
  /** Its latest version. */
  readonly evidence: Evidence;
  /** The key of the new Pod. */
  readonly by: string;
}

const ownerOf = ({ metadata }: Pod): string | undefined => metadata.ownerReferences?.[0]?.uid;

/** A StatefulSet's new Pod has the old one's name. */
function lastEvidenceOf({ trace, us }: Reading, pod: Pod): Evidence {
  const key = podKeyOf(pod);
  const isSame = (object: unknown) => (object as Pod | null | undefined)?.metadata.uid === pod.metadata.uid;
  const last = trace.objectHistory(key).findLast(({ atUs, object }) => atUs <= us && isSame(object));
  const cite = isSame(trace.objectAt(key, us)?.object) ? stored : deleted;
  return cite(key, (last?.object ?? pod) as Pod);
}

export function replacementOf(reading: Reading, keys: readonly string[]): Replacement | undefined {
  const { trace, cluster } = reading;
  if (!reading.has('with:replaced')) return undefined;
  const createdAt = (key: string) => trace.objectHistory(key)[0]?.atUs ?? 0;
  for (const by of keys.toSorted((a, b) => createdAt(b) - createdAt(a))) {
    const pod = cluster.index.get<Pod>(by);
    const owner = pod && ownerOf(pod);
    const old = trace
      .objectsAt(createdAt(by), 'pods/')
      .map(({ object }) => object as Pod)
      .find((one) => owner && ownerOf(one) === owner && one.metadata.deletionTimestamp);
    if (old) return { old, evidence: lastEvidenceOf(reading, old), by };
  }
  return undefined;
}
