import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { PartId, PartKind } from '../../../../protocol/ids.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import type { MetricsBatch, MetricsStorage } from './storage.ts';

export interface MetricsServerConfig {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly machine: string;
  readonly apiserver: PartId;
  /** The user of its Pod's ServiceAccount. */
  readonly credential: string;
  /** By the node's name. */
  readonly kubelets: ReadonlyMap<string, PartId>;
  /** `--metric-resolution`. */
  readonly resolutionInUs: number;
  /** What keeps its process, where it runs in a container. */
  readonly keeper?: PartId;
}

/** One round of questions to all kubelets. */
export interface Scrape {
  /** Nodes that have not answered, by the id of their request. */
  readonly open: SortedMap<string>;
  /** What the others said, one a node. */
  readonly batches: readonly MetricsBatch[];
}

export interface MetricsServerState {
  readonly informers: InformerSet;
  readonly storage: MetricsStorage;
  /** Null between two rounds. */
  readonly scrape: Scrape | null;
  readonly nextId: number;
  readonly isStarted: boolean;
  readonly isEnding: boolean;
}
