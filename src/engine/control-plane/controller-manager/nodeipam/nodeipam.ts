/**
 * The node IPAM controller: gives each node without a range for its Pods the next free one of the cluster's. Does nothing where the cluster has no range to
 * give out. Models nodeipam/ipam/range_allocator.go and cidrset/cidr_set.go.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import {
  ipOfNumber,
  type IpRange,
  networkOf,
  numberOfIp,
  parseCidr,
} from '../../../../kube/notation/ip-address.ts';
import type { Node } from '../../../../kube/types/node.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { EventSpec } from '../../../client-go/event-recorder.ts';
import type { Change } from '../../../client-go/informer.ts';
import { nextFree } from '../address-range.ts';

/** Each node gets 256 addresses. */
const NODE_PREFIX_LENGTH = 24;

interface ClusterRange {
  /** Its first address as a number. */
  readonly first: number;
  /** How many nodes it has room for. */
  readonly count: number;
}

export interface NodeIpamMemory {
  readonly cluster: ClusterRange | undefined;
  /** Name of the node by place in the cluster's range. */
  readonly taken: SortedMap<string>;
  readonly next: number;
  /** Nodes that were given a range which the cache does not show yet. */
  readonly pending: SortedMap<true>;
}

/** The place that a node is about to get. */
type Lesson = number;

const SIZE = 2 ** (32 - NODE_PREFIX_LENGTH);

/** What a process begins with. Throws when the range is none. */
export function nodeIpamMemory(clusterCidr: string | undefined): NodeIpamMemory {
  const range = clusterCidr === undefined ? undefined : parseCidr(clusterCidr);
  if (clusterCidr !== undefined && (range?.bytes.length !== 4 || range.prefixLength > NODE_PREFIX_LENGTH))
    throw new Error(`clusterCidr is "${clusterCidr}"; write an IPv4 range such as 10.244.0.0/16`);
  const cluster = range && {
    first: numberOfIp(networkOf(range)),
    count: 2 ** (NODE_PREFIX_LENGTH - range.prefixLength),
  };
  return { cluster, taken: SortedMap.empty(), next: 0, pending: SortedMap.empty() };
}

/** The places that a range takes up; a node that brings its own may have more than one, or none within the cluster's. */
function placesOf({ first, count }: ClusterRange, cidr: string): readonly number[] {
  const range: IpRange | undefined = parseCidr(cidr);
  if (range?.bytes.length !== 4) return [];
  const from = Math.floor((numberOfIp(networkOf(range)) - first) / SIZE);
  const length = Math.max(1, 2 ** (NODE_PREFIX_LENGTH - range.prefixLength));
  const start = Math.max(0, from);
  const end = Math.min(count, from + length);
  return Array.from({ length: Math.max(0, end - start) }, (_, i) => start + i);
}

function rangesOf({ spec }: Node): readonly string[] {
  return spec.podCIDRs ?? (spec.podCIDR ? [spec.podCIDR] : []);
}

function observe(memory: NodeIpamMemory, change: Change): Observed<NodeIpamMemory> {
  const { cluster } = memory;
  if (cluster === undefined || change.type === 'synced') return { memory, keys: [] };
  const node = change.object as Node;
  const last = change.type === 'update' ? (change.old as Node) : change.type === 'delete' ? node : undefined;
  const before = last === undefined ? [] : rangesOf(last);
  const now = change.type === 'delete' ? [] : rangesOf(node);
  const keys = change.type !== 'delete' && now.length === 0 ? [change.key] : [];
  if (jsonEqual(before, now)) return { memory, keys };
  let { taken } = memory;
  for (const place of before.flatMap((cidr) => placesOf(cluster, cidr)))
    if (taken.get(String(place)) === change.key) taken = taken.without(String(place));
  for (const place of now.flatMap((cidr) => placesOf(cluster, cidr)))
    taken = taken.with(String(place), change.key);
  return { memory: { ...memory, taken, pending: memory.pending.without(change.key) }, keys };
}

function begun(memory: NodeIpamMemory, key: string, { remember }: Plan): NodeIpamMemory {
  if (remember === undefined) return memory;
  const place = remember as Lesson;
  return {
    ...memory,
    taken: memory.taken.with(String(place), key),
    next: place + 1,
    pending: memory.pending.with(key, true),
  };
}

/** What was not written is free again. */
function settled(memory: NodeIpamMemory, key: string, { mark }: Action, ok: boolean): NodeIpamMemory {
  const place = mark ?? '';
  if (ok || memory.taken.get(place) !== key) return memory;
  return { ...memory, taken: memory.taken.without(place), pending: memory.pending.without(key) };
}

function statusChange({ metadata }: Node, reason: string): EventSpec {
  const { name, uid } = metadata;
  return {
    object: { kind: 'Node', name, uid, apiVersion: 'v1' },
    type: 'Normal',
    reason,
    message: `Node ${name} status is now: ${reason}`,
  };
}

function reconcile(key: string, view: View<NodeIpamMemory>): Plan {
  const { cluster, taken, next, pending } = view.memory;
  const node = cacheOf<Node>(view, 'nodes').get(key);
  if (cluster === undefined || node === undefined || node.metadata.deletionTimestamp) return NOTHING_TO_DO;
  if (rangesOf(node).length > 0 || pending.has(key)) return NOTHING_TO_DO;
  const place = nextFree(next, cluster.count, (at) => taken.has(String(at)));
  if (place === undefined)
    return {
      ...NOTHING_TO_DO,
      events: [statusChange(node, 'CIDRNotAvailable')],
      failure:
        'failed to allocate cidr from cluster cidr at idx:0: CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range',
    };
  const podCIDR = `${ipOfNumber(cluster.first + place * SIZE)}/${NODE_PREFIX_LENGTH}`;
  const action: Action = {
    method: 'PATCH',
    path: `/api/v1/nodes/${key}`,
    contentType: 'application/strategic-merge-patch+json',
    body: { spec: { podCIDR, podCIDRs: [podCIDR] } },
    subject: `nodes/${key}`,
    mark: String(place),
    onFailure: statusChange(node, 'CIDRAssignmentFailed'),
  };
  return { batches: [{ actions: [action] }], saw: [`${podCIDR} is free`], remember: place satisfies Lesson };
}

export const nodeIpamController: Controller<NodeIpamMemory> = {
  name: 'nodeipam',
  workers: 30,
  informers: ['nodes'],
  initial: nodeIpamMemory(undefined),
  observe,
  begun,
  settled,
  reconcile,
};
