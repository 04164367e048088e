/** What a cluster of Elasticsearch agrees on. The elected master changes it, the others take it over. */
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { MappingRules } from '../documents/mapping.ts';

export interface Member {
  readonly name: string;
  /** Kept on its disk. */
  readonly id: string;
  /** Another one with every start of its process. */
  readonly run: string;
  /** Where it listens for other members. */
  readonly address: string;
  /** Copies of shards that lay on its disk when it joined: allocation ids by `logs-2026.12.24/0`. */
  readonly held: Readonly<Record<string, string>>;
}

export type WhyUnassigned = 'INDEX_CREATED' | 'NODE_LEFT' | 'REPLICA_ADDED' | 'ALLOCATION_FAILED';

export interface ShardCopy {
  readonly isPrimary: boolean;
  readonly state: 'UNASSIGNED' | 'INITIALIZING' | 'STARTED';
  /** Name of its member; of one that is not assigned, of the last that had it. */
  readonly member: string;
  readonly allocation: string;
  readonly why: WhyUnassigned;
  /** Since when it is not assigned. */
  readonly sinceMs: number;
}

export interface Shard {
  /** The primary first. */
  readonly copies: readonly ShardCopy[];
  /** Allocation ids of copies that have every document that was acknowledged. */
  readonly inSync: readonly string[];
  /** Counts primaries. */
  readonly term: number;
}

export interface Index {
  readonly name: string;
  readonly uuid: string;
  readonly createdAtMs: number;
  readonly refreshInMs: number;
  /** How long the place of a member that left is kept for it. */
  readonly delayInMs: number;
  readonly replicas: number;
  /** `index.blocks.read_only_allow_delete` */
  readonly isReadOnly: boolean;
  readonly rules: MappingRules;
  readonly shards: readonly Shard[];
}

export interface ClusterState {
  readonly uuid: string;
  readonly name: string;
  readonly term: number;
  readonly version: number;
  readonly master: string;
  /** Names of those whose majority decides. */
  readonly voters: readonly string[];
  readonly members: readonly Member[];
  readonly indices: SortedMap<Index>;
  /** Index templates as they were put. */
  readonly templates: SortedMap<JsonObject>;
  /** Persistent settings, flat. */
  readonly settings: Readonly<Record<string, string>>;
}

export const shardKey = (index: string, shard: number): string => `${index}/${shard}`;
