/** What a packet step lights: nodes, Pods, and the contents of each kernel. */
import { addressOf, type Connection } from '../../../../trace/traffic/connection.ts';
import type { BridgedPod } from './node-pods.ts';
import { isMode, isTranslated, type PacketStep } from './packet-step.ts';
import type { OpenNode } from './picture.ts';

export const isNodeLit = ({ part, nodes, connection }: PacketStep, node: string): boolean =>
  part === 'dnat'
    ? node === connection?.node
    : !isMode(part) && (part === 'send' || nodes.length === 0 || nodes.includes(node));

export function isPodLit(step: PacketStep, row: OpenNode, { view, address }: BridgedPod): boolean {
  const { part, connection, queries, subjects } = step;
  if (subjects.includes(view.key) || part === 'send') return true;
  if (isMode(part) || subjects.some((key) => key.startsWith('pods/') && connection === undefined))
    return false;
  if (part === 'rules') return row.rules?.endpoints.some((one) => addressOf(one) === address) ?? false;
  if (connection === undefined) return !view.isSystem;
  const servers = part === 'dnat' ? [] : [connection, ...queries].map(({ server }) => server);
  return view.key === connection.client || servers.includes(view.key);
}

/** The close-up of a kernel that picks one of several endpoints. */
export const showsChoice = ({ part, connection }: PacketStep, { node, rules }: OpenNode): boolean =>
  part === 'dnat' &&
  connection?.node === node &&
  isTranslated(connection) &&
  (rules?.endpoints.length ?? 0) > 1;

export type KernelView = 'rules' | 'idle-rules' | 'policies' | 'routes' | 'range' | 'none';

function viewAtRest({ part, service, nodes }: PacketStep, row: OpenNode): KernelView {
  if (part === 'cidr' || part === 'cni') return 'range';
  if (service) return 'rules';
  if (row.policies.length > 0) return 'policies';
  return row.node === nodes[0] ? 'routes' : 'none';
}

const isSender = ({ part }: PacketStep, { node, serverNode }: Connection, row: OpenNode): boolean =>
  part === 'reply' ? row.node === serverNode : row.node === node && (part === 'route' || part === 'drop');

export function kernelViewOf(step: PacketStep, row: OpenNode): KernelView {
  const { part, connection, service } = step;
  if (connection === undefined) return viewAtRest(step, row);
  if (part === 'dns' || part === 'snat') return 'none';
  const isFirst = row.node === connection.node;
  const isOnward = part === 'route' || part === 'drop';
  if (isOnward && row.policies.length > 0 && !(isFirst && isTranslated(connection))) return 'policies';
  if (service === undefined) return isSender(step, connection, row) ? 'routes' : 'none';
  const isUsed = part === 'dnat' || isOnward || connection.outcome === 'rejected';
  return isFirst && isUsed ? 'rules' : 'idle-rules';
}
