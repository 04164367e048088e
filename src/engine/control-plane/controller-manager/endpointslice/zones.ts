/** What share of the cluster's CPU each zone has, kept up to date node by node. Models SetNodes of endpointslice/topologycache/topologycache.go. */
import { milliValueOf } from '../../../../kube/notation/quantity.ts';
import { isReady } from '../../../../kube/api/ready-condition.ts';
import type { Node } from '../../../../kube/types/node.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import type { ObjectChange } from '../owned-objects.ts';
import { ZONE } from './desired.ts';

interface Capacity {
  readonly nodes: number;
  readonly milliCpu: number;
}

export interface Zones {
  /** Nodes that have no zone or no CPU: one is enough for the shares to mean nothing. */
  readonly unclear: number;
  readonly byName: Readonly<Record<string, Capacity>>;
}

export const NO_ZONES: Zones = { unclear: 0, byName: {} };

/** What a node adds: nothing when it takes no Pods of Services, an empty zone when it is unclear. */
function shareOf(node: Node): { readonly zone: string; readonly milliCpu: number } | undefined {
  const { labels = {} } = node.metadata;
  const isControlPlane =
    'node-role.kubernetes.io/control-plane' in labels || 'node-role.kubernetes.io/master' in labels;
  if (isControlPlane || !isReady(node)) return undefined;
  const milliCpu = milliValueOf(node.status?.allocatable?.['cpu']);
  return { zone: milliCpu > 0 ? (labels[ZONE] ?? '') : '', milliCpu };
}

function counted(zones: Zones, node: Node, by: 1 | -1): Zones {
  const share = shareOf(node);
  if (share === undefined) return zones;
  const { zone, milliCpu } = share;
  if (zone === '') return { unclear: zones.unclear + by, byName: zones.byName };
  const { [zone]: known = { nodes: 0, milliCpu: 0 }, ...others } = zones.byName;
  const now = { nodes: known.nodes + by, milliCpu: known.milliCpu + by * milliCpu };
  return { unclear: zones.unclear, byName: now.nodes === 0 ? others : { ...others, [zone]: now } };
}

/** The zones after a change of a node; the same object when that did not concern them. */
export function withNode(zones: Zones, change: ObjectChange): Zones {
  const node = change.object as unknown as Node;
  if (change.type === 'add') return counted(zones, node, 1);
  if (change.type === 'delete') return counted(zones, node, -1);
  const old = change.old as unknown as Node;
  return jsonEqual(shareOf(old), shareOf(node)) ? zones : counted(counted(zones, old, -1), node, 1);
}

/** Shares by zone in the order of their names, adding up to 1; undefined while they are not clear or there is only one zone. */
export function sharesOf({ unclear, byName }: Zones): ReadonlyMap<string, number> | undefined {
  const names = Object.keys(byName).sort();
  if (unclear > 0 || names.length < 2) return undefined;
  const cpuOf = (name: string) => (byName[name] as Capacity).milliCpu;
  const total = names.reduce((sum, name) => sum + cpuOf(name), 0);
  return new Map(names.map((name) => [name, cpuOf(name) / total]));
}
