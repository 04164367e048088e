/** The kubelet's files that kubeadm writes. Models kubeadm phases/kubelet. */
import type { Subroutine } from '../program.ts';
import { type Client, getConfigMap } from './api.ts';
import { say, writeFiles } from './host.ts';

export const KUBELET_CONFIGURATION = '/var/lib/kubelet/config.yaml';
const KUBELET_FLAGS = '/var/lib/kubelet/kubeadm-flags.env';

/** Writes the kubelet-config ConfigMap to disk, with this node's container runtime. */
export function* writeKubeletConfiguration(client: Client): Subroutine<void> {
  const { data } = yield* getConfigMap(client, 'kubelet-config');
  const endpoint = `unix:///var${client.context.machine.runtimeSocket}`;
  const text = (data?.['kubelet'] ?? '').replace(/^(containerRuntimeEndpoint:).*/m, `$1 ${endpoint}`);
  yield* say(`[kubelet-start] Writing kubelet configuration to file "${KUBELET_CONFIGURATION}"`);
  yield* writeFiles({ [KUBELET_CONFIGURATION]: text });
}

export function* writeKubeletFlags(): Subroutine<void> {
  yield* say(`[kubelet-start] Writing kubelet environment file with flags to file "${KUBELET_FLAGS}"`);
  yield* writeFiles({ [KUBELET_FLAGS]: 'KUBELET_KUBEADM_ARGS=""\n' });
}
