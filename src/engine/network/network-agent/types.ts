import type { PartId } from '../../../protocol/ids.ts';
import type { InformerSet } from '../../client-go/informer.ts';

export interface NetworkAgentConfig {
  readonly id: PartId;
  readonly machine: string;
  readonly nodeName: string;
  readonly apiserver: PartId;
  readonly kernel: PartId;
}

export interface NetworkAgentState {
  readonly informers: InformerSet;
  /** Whether it watches Pods and namespaces too: from the first policy on. */
  readonly isAtWork: boolean;
  /** Something changed that is not written yet. */
  readonly isWanted: boolean;
  /** The addresses of this node's Pods by namespace/name. They are known here before the Pod's status has them. */
  readonly localAddresses: ReadonlyMap<string, string>;
  readonly chains: ReadonlyMap<string, readonly string[]>;
  readonly sets: ReadonlyMap<string, readonly string[]>;
}
