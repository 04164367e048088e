import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isHandshake } from '../../trace/traffic/traffic-log.ts';
import { browserRouteId, routeBetweenNodes } from '../graph/browser-routes.ts';
import { type Graph, laneKey } from '../graph/model.ts';
import type { RequestPosition } from '../graph/messages.ts';

/**
 * Reads where a request of the dashboard's page is: from the browser to a node, from there to the node of its Pod, and on to kube-apiserver, which any other client asks in the same way.
 */
export function dashboardReader(
  trace: TraceWindow,
  graph: Graph,
): (us: number) => readonly RequestPosition[] {
  const browser = graph.nodes.find(({ kind }) => kind === 'browser')?.id;
  if (browser === undefined) return () => [];
  const machineOf = (part: string): string | undefined =>
    graph.anchorOf.get(`kernel/${part.split('/')[1] ?? ''}`);
  /** On which way it is, and in which direction. */
  const wayOf = ({
    from,
    to,
    wire,
    exchange,
  }: HopEvent): Pick<RequestPosition, 'edge' | 'forward'> | undefined => {
    if (wire === 'http') {
      const program = from.startsWith('process/') ? from : to;
      const machine = machineOf(program);
      const edge = machine && graph.edgeOf.get(laneKey(machine, 'kube-apiserver', 'http'));
      return edge ? { edge: edge.id, forward: (edge.a === machine) === (program === from) } : undefined;
    }
    if (from === browser || to === browser) {
      const machine = machineOf(from === browser ? to : from);
      return machine === undefined
        ? undefined
        : { edge: browserRouteId(browser, machine), forward: from === browser };
    }
    const [a, b] = [machineOf(from), machineOf(to)];
    const isOwn = wire === 'packet' && trace.hopById(exchange)?.from === browser;
    return isOwn && a !== undefined && b !== undefined && a !== b
      ? routeBetweenNodes(graph, a, b)
      : undefined;
  };
  const isOfDashboard = (hop: HopEvent, us: number): boolean =>
    [hop.from, hop.to].some(
      (part) =>
        part.startsWith('process/') && trace.dynamicComponents.at(part, us)?.entry.kind === 'dashboard',
    );
  const standOf = (hop: HopEvent, us: number): readonly RequestPosition[] => {
    const way = hop.background || isHandshake(hop) ? undefined : wayOf(hop);
    if (way === undefined) return [];
    const travelled = (us - hop.atUs) / (hop.dueAtUs - hop.atUs);
    return [
      { hop, ...way, share: way.forward ? travelled : 1 - travelled, state: 'flying', way: [way.edge] },
    ];
  };
  return (us) =>
    trace
      .hopsInFlight(us)
      .filter(
        (hop) =>
          hop.wire === 'packet' || (hop.wire === 'http' && hop.role !== 'event' && isOfDashboard(hop, us)),
      )
      .flatMap((hop) => standOf(hop, us));
}
