/** IDs of containers as the API has them, `containerd://3f9a…`: the runtime's name stands before its own ID. Models pkg/kubelet/container ContainerID. */
import type { KubeletConfig } from './types.ts';

const runtimeOf = ({ runtimeVersion = 'containerd://' }: KubeletConfig): string =>
  runtimeVersion.slice(0, runtimeVersion.indexOf('://'));

export const containerIdOf = (id: string, config: KubeletConfig): string => `${runtimeOf(config)}://${id}`;

/** The runtime's own ID; undefined when there is none. */
export const runtimeIdOf = (containerId: string | undefined): string | undefined =>
  containerId?.slice(containerId.indexOf('://') + 3);
