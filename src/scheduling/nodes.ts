/** The roles and states of nodes that decide what may be suggested for them. */
import { EVICTION_MEMORY_IN_BYTES, nodeResources } from '../kube/pods/node-resources.ts';
import type { ObjectIndex } from '../kube/relations/object-index.ts';
import type { Node, Taint } from '../kube/types/node.ts';
import type { PartId } from '../protocol/ids.ts';
import { HOSTNAME } from './framework/node-info.ts';

export const CORDON_TAINT = 'node.kubernetes.io/unschedulable';

const CONTROL_PLANE_ROLES = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master'];

export const isControlPlane = ({ metadata, spec }: Node): boolean =>
  CONTROL_PLANE_ROLES.some(
    (role) => metadata.labels?.[role] !== undefined || spec.taints?.some(({ key }) => key === role),
  );

const CONDITION_TAINT =
  /^node\.(cloudprovider\.)?kubernetes\.io\/(not-ready|unreachable|\w+-pressure|network-unavailable|out-of-service|unschedulable|uninitialized|shutdown)$/;

/** Autoscalers set these on a node that they remove, and agents on one that is starting. */
const LIFECYCLE_TAINT = /^ToBeDeletedByClusterAutoscaler$|^karpenter\.sh\/|\/agent-not-ready$/;

/** The taint reports the state of the node, so neither tolerating nor removing it is a cure. */
export const isConditionTaint = ({ key }: Taint): boolean =>
  CONDITION_TAINT.test(key) || LIFECYCLE_TAINT.test(key);

/** `dedicated=batch:NoSchedule`. */
export const taintText = ({ key, value, effect }: Taint): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`;

/** Only a world of one cluster has nodes in this range, and only such a world has spare machines. */
const SINGLE_CLUSTER_RANGE = '192.0.2.';
const SPARE_SIZE = { milliCpu: 4000, memoryInBytes: 8 * 2 ** 30 - EVICTION_MEMORY_IN_BYTES, pods: 110 };

/** The node that `add-machine` would add to a simulated cluster with these parts. */
export function spareNodeOf(objects: ObjectIndex, parts: readonly PartId[]): Node | undefined {
  const nodes = objects.list<Node>('nodes').map(({ object }) => object);
  const isSingle = nodes.some(({ status }) =>
    status?.addresses?.some(({ address }) => address.startsWith(SINGLE_CLUSTER_RANGE)),
  );
  const kubelets = parts.filter((part) => /^kubelet\/(?!cp-)/.test(part));
  if (!isSingle || kubelets.length === 0) return undefined;
  const numbers = kubelets.map((part) => Number(/\/node-(\d+)$/.exec(part)?.[1] ?? 0));
  const name = `node-${Math.max(kubelets.length, ...numbers) + 1}`;
  const labels = { [HOSTNAME]: name, 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64' };
  const status = nodeResources(SPARE_SIZE, EVICTION_MEMORY_IN_BYTES);
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, labels }, spec: {}, status };
}
