/** Predicts the node lifecycle controller's eviction limits for nodes that have become unreachable. */
import type { Node } from '../../../kube/types/node.ts';
import { clusterOf } from '../../../protocol/cluster-id.ts';
import { storeOf } from '../../client-go/informer.ts';
import {
  countsForZone,
  evictionLimitOf,
  zoneOf,
} from '../../control-plane/controller-manager/node-lifecycle/zones.ts';
import type { ControllerManagerState } from '../../control-plane/controller-manager/types.ts';
import type { Simulator } from '../../sim/simulator.ts';

/** The Nodes in the cache of the cluster's active controller manager. */
function cachedNodes(simulator: Simulator, cluster: string): readonly Node[] {
  for (const [i, part] of simulator.present()) {
    if (part.kind !== 'kube-controller-manager' || clusterOf(part.id) !== cluster) continue;
    const state = simulator.states[i] as ControllerManagerState | undefined;
    const nodes = state === undefined ? [] : [...storeOf(state.informers, 'nodes').values()];
    if (nodes.length > 0) return nodes as Node[];
  }
  return [];
}

/** The unreachable nodes, grouped by the limit that their zone will apply once all of them are NotReady. */
export function evictionLimitsOf(
  simulator: Simulator,
  cluster: string,
  unreachable: readonly string[],
): Readonly<Record<ReturnType<typeof evictionLimitOf>, readonly string[]>> {
  const nodes = cachedNodes(simulator, cluster);
  const down = new Set(unreachable);
  const groups = { none: [] as string[], slowed: [] as string[], stopped: [] as string[] };
  for (const name of unreachable) {
    const node = nodes.find(({ metadata }) => metadata.name === name);
    const zone = nodes.filter((other) => node && countsForZone(other) && zoneOf(other) === zoneOf(node));
    const ready = zone.filter(({ metadata }) => !down.has(metadata.name ?? '')).length;
    // The limit only holds back new taints. Pods on a node that has one already are evicted on time.
    const isTainted = node?.spec?.taints?.some(
      ({ key, effect }) => key === 'node.kubernetes.io/unreachable' && effect === 'NoExecute',
    );
    groups[isTainted ? 'none' : evictionLimitOf({ ready, all: zone.length })].push(name);
  }
  return groups;
}
