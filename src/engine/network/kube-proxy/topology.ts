/** Which endpoints a node uses. Models pkg/proxy/topology.go. */
import type { EndpointInfo } from './endpoints.ts';
import { type ServicePortInfo, usesClusterEndpoints, usesLocalEndpoints } from './service-ports.ts';

/** The node that asks. `zone` is its label topology.kubernetes.io/zone, or empty. */
export interface NodeTopology {
  readonly nodeName: string;
  readonly zone: string;
}

export interface UsableEndpoints {
  /** For traffic policy Cluster; empty when the port never uses it. */
  readonly cluster: readonly EndpointInfo[];
  /** For traffic policy Local; empty when the port never uses it. */
  readonly local: readonly EndpointInfo[];
  /** All that this node may send to. */
  readonly reachable: readonly EndpointInfo[];
  /** Whether the port has a usable endpoint on any node, even if this one must not use it. */
  readonly hasAny: boolean;
}

const NONE: UsableEndpoints = { cluster: [], local: [], reachable: [], hasAny: false };

/** Last resort: nothing is ready, and these still answer while they go. */
const isLeaving = (endpoint: EndpointInfo): boolean => endpoint.isServing && endpoint.isTerminating;

const orLeaving = (ready: readonly EndpointInfo[], all: readonly EndpointInfo[]): readonly EndpointInfo[] =>
  ready.length > 0 ? ready : all.filter(isLeaving);

/** Hints count only when every ready endpoint has one and some name this node, or its zone; nodes come first. */
function hinted(ready: readonly EndpointInfo[], { nodeName, zone }: NodeTopology): readonly EndpointInfo[] {
  for (const [hints, here] of [
    [({ nodeHints }: EndpointInfo) => nodeHints, nodeName],
    [({ zoneHints }: EndpointInfo) => zoneHints, zone],
  ] as const) {
    const mine = ready.every((endpoint) => hints(endpoint).length > 0)
      ? ready.filter((endpoint) => hints(endpoint).includes(here))
      : [];
    if (mine.length > 0) return mine;
  }
  return ready;
}

const sameOrMerged = (
  cluster: readonly EndpointInfo[],
  local: readonly EndpointInfo[],
): readonly EndpointInfo[] => {
  const known = new Set(cluster);
  const more = local.filter((endpoint) => !known.has(endpoint));
  return more.length === 0 ? cluster : [...cluster, ...more];
};

export function usableEndpoints(
  endpoints: readonly EndpointInfo[],
  port: ServicePortInfo,
  node: NodeTopology,
): UsableEndpoints {
  if (endpoints.length === 0) return NONE;
  const ready = endpoints.filter(({ isReady }) => isReady);
  const cluster = usesClusterEndpoints(port) ? orLeaving(hinted(ready, node), endpoints) : [];
  if (!usesLocalEndpoints(port))
    return { cluster, local: [], reachable: cluster, hasAny: cluster.length > 0 };
  const isHere = ({ nodeName }: EndpointInfo) => nodeName !== '' && nodeName === node.nodeName;
  const local = orLeaving(ready.filter(isHere), endpoints.filter(isHere));
  return {
    cluster,
    local,
    reachable: sameOrMerged(cluster, local),
    hasAny: ready.length > 0 || endpoints.some(isLeaving),
  };
}
