import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { ServedResource } from '../../../../kube/api/discovery.ts';
import type { ControllerExports } from '../../../../protocol/addons/controller-exports.ts';
import type { CallError, DelayedKey, Reconcile } from '../../../../protocol/addons/extension-controller.ts';
import type { EventId } from '../../../../protocol/ids.ts';
import type { ClientState } from '../../../client-go/client.ts';
import type { RecorderState } from '../../../client-go/event-recorder.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import type { WorkQueue } from '../../../client-go/work-queue.ts';
import type { ServerConfig } from '../../../wires/program.ts';

export type CallAnswer = { readonly value: unknown } | { readonly error: CallError };

export interface Program extends ControllerExports {
  readonly source: string;
}

/** A reconcile in progress, with everything that replaying it needs. */
export interface Run {
  readonly reconcile: Reconcile;
  readonly answers: readonly CallAnswer[];
  readonly nowInMs: number;
  readonly seed: number;
  /** Its latest note. */
  readonly cause: EventId;
}

export interface ControllerState {
  readonly name: string;
  readonly place: Pick<ServerConfig, 'containerId' | 'runtime'>;
  /** Watches the ConfigMap with the source. */
  readonly sources: InformerSet;
  readonly program: Program | null;
  readonly loadError?: string;
  readonly customResources: readonly ServedResource[];
  readonly kindsWithoutStatus?: readonly string[];
  /** Named by kind. */
  readonly informers: InformerSet;
  readonly cacheErrors: SortedMap<CallError>;
  readonly client: ClientState;
  readonly recorder: RecorderState;
  readonly queue: WorkQueue;
  readonly delayed: SortedMap<DelayedKey>;
  readonly run: Run | null;
  /** What the worker's timer is waiting for. */
  readonly timer: 'none' | 'step' | 'cpu';
  /** When the CPU time that was used so far is paid off. */
  readonly cpuFreeAtUs: number;
  readonly last: readonly Reconcile[];
  readonly reconcileCount: number;
  readonly printedCount: number;
}
