/** What kube-proxy or a kubelet does on a node without a write to the API. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import type { HopEvent } from '../../../protocol/trace.ts';

export interface RulesWork {
  readonly kind: 'rules' | 'removal' | 'nodePort' | 'pendingBalancer';
  readonly service: Service;
  readonly slice: EndpointSlice;
  /** Those whose kube-proxy has changed its rules. */
  readonly nodes: readonly string[];
  /** Each kube-proxy's watch event, and its next change to the rules. */
  readonly synced: readonly Readonly<Record<'event' | 'sync', HopEvent>>[];
}

/** A ConfigMap, a Secret or a claim, as a container gets it. */
export interface Input {
  readonly key: string;
  readonly source: KubeObject;
  readonly kind: 'env' | 'file' | 'volume';
  /** Where it is mounted, or empty. */
  readonly path: string;
  /** The entries of its data that are used. `target` is a variable or a file. */
  readonly entries: readonly Readonly<Record<'name' | 'target' | 'value', string>>[];
}

export interface InputsWork {
  readonly kind: 'inputs';
  readonly pod: Pod;
  readonly container: string;
  readonly inputs: readonly Input[];
}

export type NodeWork = RulesWork | InputsWork;
