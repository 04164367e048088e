/**
 * The hostname and DNS configuration of a Pod's sandbox. Models kubelet_pods.go and kuberuntime_sandbox.go
 * generatePodSandboxConfig.
 */
import { nodeDnsOf, podHostname, podHosts, podResolvConf } from '../../../kube/resolver/pod-dns.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type CriDnsConfig, POD_IP_PLACEHOLDER } from '../../wires/cri.ts';
import type { Env } from './types.ts';

/** With what there is to complain about, as [reason, message] of Events. */
export interface PodDns {
  readonly names: CriDnsConfig;
  readonly warnings: readonly (readonly [string, string])[];
}

export function podDnsOf(pod: Pod, { config }: Env): PodDns {
  const { node: hostname, address: nodeAddress = '192.0.2.10' } = config;
  const node = nodeDnsOf(hostname);
  const own = podHostname(pod, node);
  const { text: resolvConf, warnings } = podResolvConf(pod, node);
  const hosts = podHosts(pod, [POD_IP_PLACEHOLDER], node);
  const name = 'error' in own ? (pod.metadata.name ?? '') : own.hostname;
  return { names: { hostname: name, resolvConf, hosts, nodeAddress }, warnings };
}
