/** What a Pod's sandbox is created with. Models kuberuntime_sandbox.go. */
import { nodeDnsOf, podHostname, podHosts, podResolvConf } from '../../../kube/resolver/pod-dns.ts';
import { type CriRequest, POD_IP_PLACEHOLDER } from '../../wires/cri.ts';
import { podMemoryLimitInBytes } from './cgroups.ts';
import { portMappingsOf } from './handlers.ts';
import { runtimeClassOf } from './references.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';

interface SandboxConfig {
  readonly request: Omit<Extract<CriRequest, { method: 'RunPodSandbox' }>, 'id'>;
  /** The reason and message of each Warning Event. */
  readonly warnings: readonly (readonly [string, string])[];
}

export function sandboxConfigOf(
  state: KubeletState,
  worker: PodWorker,
  { config }: Env,
): SandboxConfig | { readonly error: string } {
  const { pod, uid, sandboxAttempt: attempt } = worker;
  const { namespace = 'default', name = '' } = pod.metadata;
  const { hostNetwork = false, runtimeClassName } = pod.spec;
  const standard = nodeDnsOf(config.node);
  const { clusterDns = standard.clusterDns, clusterDomain = standard.clusterDomain } = config;
  const node = { ...standard, clusterDns, clusterDomain };
  const own = podHostname(pod, node);
  if ('error' in own) return own;
  const runtimeClass = runtimeClassName ? runtimeClassOf(state, runtimeClassName) : undefined;
  if (runtimeClassName && runtimeClass === undefined)
    return { error: `runtimeclass.node.k8s.io "${runtimeClassName}" not found` };
  const { text: resolvConf, warnings } = podResolvConf(pod, node);
  const hosts = podHosts(pod, [POD_IP_PLACEHOLDER], node);
  const names = { hostname: own.hostname, resolvConf, hosts, nodeAddress: config.address ?? '192.0.2.10' };
  const memoryLimitInBytes = config.isPlayed ? 0 : podMemoryLimitInBytes(pod);
  const request = {
    method: 'RunPodSandbox' as const,
    namespace,
    name,
    uid,
    attempt,
    hostNetwork,
    names,
    ...portMappingsOf(worker),
    ...(runtimeClass ? { runtimeHandler: runtimeClass.handler } : {}),
    ...(memoryLimitInBytes === 0 ? {} : { memoryLimitInBytes }),
  };
  return { request, warnings };
}
