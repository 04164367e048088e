/** etcd's gRPC KV, Watch and Lease services, as kube-apiserver uses them. Values are immutable plain data, not bytes. */
import type { EventId, PartId } from '../../protocol/ids.ts';

export interface EtcdKv {
  readonly key: string;
  readonly value: unknown;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: number;
}

export type EtcdCompare = {
  readonly key: string;
  readonly result: 'equal' | 'greater' | 'less' | 'not-equal';
} & (
  | { readonly target: 'mod' | 'create' | 'version' | 'lease'; readonly value: number }
  /** As text: `valueText`. */
  | { readonly target: 'value'; readonly value: string }
);

/** A stored value as bytes would have it: what was put as text is that text, an object its JSON. */
export const valueText = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value);

/** The address of a machine that can run a member. */
export interface EtcdEndpoint {
  readonly part: PartId;
  readonly machine: string;
  readonly address: string;
  readonly peerUrl: string;
  readonly clientUrl: string;
  /** Clients need a certificate from the etcd CA. */
  readonly isTls?: boolean;
}

export interface EtcdMember {
  /** Its number in Raft. Numbers are never reused within a cluster. */
  readonly raftId: number;
  /** In hexadecimal. */
  readonly id: string;
  /** Empty, like `clientUrl`, until the member has started. */
  readonly name: string;
  readonly peerUrl: string;
  readonly clientUrl: string;
  readonly isLearner: boolean;
  /** The part at its peer URL. Empty if there is none. */
  readonly part: PartId;
}

export interface EtcdCluster {
  readonly id: string;
  readonly members: readonly EtcdMember[];
  readonly removed: readonly EtcdMember[];
}

export type EtcdMemberChange =
  | { readonly op: 'add'; readonly peerUrl: string; readonly isLearner: boolean }
  | { readonly op: 'remove' | 'promote'; readonly member: string }
  | { readonly op: 'update'; readonly member: string; readonly peerUrl: string }
  /** A member announces itself when it starts. */
  | { readonly op: 'publish'; readonly member: string; readonly name: string; readonly clientUrl: string };

/** The newest version of every key. */
export interface EtcdSnapshot {
  readonly revision: number;
  readonly kvs: readonly EtcdKv[];
  readonly leases: readonly (readonly [lease: number, ttlInSeconds: number])[];
}

/** What etcdctl asks a member about itself and its cluster: the gRPC services Maintenance, Cluster and Lease. */
export type EtcdAdminRequest =
  | { readonly about: 'status' | 'members' | 'leases' | 'defragment' | 'snapshot' }
  | { readonly about: 'lease'; readonly lease: number }
  /** 0 = the newest revision. */
  | { readonly about: 'hash'; readonly revision: number }
  | { readonly about: 'move-leader'; readonly to: string };

export type EtcdAdminResponse =
  | {
      readonly about: 'status';
      readonly cluster: string;
      readonly member: string;
      /** Empty if there is none. */
      readonly leader: string;
      readonly isLearner: boolean;
      readonly storageVersion: string;
      readonly term: number;
      readonly index: number;
      readonly applied: number;
      readonly sizeInBytes: number;
    }
  | { readonly about: 'members'; readonly cluster: EtcdCluster }
  | { readonly about: 'leases'; readonly leases: readonly number[] }
  | {
      readonly about: 'lease';
      /** Both 0 when there is no such lease. */
      readonly ttlInSeconds: number;
      readonly remainingInSeconds: number;
      readonly keys: readonly string[];
    }
  /** `compacted` 0 = never. */
  | {
      readonly about: 'hash';
      readonly hash: number;
      readonly revision: number;
      readonly compacted: number;
    }
  | { readonly about: 'snapshot'; readonly snapshot: EtcdSnapshot }
  | { readonly about: 'defragment' | 'move-leader' };

export type EtcdOp =
  | { readonly op: 'put'; readonly key: string; readonly value: unknown; readonly lease: number }
  /** `end` empty = one key. */
  | { readonly op: 'delete'; readonly key: string; readonly end: string }
  | {
      readonly op: 'range';
      readonly key: string;
      readonly end: string;
      readonly limit: number;
      readonly revision: number;
    };

export type EtcdRequest =
  | {
      readonly kind: 'range';
      readonly id: number;
      readonly key: string;
      readonly end: string;
      readonly limit: number;
      readonly revision: number;
      readonly serializable: boolean;
      readonly countOnly: boolean;
    }
  | {
      readonly kind: 'txn';
      readonly id: number;
      readonly compare: readonly EtcdCompare[];
      readonly success: readonly EtcdOp[];
      readonly failure: readonly EtcdOp[];
    }
  /** Opens a watch of [key, end) from `startRevision` (0 = from now). */
  | {
      readonly kind: 'watch';
      readonly id: number;
      readonly key: string;
      readonly end: string;
      readonly startRevision: number;
      readonly prevKv: boolean;
    }
  /** `watch` 0: the client closes its stream, with every watch on it. */
  | { readonly kind: 'watch-cancel'; readonly id: number; readonly watch: number }
  | { readonly kind: 'lease-grant'; readonly id: number; readonly ttlInSeconds: number }
  | { readonly kind: 'lease-revoke' | 'lease-keep-alive'; readonly id: number; readonly lease: number }
  | { readonly kind: 'compact'; readonly id: number; readonly revision: number }
  /** Answered with the list of members. */
  | { readonly kind: 'member'; readonly id: number; readonly change: EtcdMemberChange }
  | { readonly kind: 'maintenance'; readonly id: number; readonly question: EtcdAdminRequest };

export type EtcdOpResponse =
  | { readonly op: 'put' }
  | { readonly op: 'delete'; readonly deleted: number }
  | { readonly op: 'range'; readonly kvs: readonly EtcdKv[]; readonly count: number; readonly more: boolean };

/** Carries a cause through Raft. Real etcd has no such field, so it is not shown and adds nothing to a message's size. */
export interface Traced {
  /** The hop of the etcd request that led to this, if any. */
  readonly tracedRequest?: EventId;
}

export interface EtcdEvent extends Traced {
  readonly type: 'PUT' | 'DELETE';
  /** For a DELETE: key and modRevision of the tombstone, value null. */
  readonly kv: EtcdKv;
  readonly prevKv: EtcdKv | null;
}

export type EtcdResponse =
  | {
      readonly kind: 'range';
      readonly id: number;
      readonly revision: number;
      readonly kvs: readonly EtcdKv[];
      readonly count: number;
      readonly more: boolean;
      /** Changes whenever the member's data is replaced, as by a restore. Only the trace depends on it. */
      readonly origin?: string;
    }
  | {
      readonly kind: 'txn';
      readonly id: number;
      readonly revision: number;
      readonly succeeded: boolean;
      readonly responses: readonly EtcdOpResponse[];
    }
  | { readonly kind: 'watch-created'; readonly id: number; readonly revision: number }
  /** Stream message of the watch that request `id` opened; `compactRevision` > 0 ends it. */
  | {
      readonly kind: 'watch-events';
      readonly id: number;
      readonly revision: number;
      readonly events: readonly EtcdEvent[];
      readonly compactRevision: number;
    }
  | {
      readonly kind: 'lease';
      readonly id: number;
      readonly revision: number;
      readonly lease: number;
      readonly ttlInSeconds: number;
    }
  | { readonly kind: 'done'; readonly id: number; readonly revision: number }
  | {
      readonly kind: 'maintenance';
      readonly id: number;
      readonly revision: number;
      readonly facts: EtcdAdminResponse;
    }
  | { readonly kind: 'error'; readonly id: number; readonly message: string };

/** How the error begins that etcd returns for a request that it could not finish in time. */
export const ETCD_TIMED_OUT = 'etcdserver: request timed out';
