/** Reads where each external request is on the request path. */
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { responseCountOfPod, clientsAt } from '../../trace/traffic/responses.ts';
import { serviceForAddress, endpointsAt, servicesAt } from '../../trace/traffic/services.ts';
import { CLIENTS, isTraffic } from '../../trace/traffic/traffic-log.ts';
import type { Depth, Graph } from '../graph/model.ts';
import { legOf } from '../graph/request-path-layout.ts';
import { isRequestPathForm, requestPathEdgeId, SERVICE_CARD_ID } from '../graph/request-path-graph.ts';
import type { RequestPosition } from '../graph/messages.ts';

/** What the road shows at an instant. */
export interface RequestPathReader {
  readonly standsAt: (us: number) => readonly RequestPosition[];
  /** Requests a second of the cluster's time on each of the road's edges. */
  readonly flowsAt: (us: number) => ReadonlyMap<string, number>;
}

const NO_STANDS: readonly RequestPosition[] = [];
const NO_FLOWS: ReadonlyMap<string, number> = new Map();
/** The number on a band is counted anew so often, over the last second: a faster one could not be read. */
const COUNT_EVERY_IN_US = 250_000;
const COUNTED_OVER_IN_US = 1_000_000;

/** Reads where the requests from outside are: one token for each, and at Wire one for every packet. */
export function requestPathReader(trace: TraceWindow, graph: Graph, depth: Depth): RequestPathReader {
  if (!isRequestPathForm(graph.form)) return { standsAt: () => NO_STANDS, flowsAt: () => NO_FLOWS };
  const openerOf = (exchange: EventId): HopEvent | undefined => {
    const opener = trace.hopById(exchange);
    return opener?.from === CLIENTS ? opener : undefined;
  };
  const standOf = (hop: HopEvent, us: number): readonly RequestPosition[] => {
    const entry = openerOf(hop.exchange)?.to ?? '';
    const leg = legOf(graph, hop, entry);
    if (leg === null) return [];
    const way = trace
      .byExchange(hop.exchange)
      .flatMap((one) => (one.atUs <= us ? (legOf(graph, one, entry)?.edge ?? []) : []));
    const isFlying = hop.dueAtUs > us;
    const travelled = isFlying ? (us - hop.atUs) / (hop.dueAtUs - hop.atUs) : 1;
    const share = leg.isInside ? 1 : leg.forward ? travelled : 1 - travelled;
    return [{ hop, edge: leg.edge, forward: leg.forward, share, state: isFlying ? 'flying' : 'held', way }];
  };
  const carriersAt = (us: number): readonly HopEvent[] =>
    depth === 'wire'
      ? trace.hopsInFlight(us).filter((hop) => isTraffic(hop.wire) && openerOf(hop.exchange) !== undefined)
      : trace.traffic.carriersAt(us, (exchange) => openerOf(exchange) !== undefined);
  let known = { untilUs: -1, version: -1, flows: NO_FLOWS };
  return {
    standsAt: (us) => carriersAt(us).flatMap((hop) => standOf(hop, us)),
    flowsAt: (us) => {
      const untilUs = us - (us % COUNT_EVERY_IN_US);
      if (known.untilUs !== untilUs || known.version !== trace.cuts)
        known = { untilUs, version: trace.cuts, flows: countFlows(trace, graph, untilUs) };
      return known.flows;
    },
  };
}

/** From what those who ask and those who answer have counted: of very many requests the page keeps only some. */
function countFlows(trace: TraceWindow, graph: Graph, us: number): ReadonlyMap<string, number> {
  const clients = clientsAt(trace, us);
  const fromUs = Math.max(us - COUNTED_OVER_IN_US, trace.traffic.sinceUs(us));
  if (clients === null || us <= fromUs) return NO_FLOWS;
  const flows = new Map<string, number>();
  const add = (edge: string, count: number): void => {
    const perSecond = (count * 1_000_000) / (us - fromUs);
    if (count > 0) flows.set(edge, (flows.get(edge) ?? 0) + perSecond);
  };
  const before = clientsAt(trace, fromUs);
  add(
    requestPathEdgeId(CLIENTS, SERVICE_CARD_ID),
    clients.sent - (before?.url === clients.url ? before.sent : 0),
  );
  const service = serviceForAddress(servicesAt(trace, us), clients.url);
  for (const { pod, node } of service === undefined ? [] : endpointsAt(trace, us, service)) {
    const machine = graph.anchorOf.get(`kernel/${node}`);
    if (machine !== undefined)
      add(
        requestPathEdgeId(SERVICE_CARD_ID, machine),
        responseCountOfPod(trace, pod, us) - responseCountOfPod(trace, pod, fromUs),
      );
  }
  return flows;
}
