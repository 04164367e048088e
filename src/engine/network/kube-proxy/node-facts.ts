/** What a Node tells its kube-proxy. Models pkg/proxy/node.go and GetNodeHostIPs of pkg/util/node. */
import type { Node } from '../../../kube/types/node.ts';
import type { NodeFacts } from './proxier.ts';

const ZONE_LABEL = 'topology.kubernetes.io/zone';
const ADDRESS_TYPES = ['InternalIP', 'ExternalIP'];

/** The machine's interfaces are taken to have the Node's addresses and those of loopback. */
export function nodeFacts({ metadata, spec, status }: Node): NodeFacts {
  const addresses = status?.addresses ?? [];
  const nodeIps = ADDRESS_TYPES.flatMap((wanted) =>
    addresses.filter(({ type }) => type === wanted).map(({ address }) => address),
  );
  return {
    nodeName: metadata.name ?? '',
    nodeIps,
    podCidrs: spec.podCIDRs ?? [],
    interfaceAddresses: ['127.0.0.1', '::1', ...nodeIps],
  };
}

export const zoneOf = ({ metadata }: Node): string => metadata.labels?.[ZONE_LABEL] ?? '';
