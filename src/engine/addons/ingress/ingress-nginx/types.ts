/** What the part keeps. */
import type { PartId, PartKind } from '../../../../protocol/ids.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import type { ElectionState } from '../../../client-go/lease-election.ts';
import type { ContainerInfo } from './container-info.ts';
import type { Flags } from './flags.ts';
import type { Phase, Traffic } from './proxy/types.ts';
import type { Reporting } from './status/types.ts';
import type { RoutingTable } from './table/types.ts';

export interface IngressOptions {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly apiserver: PartId;
  readonly config: ContainerInfo;
  /** The Pod's namespace and name. */
  readonly namespace: string;
  readonly podName: string;
  readonly flags: Flags;
  /** What is wrong with the command line; empty when it was understood. */
  readonly mistake: string;
}

/** When the configuration is looked at. */
export interface Syncing {
  /** A look is due, or under way. */
  readonly isArmed: boolean;
  /** -1 before the first. */
  readonly lastAtUs: number;
  /** Looks in a row after which nginx did not load the configuration. */
  readonly failures: number;
  /** What the workers take at their next look; null for nothing new. */
  readonly next: RoutingTable | null;
}

export interface IngressState {
  readonly phase: Phase;
  /** Its last words, when it ended by itself. */
  readonly failure: string;
  readonly startedAtUs: number;
  readonly informers: InformerSet;
  readonly reporting: Reporting;
  /** Absent until the caches have synced, and if it holds no election. */
  readonly election?: ElectionState;
  readonly syncing: Syncing;
  readonly table: RoutingTable;
  readonly traffic: Traffic;
}
