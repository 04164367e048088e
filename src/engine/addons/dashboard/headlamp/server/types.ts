import type { SmallMap } from '../../../../../base/collections/small-map.ts';
import type { EventId, PartId, PartKind } from '../../../../../protocol/ids.ts';
import type { ServerConfig } from '../../../../wires/program.ts';

export interface DashboardConfig {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly apiserver: PartId;
  readonly place: ServerConfig;
}

/** A request that was passed on, and where its answer goes. */
export interface ProxiedRequest {
  /** The browser's connection. */
  readonly socket: string;
  readonly exchange: EventId;
  /** Path and query, as the browser asked for them. */
  readonly asked: string;
  /** A watch or a followed log: its answer is followed by others. */
  readonly isStream: boolean;
}

export interface DashboardState {
  readonly nextId: number;
  /** By the number that kube-apiserver knows. */
  readonly passed: SmallMap<number, ProxiedRequest>;
  /** Answers by their code. */
  readonly answers: SmallMap<string, number>;
  readonly isEnding: boolean;
}
