import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { StageMark } from '../../../protocol/view-state.ts';
import type { ClientState } from '../../client-go/client.ts';
import type { SeriesRecorder } from '../../client-go/event-series-recorder.ts';
import type { InformerSet } from '../../client-go/informer.ts';
import { type ElectionState, isLeading } from '../../client-go/lease-election.ts';
import type { SchedulerCache } from '../../../scheduling/framework/cache.ts';
import type { DecisionRecord } from '../../../scheduling/framework/cycle.ts';
import type { ClusterEvent } from '../../../scheduling/framework/framework.ts';
import type { Nominations } from '../../../scheduling/framework/nominations.ts';
import type { SchedulerOptions } from '../../../scheduling/config/options.ts';
import type { VolumeWrites } from '../../../scheduling/framework/plugins/volume-binding.ts';
import type { QueuedPod, SchedulingQueue } from './queue.ts';

export interface SchedulerConfig extends SchedulerOptions {
  /** `kube-scheduler/cp-1` */
  readonly id: PartId;
  /** `cp-1` */
  readonly machine: string;
  readonly apiserver: PartId;
  readonly hostname: string;
  /** The user's JavaScript plugins are loaded only into the control plane's scheduler. */
  readonly loadsUserPlugins: boolean;
}

/** The Pod in the scheduling cycle. */
export interface CycleState {
  readonly queued: QueuedPod;
  readonly decision: DecisionRecord;
  /** State of the chart. */
  readonly value: string;
  readonly points: readonly StageMark[];
  /** What changed since it began: this cycle did not see it. */
  readonly missed: readonly ClusterEvent[];
}

/** A Pod on its way to its node. */
export interface BindingState {
  readonly queued: QueuedPod;
  readonly node: string;
  readonly value: string;
  readonly points: readonly StageMark[];
  /** The phase it went into last: what its next request is to be blamed on. */
  readonly cause: EventId;
}

/** A state to be changed: its fields are set anew, what they refer to is never edited. */
export type Draft<T> = { -readonly [F in keyof T]: T[F] };

/** The victims of one Pod, by key. */
export interface Evictions {
  readonly uid: string;
  readonly schedulerName: string;
  readonly node: string;
  readonly underWay: readonly string[];
  /** Evicted when nobody else is; empty once it has begun. */
  readonly next: string;
  readonly last: string;
  readonly failed: boolean;
  readonly cause: EventId;
}

/** The volumes of a Pod at PreBind. */
export interface PendingVolumes {
  readonly node: string;
  readonly writes: VolumeWrites;
  /** How many of them are written. */
  readonly written: number;
  readonly sinceUs: number;
}

export interface SchedulerState {
  readonly config: SchedulerConfig;
  readonly informers: InformerSet;
  readonly client: ClientState;
  /** Events have a client, and a rate limit, of their own. */
  readonly eventClient: ClientState;
  readonly recorder: SeriesRecorder;
  /** Null if leader election is off. */
  readonly election: ElectionState | null;
  readonly cache: SchedulerCache;
  readonly queue: SchedulingQueue;
  readonly cycle: CycleState | null;
  /** By Pod key. */
  readonly binding: SortedMap<BindingState>;
  /** By Pod key; nearly always empty. The next cycle reckons with what is in it. */
  readonly volumes: SortedMap<PendingVolumes>;
  readonly nominations: Nominations;
  /** By key of the Pod that room is made for. */
  readonly evictions: SortedMap<Evictions>;
  /** The last decision, whole. */
  readonly decision: DecisionRecord | null;
  readonly startIndex: number;
  /** How many Pods each profile has bound. */
  readonly scheduled: readonly number[];
  readonly failed: number;
}

/** Whether it may schedule. */
export const isActive = ({ election }: SchedulerState): boolean => election === null || isLeading(election);

/** Written out, because a copy by spread of an object that was itself a copy costs ten times as much. */
export function draftOf(s: SchedulerState): Draft<SchedulerState> {
  return {
    config: s.config,
    informers: s.informers,
    client: s.client,
    eventClient: s.eventClient,
    recorder: s.recorder,
    election: s.election,
    cache: s.cache,
    queue: s.queue,
    cycle: s.cycle,
    binding: s.binding,
    volumes: s.volumes,
    nominations: s.nominations,
    evictions: s.evictions,
    decision: s.decision,
    startIndex: s.startIndex,
    scheduled: s.scheduled,
    failed: s.failed,
  };
}
