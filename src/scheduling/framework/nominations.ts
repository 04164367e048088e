/** Pods that room was made for on a node, until they are on one. Models backend/queue nominator.go. */
import { SortedMap } from '../../base/collections/sorted-map.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { PodInfo } from './pod-info.ts';

interface Nomination {
  readonly node: string;
  readonly info: PodInfo;
}

/** By Pod key. */
export type Nominations = SortedMap<Nomination>;

export const NO_NOMINATIONS: Nominations = SortedMap.empty();

const NOBODY: ReadonlyMap<string, readonly PodInfo[]> = new Map();

/** Node → Pods nominated there. */
export function nominatedByNode(nominations: Nominations): ReadonlyMap<string, readonly PodInfo[]> {
  if (nominations.size === 0) return NOBODY;
  const byNode = new Map<string, PodInfo[]>();
  for (const { node, info } of nominations.values()) byNode.set(node, [...(byNode.get(node) ?? []), info]);
  return byNode;
}

/** `node` empty: the Pod has no nomination any more. */
export function nominate(nominations: Nominations, info: PodInfo, node: string): Nominations {
  return node === '' ? nominations.without(info.key) : nominations.with(info.key, { node, info });
}

/**
 * A waiting Pod as the API server now shows it. An update that says nothing of a node, before or after, may have left before the nomination was
 * written, so it takes nothing back.
 */
export function renominate(nominations: Nominations, old: Pod | null, info: PodInfo): Nominations {
  const node = info.pod.status?.nominatedNodeName ?? '';
  const known = nominations.get(info.key);
  if (known === undefined) return node === '' ? nominations : nominate(nominations, info, node);
  const kept = node === '' && !old?.status?.nominatedNodeName;
  return nominate(nominations, info, kept ? known.node : node);
}
