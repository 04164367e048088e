import type { SmallMap } from '../../../../../base/collections/small-map.ts';
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { EventId, PartId, PartKind } from '../../../../../protocol/ids.ts';
import type { NameLookup } from '../../../../os/net/name-lookup.ts';
import type { IncomingWebRequest } from '../../../../os/net/web-server.ts';
import type { ServerConfig } from '../../../../wires/program.ts';
import type { Task } from '../cluster/task.ts';
import type { ClusterState, Member } from '../cluster/types.ts';
import type { Doc, ShardStore } from '../documents/segment.ts';
import type { BulkAction } from '../rest/bulk-body.ts';
import type { SearchRequest, ShardResult } from '../search/search.ts';
import type { TransportResponse, Message, Problem, ShardStats, WriteOp, WriteResult } from './messages.ts';
import type { Settings } from './settings.ts';

export interface Options {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly place: ServerConfig;
  readonly settings: Settings;
}

/** Whom to answer: another member on its connection, or this one itself. */
export type ReplyTo =
  | { readonly socket: string; readonly exchange: EventId; readonly id: number }
  | { readonly then: Continuation };

/** What an answer is for. */
export type Continuation =
  | { readonly for: 'peers'; readonly address: string }
  | { readonly for: 'vote'; readonly term: number }
  | { readonly for: 'publish'; readonly member: string; readonly address: string; readonly version: number }
  | { readonly for: 'check'; readonly member: string; readonly run: string }
  | { readonly for: 'join' }
  | { readonly for: 'nothing' }
  | { readonly for: 'recovery'; readonly key: string; readonly allocation: string }
  | {
      readonly for: 'replica';
      readonly write: number;
      readonly index: string;
      readonly shard: number;
      readonly allocation: string;
    }
  /** An index that documents wait for, or fields of it. */
  | { readonly for: 'bulk-index'; readonly work: number; readonly index: string }
  /** A piece of a client's request. */
  | { readonly for: 'work'; readonly work: number; readonly piece: number };

/** A connection to another member. */
export interface Peer {
  readonly isOpen: boolean;
  /** Said before it was open. */
  readonly waiting: readonly Message[];
  /** Empty until it has said its name. */
  readonly name: string;
}

export interface Call {
  readonly address: string;
  readonly then: Continuation;
}

/** A copy of a shard on this member's disk. */
export interface OwnShard {
  readonly allocation: string;
  readonly store: ShardStore;
  /** Its documents are still on their way: what comes meanwhile waits. */
  readonly isRecovering: boolean;
  readonly late: readonly Doc[];
}

/** A bulk request for one shard, in the queue of the thread pool `write`. */
export interface WriteJob {
  readonly index: string;
  readonly shard: number;
  readonly ops: readonly WriteOp[];
  readonly refreshes: boolean;
  readonly replyTo: ReplyTo;
}

/** Written here, and not yet by all replicas. */
export interface Replicating {
  readonly replyTo: ReplyTo;
  readonly results: readonly WriteResult[];
  readonly waitingFor: number;
}

export interface BulkItem {
  readonly action: BulkAction;
  readonly index: string;
  readonly op: WriteOp;
  /** Null until it is done. */
  readonly result: WriteResult | Problem | null;
  /** Number of the piece that it is part of; 0: it waits. */
  readonly piece: number;
}

/** A client's request that needs others. */
export type Work =
  | {
      readonly kind: 'bulk';
      readonly asked: IncomingWebRequest;
      readonly sinceUs: number;
      readonly items: readonly BulkItem[];
      readonly lastPiece: number;
      /** Indices of which the master was asked for something. */
      readonly wanted: readonly string[];
      readonly refreshes: boolean;
      /** One document by its own address: the answer is its result alone. */
      readonly isSingle: boolean;
    }
  | {
      readonly kind: 'search';
      readonly asked: IncomingWebRequest;
      readonly sinceUs: number;
      readonly request: SearchRequest;
      readonly isCount: boolean;
      readonly isTotalExact: boolean;
      readonly shards: readonly SearchedShard[];
    }
  | { readonly kind: 'task'; readonly asked: IncomingWebRequest; readonly answer: JsonObject }
  | {
      readonly kind: 'gather';
      readonly asked: IncomingWebRequest;
      readonly waitingFor: number;
      readonly found: readonly (readonly [member: string, answer: TransportResponse])[];
      readonly members: readonly string[];
    };

export interface SearchedShard {
  readonly index: string;
  readonly shard: number;
  /** Members that were asked for it. */
  readonly tried: readonly string[];
  readonly result: ShardResult | Problem | null;
}

export type Stats = Readonly<Record<string, ShardStats>>;

/** A change on its way to the others. */
export interface Publication {
  readonly state: ClusterState;
  readonly acknowledged: readonly string[];
  readonly failed: readonly string[];
  readonly replies: readonly (readonly [ReplyTo, TransportResponse])[];
}

export interface WaitingTask {
  readonly task: Task;
  readonly replyTo: ReplyTo;
}

export interface ElasticState {
  readonly phase: 'serving' | 'ended';
  /** At virtual time 0, since 1970. */
  readonly epochMs: number;
  readonly memberId: string;
  readonly run: string;
  readonly mode: 'candidate' | 'follower' | 'leader';
  /** Name of the master; empty while there is none. */
  readonly leader: string;
  /** The connection on which the master speaks. */
  readonly leaderSocket: string;
  readonly term: number;
  readonly attempts: number;
  readonly votes: readonly Member[];
  /** When it will ask for votes; 0: it has no reason to. */
  readonly electsAtUs: number;
  /** The newest state that came, and the newest that a majority has. */
  readonly accepted: ClusterState | null;
  readonly applied: ClusterState | null;
  readonly tasks: readonly WaitingTask[];
  readonly publication: Publication | null;
  /** Checks that a member left unanswered, one after the other. */
  readonly silent: SmallMap<string, number>;
  readonly isJoining: boolean;
  readonly looking: SmallMap<string, NameLookup>;
  /** By their addresses. */
  readonly peers: SmallMap<string, Peer>;
  readonly calls: SmallMap<number, Call>;
  readonly lastCall: number;
  readonly shards: SortedMap<OwnShard>;
  readonly queue: readonly WriteJob[];
  readonly replicating: SmallMap<number, Replicating>;
  readonly works: SmallMap<number, Work>;
  readonly lastWork: number;
  readonly written: number;
  readonly rejected: number;
}

/** What outlives the process. */
export interface Disk {
  readonly memberId: string;
  readonly term: number;
  readonly accepted: ClusterState | null;
  readonly shards: SortedMap<OwnShard>;
}
