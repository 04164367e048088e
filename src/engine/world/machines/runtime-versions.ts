/** What a node says of its container runtime and its kubelet. */
import type { NodeSpec, RuntimeChain } from '../topology.ts';

const CONTAINERD_VERSION = 'containerd://2.1.4';
const KUBELET_VERSION = 'v1.36.3';

interface Versions {
  readonly runtime: string;
  readonly kubelet: string;
}

const VERSIONS: Readonly<Record<RuntimeChain, Versions>> = {
  // The last minor release with dockershim. Its API server would refuse no such old kubelet either, but nobody answers for more than three minor releases between them.
  dockershim: { runtime: 'docker://20.10.24', kubelet: 'v1.23.17' },
  'cri-dockerd': { runtime: 'docker://28.5.2', kubelet: KUBELET_VERSION },
  containerd: { runtime: CONTAINERD_VERSION, kubelet: KUBELET_VERSION },
  'cri-o': { runtime: 'cri-o://1.36.0', kubelet: KUBELET_VERSION },
};

export const versionsOf = ({ road = 'containerd' }: NodeSpec): Versions => VERSIONS[road];
