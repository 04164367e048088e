/** The ways between nodes: each node's kernel knows where the Pods of all others are, as a routed Pod network has it. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { numberOfIp, parseIp } from '../../../kube/notation/ip-address.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { browserIn } from '../add-ons.ts';
import { type NodeSpec, spareNodesOf, type Topology } from '../topology.ts';

/** Where all Pods' addresses lie: the ranges of the nodes are parts of it, and there are more than 256 of them only in large worlds. */
export const podRangeOf = ({ nodes, network }: Topology): string =>
  network !== undefined
    ? network.podRange
    : nodes.length < 256
      ? '10.244.0.0/16'
      : nodes.length < 3072
        ? '10.240.0.0/12'
        : '10.0.0.0/8';

/** Everyone outside the cluster has this one address (RFC 5737). */
export const CLIENTS_ADDRESS = '198.51.100.7';
export const CLIENTS: PartId = 'clients';

export const kernelOf = ({ name }: Pick<NodeSpec, 'name'>): PartId => `kernel/${name}`;

const HOST_BITS = 8;
const numberOf = (address: string): number | undefined => {
  const bytes = parseIp(address);
  return bytes === undefined ? undefined : numberOfIp(bytes);
};

/** Routes an address to the kernel of the node that has it or its /24 Pod range, or to an add-on's browser. */
export const routesOf = memoizeByIdentity((topology: Topology): ((address: string) => PartId | undefined) => {
  const nodes = [...topology.nodes, ...spareNodesOf(topology)];
  const hosts = new Map<string, PartId>(nodes.map((node) => [node.address, kernelOf(node)] as const));
  const browser = browserIn(topology);
  if (browser !== undefined) hosts.set(browser.address, browser.id);
  const ranges = new Map(
    nodes.map((node) => [(numberOf(firstOf(node.podCidr)) ?? 0) >>> HOST_BITS, kernelOf(node)] as const),
  );
  return (address) => {
    const known = hosts.get(address);
    if (known !== undefined) return known;
    const number = numberOf(address);
    return number === undefined ? undefined : ranges.get(number >>> HOST_BITS);
  };
});

/** What people outside reach: the nodes' own addresses, and none of a Pod or a Service. */
export function externalRoutesOf(topology: Topology): (address: string) => PartId | undefined {
  const nodes = [...topology.nodes, ...spareNodesOf(topology)];
  const hosts = new Map(nodes.map((node) => [node.address, kernelOf(node)] as const));
  return (address) => hosts.get(address);
}

const firstOf = (range: string) => range.slice(0, range.indexOf('/'));
