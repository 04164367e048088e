import { endsOfFault, type Fault, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { useAtPlayhead } from '../../session/hooks.ts';
import type { GraphEdge } from '../graph/graph-edge.ts';
import { SERVICE_CARD_ID } from '../graph/request-path-graph.ts';

/**
 * `cut` shuts the link, `delay 20000` slows it, `loss 0.3` takes messages; empty if it is well. Behind a bar stand sender and receiver where only one direction is
 * meant, or another way that ends at the same node: `cut|kernel/node-2|kernel/node-1`. One string, so that it compares.
 */
export function useEdgeFault(edge: GraphEdge): string {
  return useAtPlayhead((trace, us) => {
    for (const { fault } of trace.faultsAt(us)) {
      const said = faultOnEdge(fault, edge);
      if (said !== '') return said;
    }
    return '';
  });
}

/** What one fault does to an edge. Isolation of a part cuts every edge of it. */
function faultOnEdge(fault: Fault, edge: GraphEdge): string {
  const touches = (part: string): boolean => edge.pairs.some(([a, b]) => a === part || b === part);
  if (fault.kind === 'isolate') return touches(fault.part) ? 'cut' : '';
  const ends = endsOfFault(fault);
  if (ends === null) return '';
  const isHere = edge.pairs.some(([a, b]) => isOnLink(fault, a, b));
  if (!isHere && !isAtNode(edge, ends.a) && !isAtNode(edge, ends.b)) return '';
  const way = isHere && !ends.isOneWay ? '' : `|${ends.a}|${ends.b}`;
  if (fault.kind === 'delay') return `delay ${fault.delayInUs}${way}`;
  return fault.kind === 'loss' ? `loss ${fault.share}${way}` : `cut${way}`;
}

/** The road to a node also stands for what its Pods say to those of other nodes: no edge of its own has room for that. */
const isAtNode = ({ a, pairs }: GraphEdge, part: PartId): boolean =>
  a === SERVICE_CARD_ID && pairs[0]?.[1] === part;
