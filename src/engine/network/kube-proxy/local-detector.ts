/** How a node tells traffic of its own Pods from other traffic. Models pkg/proxy/util/localdetector.go and getLocalDetectors in cmd/kube-proxy. */
import type { IpFamily } from '../../wires/netlink.ts';
import { cidrsOf } from './addresses.ts';
import type { ProxyConfig } from './configuration.ts';

export type LocalDetector =
  /** Sources in this range are local. */
  | { readonly by: 'cidr'; readonly cidr: string }
  /** What comes in by this interface is local. */
  | { readonly by: 'interface'; readonly name: string }
  /** What comes in by an interface whose name begins so is local. */
  | { readonly by: 'interface-prefix'; readonly prefix: string };

/** Null: nothing tells them apart, and rules that would need it are not written. */
export function localDetector(
  config: ProxyConfig,
  family: IpFamily,
  podCidrs: readonly string[],
): LocalDetector | null {
  switch (config.detectLocalMode) {
    case 'ClusterCIDR':
    case 'NodeCIDR': {
      const [cidr] = cidrsOf(family, config.detectLocalMode === 'NodeCIDR' ? podCidrs : config.clusterCidrs);
      return cidr === undefined ? null : { by: 'cidr', cidr };
    }
    case 'BridgeInterface':
      return { by: 'interface', name: config.bridgeInterface };
    case 'InterfaceNamePrefix':
      return { by: 'interface-prefix', prefix: config.interfaceNamePrefix };
  }
}
