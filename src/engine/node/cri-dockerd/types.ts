import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { CriRequest } from '../../wires/cri.ts';
import type { Checkpoint } from './translate.ts';

export interface AdapterConfig {
  readonly id: PartId;
  readonly kind: 'dockershim' | 'cri-dockerd';
  readonly machine: string;
  readonly kubelet: PartId;
  readonly dockerd: PartId;
}

export interface AdapterState {
  /** By the ID of the sandbox: /var/lib/dockershim/sandbox, or /var/lib/cri-dockerd/sandbox. */
  readonly checkpoints: SortedMap<Checkpoint>;
  /** Sandboxes whose pause container is being created, by the exchange of the kubelet's call. */
  readonly creating: SortedMap<Extract<CriRequest, { readonly method: 'RunPodSandbox' }>>;
  /** Who has asked, by the exchange of his call, where that is not the kubelet: `crictl` on the same machine. */
  readonly others: SortedMap<PartId>;
  readonly calls: number;
}
