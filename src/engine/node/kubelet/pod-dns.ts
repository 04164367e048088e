/**
 * The hostname and DNS configuration of a Pod's sandbox. Models kubelet_pods.go and kuberuntime_sandbox.go
 * generatePodSandboxConfig.
 */
import { type NodeDns, podHostname, podHosts, podResolvConf } from '../../../kube/resolver/pod-dns.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type CriDnsConfig, POD_IP_PLACEHOLDER } from '../../wires/cri.ts';
import type { Env } from './types.ts';

/** `clusterDNS` and `clusterDomain` as kubeadm writes them into a kubelet's configuration. */
const CLUSTER_DNS = ['10.96.0.10'];
const CLUSTER_DOMAIN = 'cluster.local';
/** The name server of the nodes' own network. */
const NODE_RESOLV_CONF = 'nameserver 192.0.2.254\n';
const NODE_HOSTS = '127.0.0.1\tlocalhost\n';

/** With what there is to complain about, as [reason, message] of Events. */
export interface PodDns {
  readonly names: CriDnsConfig;
  readonly warnings: readonly (readonly [string, string])[];
}

export function podDnsOf(pod: Pod, { config }: Env): PodDns {
  const { node: hostname, address: nodeAddress = '192.0.2.10' } = config;
  const node: NodeDns = {
    clusterDns: CLUSTER_DNS,
    clusterDomain: CLUSTER_DOMAIN,
    resolvConf: NODE_RESOLV_CONF,
    hosts: NODE_HOSTS,
    hostname,
  };
  const own = podHostname(pod, node);
  const { text: resolvConf, warnings } = podResolvConf(pod, node);
  const hosts = podHosts(pod, [POD_IP_PLACEHOLDER], node);
  const name = 'error' in own ? (pod.metadata.name ?? '') : own.hostname;
  return { names: { hostname: name, resolvConf, hosts, nodeAddress }, warnings };
}
