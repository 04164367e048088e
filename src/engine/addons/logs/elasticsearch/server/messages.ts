/** What members say to each other at port 9300. Bodies are plain data: copies of a shard share its documents. */
import type { Task } from '../cluster/task.ts';
import type { ClusterState, Member } from '../cluster/types.ts';
import type { Doc, ShardStore } from '../documents/segment.ts';
import type { ShardResult, SearchRequest } from '../search/search.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';

export const TRANSPORT_PORT = 9300;

/** Something went wrong, as a client hears of it. */
export interface Problem {
  readonly status: number;
  readonly type: string;
  readonly reason: string;
  readonly index?: string;
}

/** A document to be written or deleted. */
export interface WriteOp {
  readonly id: string;
  readonly source: JsonObject | null;
  readonly sizeInBytes: number;
  /** `create` wants that there is none with this id. */
  readonly isCreate: boolean;
  /** The id was made up for it: there can be none yet, unless it was sent before. */
  readonly isNew: boolean;
}

export interface WriteResult {
  readonly result: 'created' | 'updated' | 'deleted' | 'not_found' | 'conflict';
  readonly seqNo: number;
  readonly version: number;
}

export interface ShardStats {
  readonly docs: number;
  readonly deleted: number;
  readonly sizeInBytes: number;
}

export type TransportRequest =
  | { readonly do: 'find-peers'; readonly name: string; readonly address: string }
  | {
      readonly do: 'vote';
      readonly term: number;
      readonly name: string;
      /** How new its last state is: nobody votes for one that knows less. */
      readonly acceptedTerm: number;
      readonly acceptedVersion: number;
    }
  | { readonly do: 'publish'; readonly state: ClusterState }
  | { readonly do: 'commit'; readonly term: number; readonly version: number }
  | { readonly do: 'check'; readonly term: number; readonly name: string }
  | { readonly do: 'task'; readonly task: Task }
  | {
      readonly do: 'write';
      readonly index: string;
      readonly shard: number;
      readonly ops: readonly WriteOp[];
      readonly refreshes: boolean;
    }
  | {
      readonly do: 'replicate';
      readonly key: string;
      readonly docs: readonly Doc[];
      readonly refreshes: boolean;
    }
  | { readonly do: 'recover'; readonly key: string; readonly seqNo: number }
  | {
      readonly do: 'search';
      readonly index: string;
      readonly shard: number;
      readonly request: SearchRequest;
    }
  | { readonly do: 'refresh'; readonly keys: readonly string[] }
  | { readonly do: 'get'; readonly key: string; readonly id: string }
  | { readonly do: 'stats' };

export interface Peers {
  readonly name: string;
  /** Address of the master; empty when it knows none. */
  readonly leader: string;
  readonly addresses: readonly string[];
}

/** Answers by what was asked. */
export interface TransportResponses {
  readonly 'find-peers': Peers;
  readonly vote: { readonly isGiven: boolean; readonly term: number; readonly member: Member };
  readonly publish: null;
  readonly commit: null;
  readonly check: null;
  readonly task: null;
  readonly write: readonly WriteResult[];
  readonly replicate: null;
  readonly recover: ShardStore;
  readonly search: ShardResult;
  readonly refresh: null;
  readonly get: Doc | null;
  readonly stats: Readonly<Record<string, ShardStats>>;
}

export type TransportResponse = { readonly body: unknown } | { readonly problem: Problem };

export type Message =
  | { readonly says: 'ask'; readonly id: number; readonly ask: TransportRequest }
  | { readonly says: 'answer'; readonly id: number; readonly answer: TransportResponse };
