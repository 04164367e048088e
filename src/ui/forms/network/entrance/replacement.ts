/** The latest Pod that took the place of a deleted one. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Reading } from './declaration.ts';

export interface Replacement {
  /** As it was while it terminated. */
  readonly old: Pod;
  /** The key of the new Pod. */
  readonly by: string;
}

const ownerOf = ({ metadata }: Pod): string | undefined => metadata.ownerReferences?.[0]?.uid;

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
    if (old) return { old, by };
  }
  return undefined;
}
