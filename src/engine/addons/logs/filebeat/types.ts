import type { AppendList } from '../../../../base/collections/append-list.ts';
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Json } from '../../../../kube/json/value.ts';
import type { PartId, PartKind } from '../../../../protocol/ids.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import type { NameLookup } from '../../../os/net/name-lookup.ts';
import type { ServerConfig } from '../../../wires/program.ts';
import type { AgentConfig } from './config.ts';
import type { Pod } from '../../../../kube/types/pod.ts';

export interface AgentOptions {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly apiserver: PartId;
  readonly place: ServerConfig;
}

export type Event = Readonly<Record<string, Json>>;

/** A file that is followed. */
export interface Harvest {
  readonly inode: number;
  readonly path: string;
  /** Position of its input in the configuration. */
  readonly input: number;
  /** As it was when somebody looked last. */
  readonly sizeInBytes: number;
  /** Read up to here; and up to here Logstash has it. */
  readonly offset: number;
  readonly ackedOffset: number;
  /** Lines up to `offset`, and events of them that wait for their acknowledgement. */
  readonly lineCount: number;
  readonly waitingCount: number;
  /** The beginning of a long line whose end has not been read. */
  readonly partial: string;
  /** When it was read to its end; 0 while there is more. */
  readonly atEndSinceUs: number;
  /** It has grown since the read under way began. */
  readonly hasMore: boolean;
  /** `kubernetes` and `container` of its events, once they are known. */
  readonly metadata: Event;
}

/** An event that Logstash does not have yet. */
export interface QueuedEvent {
  readonly inode: number;
  /** Behind its line. */
  readonly offset: number;
  readonly readAtUs: number;
  readonly event: Event;
}

/** The way to Logstash. */
export type Link =
  | { readonly phase: 'closed' }
  /** The last try failed: the next one comes by a timer. */
  | { readonly phase: 'resting' }
  | { readonly phase: 'looking-up'; readonly lookup: NameLookup }
  /** `to`: where it leads, `10.96.0.94:5044`. `held-up`: somebody is there, and has no room for what was sent. */
  | {
      readonly phase: 'connecting' | 'open' | 'held-up';
      readonly to: string;
      readonly socket: string;
    };

export interface Counts {
  /** Lines that were read; events that Logstash has acknowledged; events that were sent once more. */
  readonly read: number;
  readonly acked: number;
  readonly resent: number;
  readonly dropped: number;
  /** Of files that went before they were read to their end. */
  readonly lostLines: number;
  readonly lostInBytes: number;
}

export interface AgentState {
  readonly phase: 'starting' | 'running' | 'ended';
  /** Why it does not run. */
  readonly failure: string;
  readonly config: AgentConfig | null;
  readonly informers: InformerSet;
  /** Pods that the API server has no more, by `namespace/name`. */
  readonly gonePods: SortedMap<GonePod>;
  /** By inode. */
  readonly files: SortedMap<Harvest>;
  /** Places from the registry of files that have not been seen yet, by inode. */
  readonly remembered: SortedMap<RegistryEntry>;
  /** Inodes of files with more to read, the next one first. */
  readonly ready: readonly number[];
  /** The file that is being read; 0 = none. */
  readonly reading: number;
  readonly queue: AppendList<QueuedEvent>;
  /** Position behind the events that were sent and are not acknowledged; the queue's own beginning when nothing is under way. */
  readonly sentUntil: number;
  readonly link: Link;
  readonly backoffInUs: number;
  readonly isRegistryDue: boolean;
  readonly counts: Counts;
  /** Numbers calls, sockets and lines of its own log. */
  readonly nextId: number;
}

export interface RegistryEntry {
  readonly offset: number;
  readonly lineCount: number;
}

export interface GonePod {
  readonly pod: Pod;
  readonly untilUs: number;
}
