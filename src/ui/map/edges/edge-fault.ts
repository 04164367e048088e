import { endsOfFault, type Fault, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { useAtPlayhead } from '../../session/hooks.ts';
import type { GraphEdge } from '../graph/graph-edge.ts';
import { SERVICE_CARD_ID } from '../graph/request-path-graph.ts';
import { isSevered } from '../../scene/cluster/model/severed.ts';

export const useEdgeFault = (edge: GraphEdge): string =>
  useAtPlayhead((trace, us) =>
    edgeFaultOf(
      edge,
      trace.faultsAt(us).map(({ fault }) => fault),
    ),
  );

/**
 * `cut`, `delay 20000`, `loss 0.3`, or empty. A fault on only some of what the edge stands for also names its
 * ends and direction: `cut|kernel/node-1|clients|→`. It is a string so that React can compare it.
 */
export function edgeFaultOf(edge: GraphEdge, faults: readonly Fault[]): string {
  const twoWay = faults.filter((fault) => endsOfFault(fault)?.isOneWay !== true);
  if (isSevered(edge.pairs, twoWay)) return 'cut';
  return faults.map((fault) => linkFaultOn(edge, fault)).find((text) => text !== '') ?? '';
}

function linkFaultOn(edge: GraphEdge, fault: Fault): string {
  const ends = endsOfFault(fault);
  if (ends === null) return '';
  const isHere = edge.pairs.some(([a, b]) => isOnLink(fault, a, b));
  if (!isHere && !isAtNode(edge, ends.a) && !isAtNode(edge, ends.b)) return '';
  const link = `|${ends.a}|${ends.b}|${ends.isOneWay ? '→' : '↔'}`;
  const scope = isHere && !ends.isOneWay ? '' : link;
  if (fault.kind === 'delay') return `delay ${fault.delayInUs}${scope}`;
  return fault.kind === 'loss' ? `loss ${fault.share}${scope}` : `cut${link}`;
}

/** On the request path, a node's edge also stands for its Pods' traffic to other nodes. */
const isAtNode = ({ a, pairs }: GraphEdge, part: PartId): boolean =>
  a === SERVICE_CARD_ID && pairs[0]?.[1] === part;
