import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isHandshake } from '../../trace/traffic/traffic-log.ts';
import type { Depth, Graph } from '../graph/model.ts';
import { podRouteBetween } from '../graph/pod-routes.ts';
import type { RequestPosition } from '../graph/messages.ts';
import type { RequestPathReader } from './external-requests.ts';
import type { StepFocus } from '../view/subjects.ts';

/** Requests to and from system Pods, mostly DNS queries, are shown only if a lesson step is about them. */
const ASIDE = 'kube-system';
/** A band counts what was answered in the last second, and does so anew as often as its number can be read. */
const COUNT_EVERY_IN_US = 250_000;
const COUNTED_OVER_IN_US = 1_000_000;

/** Two programs in Pods, the one that asks first, and the cards of their nodes. */
interface Pair {
  readonly client: PartId;
  readonly server: PartId;
  readonly from: string;
  readonly to: string;
}

const isProgram = (part: PartId): boolean => part.startsWith('process/');
/** `process/node-1/default/web/nginx` → `node-1`, `default`. */
const partIdSegments = (part: PartId): readonly string[] => part.split('/').slice(1);

const isAside = ({ client, server }: Pair): boolean =>
  [client, server].some((part) => partIdSegments(part)[1] === ASIDE);

const isShown = (hop: HopEvent, pair: Pair, focus: StepFocus | null): boolean =>
  focus === null
    ? !hop.background && !isAside(pair)
    : focus.isAbout(hop) || focus.isBetween(pair.client, pair.server);

interface PodRequestReader extends Pick<RequestPathReader, 'flowsAt'> {
  readonly standsAt: (us: number, focus?: StepFocus | null) => readonly RequestPosition[];
}

/** Reads requests between Pods for a Story: one token for each, from the Pod that asks to the container that answers, and back. */
export function podRequestReader(trace: TraceWindow, graph: Graph, depth: Depth): PodRequestReader {
  const machineOf = (program: PartId): string | undefined =>
    graph.anchorOf.get(`kernel/${partIdSegments(program)[0] ?? ''}`);
  /** Null for what is no request between Pods, or has not found its container yet. */
  const pairOf = (exchange: EventId): Pair | null => {
    const client = trace.hopById(exchange)?.from ?? '';
    if (!isProgram(client)) return null;
    const server = trace
      .byExchange(exchange)
      .find(({ to, from }) => isProgram(to) && to !== client && !isProgram(from))?.to;
    if (server === undefined) return null;
    const [from, to] = [machineOf(client), machineOf(server)];
    return from === undefined || to === undefined ? null : { client, server, from, to };
  };
  const standOf = (hop: HopEvent, us: number, focus: StepFocus | null): readonly RequestPosition[] => {
    const pair = pairOf(hop.exchange);
    if (pair === null || !isShown(hop, pair, focus) || (hop.to === pair.client && hop.dueAtUs <= us))
      return [];
    const rail = podRouteBetween(graph, pair.from, pair.to);
    const way = wayOf(hop, pair);
    const isFlying = hop.dueAtUs > us;
    const travelled = isFlying ? (us - hop.atUs) / (hop.dueAtUs - hop.atUs) : 1;
    const share = way === 'there' ? travelled : way === 'back' ? 1 - travelled : way === 'at-server' ? 1 : 0;
    const isAnswer = way === 'back' || hop.to === pair.client;
    return [
      {
        hop,
        edge: rail.edge,
        forward: rail.forward !== isAnswer,
        share: rail.forward ? share : 1 - share,
        state: isFlying ? 'flying' : 'held',
        way: focus?.hasWire(pair.client, pair.server) ? [] : [rail.edge],
      },
    ];
  };
  if (depth !== 'story') return { standsAt: () => [], flowsAt: () => new Map() };
  const countFlows = (us: number): ReadonlyMap<string, number> => {
    const flows = new Map<string, number>();
    const { hops } = trace.traffic;
    const first = countUpTo(hops, us - COUNTED_OVER_IN_US, (hop) => hop.atUs);
    for (let i = first; i < hops.length && (hops[i] as HopEvent).atUs <= us; i += 1) {
      const hop = hops[i] as HopEvent;
      // What brings the answer to who asked comes once in each request.
      if (!isProgram(hop.to) || hop.background || isHandshake(hop)) continue;
      const pair = pairOf(hop.exchange);
      if (pair === null || isAside(pair) || hop.to !== pair.client) continue;
      const { edge } = podRouteBetween(graph, pair.from, pair.to);
      flows.set(edge, (flows.get(edge) ?? 0) + 1);
    }
    return flows;
  };
  let known = { untilUs: -1, version: -1, flows: new Map<string, number>() as ReadonlyMap<string, number> };
  return {
    standsAt: (us, focus = null) =>
      trace.traffic
        .carriersAt(us, (exchange) => isProgram(trace.hopById(exchange)?.from ?? ''))
        .flatMap((hop) => standOf(hop, us, focus)),
    flowsAt: (us) => {
      const untilUs = us - (us % COUNT_EVERY_IN_US);
      if (known.untilUs !== untilUs || known.version !== trace.cuts)
        known = { untilUs, version: trace.cuts, flows: countFlows(untilUs) };
      return known.flows;
    },
  };
}

/** Between the nodes a message moves; inside one it stands at its Pods. Where both Pods are on one node, it moves between the kernel and the container that answers. */
function wayOf({ from, to }: HopEvent, pair: Pair): 'there' | 'back' | 'at-server' | 'at-client' {
  if (pair.from === pair.to) return to === pair.client ? 'back' : isProgram(to) ? 'there' : 'at-server';
  if (isProgram(from)) return from === pair.client ? 'at-client' : 'at-server';
  if (isProgram(to)) return to === pair.client ? 'at-client' : 'at-server';
  return partIdSegments(from)[0] === partIdSegments(pair.client)[0] ? 'there' : 'back';
}
