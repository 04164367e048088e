import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { Mapping } from '../documents/mapping.ts';
import type { Member } from './types.ts';

/** What only the master can do: it changes what the cluster agrees on. */
export type Task =
  | { readonly do: 'elected'; readonly members: readonly Member[] }
  | { readonly do: 'join'; readonly member: Member }
  | { readonly do: 'left'; readonly name: string; readonly run: string; readonly why: string }
  | { readonly do: 'create'; readonly index: string; readonly body: JsonObject; readonly isAuto: boolean }
  | { readonly do: 'map'; readonly index: string; readonly mapping: Mapping }
  | { readonly do: 'delete'; readonly indices: readonly string[] }
  | {
      readonly do: 'started' | 'failed';
      readonly index: string;
      readonly shard: number;
      readonly allocation: string;
    }
  | { readonly do: 'template'; readonly name: string; readonly body: JsonObject | null }
  | {
      readonly do: 'index-settings';
      readonly indices: readonly string[];
      readonly settings: Readonly<Record<string, string | null>>;
    }
  | { readonly do: 'settings'; readonly settings: Readonly<Record<string, string | null>> }
  | { readonly do: 'reroute' };
