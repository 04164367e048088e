import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { EtcdDataSource } from '../../../protocol/view-state.ts';
import type { EtcdCluster, EtcdEndpoint, EtcdRequest, Traced } from '../../wires/etcd.ts';
import type { ComponentLaunch } from '../../wires/machine.ts';
import type { Store } from './mvcc/store.ts';
import type { EntryList } from './raft/entry-list.ts';
import {
  type Draft as RaftDraft,
  draftOf as raftDraftOf,
  type RaftState,
  type Ready,
  type Role,
  type Snapshot,
  type Storage,
} from './raft/types.ts';

/** What a member is told when the world is built. */
export interface EtcdConfig {
  readonly id: PartId;
  readonly machine: string;
  /** The members at time 0. A member's number in Raft is its place here, counted from 1. */
  readonly members: readonly PartId[];
  /** Every machine that can run a member. By default those of `members`, on `cp-1` and so on. */
  readonly endpoints?: readonly EtcdEndpoint[];
  /** kubeadm creates a cluster of one and adds the other members, so the cluster ID depends on the first alone. */
  readonly isKubeadm?: boolean;
  /** See `Topology.isLegacy`. */
  readonly isLegacy?: boolean;
  /** Keys and objects of the snapshot that every member starts from. */
  readonly initial: readonly (readonly [string, unknown])[];
  /** Shortest and longest fsync of its disk, microseconds. */
  readonly fsyncInUs?: readonly [number, number];
  /** Entries between two snapshots, and how many the log keeps behind one. */
  readonly snapshotEvery?: number;
  readonly keepBehind?: number;
}

/** What a log entry carries. `atUs` is the proposer's clock: a lease begins at the same instant on every member. */
export interface Command extends Traced {
  /** Raft number of the member that was asked, and its number for the request. */
  readonly member: number;
  readonly seq: number;
  readonly request: EtcdRequest;
  readonly atUs: number;
  readonly background: boolean;
  /** What it writes: `pods/default/web`; empty if that is not one object. */
  readonly subject: string;
}

/** Whom to answer. */
export interface Client {
  readonly from: PartId;
  readonly exchange: EventId;
  readonly background: boolean;
  readonly subject: string;
}

/** A request that waits for its entry to be applied, or for its read to be confirmed. */
export interface PendingRequest extends Client {
  readonly seq: number;
  readonly request: EtcdRequest;
  readonly sinceUs: number;
  /** Handed to a leader; a write is handed over once only, since it may take place although no answer comes. */
  readonly proposed: boolean;
  /** Handed to a leader that was followed by another soon after: it may have been lost with it. */
  readonly overtaken?: true;
}

export interface Watch extends Client {
  readonly id: number;
  readonly key: string;
  readonly end: string;
  /** Events from this revision on are still to be told. */
  readonly nextRevision: number;
}

/** Linearizable reads: while one confirmation is under way the next reads gather (v3_server.go linearizableReadLoop). */
export interface Reads {
  readonly gathered: readonly number[];
  readonly round: { readonly context: string; readonly seqs: readonly number[] } | null;
  /** Confirmed at an index that is not applied here yet. */
  readonly confirmed: readonly { readonly index: number; readonly seqs: readonly number[] }[];
}

export interface Wal {
  readonly segment: number;
  readonly usedInBytes: number;
}

/** The `data` of a Raft snapshot. */
export interface StateMachine {
  readonly store: Store;
  readonly cluster: EtcdCluster;
}

/** The last whole snapshot on disk. */
export interface SavedSnapshot {
  readonly snapshot: Snapshot;
  readonly atUs: number;
  /** The leader's, where the member was away for longer than the log reaches back. */
  readonly from: 'self' | 'leader';
  /** Entries behind it that Raft has let go of; they are still in the WAL. */
  readonly released: EntryList;
}

/** Which member a data directory belongs to, and where its data came from. */
export interface Identity {
  readonly raftId: number;
  readonly memberId: string;
  readonly source: EtcdDataSource;
  /** Absent for the data that the world started with. See the range response in wires/etcd.ts. */
  readonly origin?: string;
}

/** The contents of one data directory: a snapshot, and all entries after it. */
export interface MemberData {
  readonly identity: Identity;
  /** As last applied, which may be newer than the snapshot. */
  readonly cluster: EtcdCluster;
  readonly storage: Storage;
  readonly wal: Wal;
  readonly savedAtUs: SavedSnapshot['atUs'];
  readonly savedFrom: SavedSnapshot['from'];
}

/** What outlives a process. */
export interface Disk {
  readonly data: MemberData;
  /** The process that last used `data`, as the files in its data directory name it. */
  readonly run: string;
  readonly startedAtUs: number;
  /** The data as earlier processes left it, by run: the user may have kept a copy of their directory. */
  readonly earlier: ReadonlyMap<string, MemberData>;
}

/** What stays the same while a process runs. */
export interface Process extends Omit<Disk, 'data'> {
  readonly identity: Identity;
  /** What it publishes to the cluster. */
  readonly name: string;
  readonly clientUrl: string;
  /** Raft messages of this cluster carry no cluster ID, so that they can be sent without a copy. */
  readonly firstClusterId: string;
  /** Null outside a static Pod. */
  readonly log: Pick<ComponentLaunch, 'runtime' | 'container'> | null;
}

/** How a member that was started again gets back to where the others are. */
export interface Recovery {
  readonly sinceUs: number;
  /** Where the snapshot on its disk ends, and where the records do that it read behind it. */
  readonly snapshotIndex: number;
  readonly readIndex: number;
  /** Where a snapshot ends that the leader had to send; 0 = none. */
  readonly sentSnapshot: number;
  /** What the cluster had committed when the leader was heard again; 0 = not heard yet. */
  readonly aimIndex: number;
  /** When all of that was applied; 0 = not yet. */
  readonly doneAtUs: number;
}

/** A Ready whose entries the disk is writing now. */
export interface PendingWrite extends Traced {
  readonly ready: Ready;
  readonly sinceUs: number;
  readonly untilUs: number;
  /** Trace event of the fsync: cause of what may happen once it is done. */
  readonly cause: EventId;
}

/** When this member last heard the others, and since when it has been connected to its leader. */
export interface Contact {
  readonly heardUs: number;
  /** The leader it heard last. */
  readonly leader: number;
  readonly leaderHeardUs: number;
  readonly connectedUs: number;
}

export interface EtcdState {
  readonly process: Process;
  readonly cluster: EtcdCluster;
  /** Senders that are not in `cluster`: members that were added while this one was down. By Raft ID. */
  readonly remotes: ReadonlyMap<number, PartId>;
  /** Peers whose messages were rejected because they belong to another cluster. */
  readonly foreignPeers: readonly PartId[];
  readonly raft: RaftState;
  /** State of the raft-role chart. */
  readonly role: Role;
  readonly store: Store;
  /** Index of the last entry that the store holds. */
  readonly storedIndex: number;
  readonly wal: Wal;
  readonly saved: SavedSnapshot;
  /** Null since the world began: it has never been started again. */
  readonly recovery: Recovery | null;
  readonly writing: PendingWrite | null;
  /** Who wanted something while the disk was busy: cause of the next batch. */
  readonly held: (Traced & { readonly cause: EventId; readonly background: boolean }) | null;
  /** The etcd request that the causes of the current delivery lead back to, or 0. */
  readonly tracedRequest: EventId;
  /** Oldest first. */
  readonly waiting: readonly PendingRequest[];
  /** Requests that wait for this process to join a quorum. Null once it has. */
  readonly early: readonly { readonly request: EtcdRequest; readonly client: Client }[] | null;
  readonly watches: ReadonlyMap<string, Watch>;
  readonly reads: Reads;
  readonly nextSeq: number;
  /** Instant up to which Raft's ticks are counted (not on a leader, who ticks by its heartbeat timer). */
  readonly tickedAtUs: number;
  /** When the election timer will ring; 0 = not armed. */
  readonly electionTimerAtUs: number;
  readonly timeoutArmed: boolean;
  /** The leases for whose end a timer is set; null = it has just rung. */
  readonly leasesArmed: Store['leases'] | null;
  readonly contact: Contact;
}

/** A copy of the state that nobody else has seen: one a delivery, whose fields (and Raft's) handlers set; what they refer to is replaced, never edited. */
export type Draft = { -readonly [K in keyof EtcdState]: K extends 'raft' ? RaftDraft : EtcdState[K] };

/** Written out, because a spread of so many fields costs ten times as much. */
export function draftOf(s: EtcdState): Draft {
  return {
    process: s.process,
    cluster: s.cluster,
    remotes: s.remotes,
    foreignPeers: s.foreignPeers,
    raft: raftDraftOf(s.raft),
    role: s.role,
    store: s.store,
    storedIndex: s.storedIndex,
    wal: s.wal,
    saved: s.saved,
    recovery: s.recovery,
    writing: s.writing,
    held: s.held,
    tracedRequest: s.tracedRequest,
    waiting: s.waiting,
    early: s.early,
    watches: s.watches,
    reads: s.reads,
    nextSeq: s.nextSeq,
    tickedAtUs: s.tickedAtUs,
    electionTimerAtUs: s.electionTimerAtUs,
    timeoutArmed: s.timeoutArmed,
    leasesArmed: s.leasesArmed,
    contact: s.contact,
  };
}
