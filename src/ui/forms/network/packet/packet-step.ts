/** What a step of the packet form shows: which motion, of which request, on which nodes. */
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Service } from '../../../../kube/types/service.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import {
  addressOf,
  type Connection,
  connectionOf,
  isDnsQuery,
  lookupBefore,
  opensRequest,
  requestsUpTo,
} from '../../../trace/traffic/connection.ts';
import { nodeEntryPointsAt } from '../../../trace/traffic/services.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { nodeOf } from '../../../cluster-model/pods/pod-view.ts';
import { servicePortFor, type ServicePortKey } from '../kernel-tables.ts';

export const MODES = ['iptables', 'ipvs', 'nftables'] as const;
export type Mode = (typeof MODES)[number];

const AT_REST = ['network', 'cidr', 'cni', 'rules', 'policy'] as const;
const OF_A_REQUEST = ['dns', 'send', 'dnat', 'route', 'drop', 'snat', 'reply', ...MODES] as const;
export type Part = (typeof AT_REST | typeof OF_A_REQUEST)[number];

export const isMode = (part: string | undefined): part is Mode => MODES.some((mode) => mode === part);

type Source = Pick<StoryStep, 'event' | 'standUs'> & Pick<PacketStep, 'views' | 'subjects'>;

export interface PacketStep {
  readonly part: Part;
  /** The instant whose objects and rules are shown. */
  readonly us: number;
  /** For `dns`, the last query. */
  readonly connection: Connection | undefined;
  /** For `dns`, the address queries of the lookup. */
  readonly queries: readonly Connection[];
  /** While requests from outside keep coming, one for each way that they take. */
  readonly stream: readonly Connection[];
  /** The Service whose rules the kernels show. */
  readonly service: ServicePortKey | undefined;
  /** The nodes that take part. The most important is first. */
  readonly nodes: readonly string[];
  /** The first one chooses the motion. */
  readonly views: readonly string[];
  readonly subjects: readonly string[];
}

/** A request from outside that is younger than this may still be on its way. */
const SETTLED_IN_US = 5_000;
const CANDIDATES_MAX = 12;
const QUERIES_MAX = 4;

export const isTranslated = ({ destination, newDestination }: Connection): boolean =>
  destination !== newDestination;

export const isFromPod = ({ connection }: PacketStep): boolean => Boolean(connection?.client);

/** From one Pod to another Pod's own address. */
export const isDirect = (connection: Connection): boolean =>
  connection.client !== '' && connection.server !== '' && !isTranslated(connection);

export const hasFailed = ({ outcome }: Connection): boolean =>
  outcome !== 'answered' && outcome !== 'waiting';

const settledOf = (latest: readonly HopEvent[], us: number): readonly HopEvent[] =>
  latest.filter(({ atUs }) => atUs < us - SETTLED_IN_US).slice(0, CANDIDATES_MAX);

function streamOf(trace: TraceWindow, own: Connection, us: number): readonly Connection[] {
  const alike = settledOf(requestsUpTo(trace, us), us)
    .map((hop) => connectionOf(trace, hop))
    .filter(
      ({ client, node, destination, outcome }) =>
        client === '' && node === own.node && destination === own.destination && outcome === own.outcome,
    )
    // A packet that ends on its first node leaves no record of its endpoint.
    .filter((one) => isTranslated(one) === isTranslated(own));
  return [...new Map([own, ...alike].map((one) => [one.newDestination, one])).values()];
}

/** The step's own request, or else the latest. Of a stream from outside, the latest that shows the most. */
function requestOf(trace: TraceWindow, { event, standUs }: Source, part: Part): HopEvent | undefined {
  const own = trace.hopById(event);
  if (own !== undefined && opensRequest(own)) return own;
  const latest = requestsUpTo(trace, standUs).filter((hop) => part === 'dns' || !isDnsQuery(hop));
  if (latest[0]?.from !== CLIENTS) return latest[0];
  const settled = settledOf(latest, standUs);
  const isTelling = (hop: HopEvent) => {
    const one = connectionOf(trace, hop);
    return hasFailed(one) === (part === 'drop') && one.serverNode !== one.node;
  };
  return settled.find(isTelling) ?? settled[0] ?? latest[0];
}

/** The Service among the subjects, or else the user's newest. */
function namedService(
  trace: TraceWindow,
  subjects: readonly string[],
  us: number,
): ServicePortKey | undefined {
  const own = trace
    .objectsAt(us, 'services/')
    .filter(({ key, object }) => key !== 'services/default/kubernetes' && !isSystemObject(object as Service));
  const key =
    subjects.find((one) => one.startsWith('services/')) ?? own.sort((a, b) => b.atUs - a.atUs)[0]?.key;
  return key === undefined ? undefined : { key, port: 0 };
}

function stepOfRequest(trace: TraceWindow, step: Source, part: Part) {
  const first = requestOf(trace, step, part);
  if (first === undefined) return undefined;
  const queries =
    part === 'dns'
      ? lookupBefore(trace, first)
          .slice(-QUERIES_MAX)
          .map((hop) => connectionOf(trace, hop))
      : [];
  const connection = part === 'dns' ? queries.at(-1) : connectionOf(trace, first);
  if (connection === undefined) return undefined;
  const { node, serverNode, destination } = connection;
  const isNodeAddress = nodeEntryPointsAt(trace, first.atUs).some(
    ({ address }) => address === addressOf(destination),
  );
  const isStream = connection.client === '' && (part === 'route' || part === 'drop');
  const stream = isStream ? streamOf(trace, connection, step.standUs) : [];
  const nodes = [node, serverNode, ...stream.map((one) => one.serverNode)];
  return {
    connection,
    queries,
    stream,
    service: servicePortFor(trace, destination, isNodeAddress, first.atUs),
    nodes: nodes.filter(Boolean),
  };
}

/** Undefined if the trace has no request for the step. */
export function packetStepOf(trace: TraceWindow, step: Source): PacketStep | undefined {
  const { views, subjects } = step;
  const [name] = views;
  const base = { us: step.standUs, views, subjects };
  const podNodes = subjects.flatMap(
    (key) => (key.startsWith('pods/') && nodeOf(trace.objectAt(key, step.standUs)?.object)) || [],
  );
  const still = AT_REST.find((part) => part === name);
  if (still !== undefined) {
    const isShown = still === 'rules' || subjects.some((one) => one.startsWith('services/'));
    const service = isShown ? namedService(trace, subjects, step.standUs) : undefined;
    return {
      ...base,
      part: still,
      connection: undefined,
      queries: [],
      stream: [],
      service,
      nodes: podNodes,
    };
  }
  const part = OF_A_REQUEST.find((one) => one === name);
  const request = part && stepOfRequest(trace, step, part);
  if (!part || !request) return undefined;
  // A kept connection skips the rules, so there is no choice to stop at.
  const shown = part === 'dnat' && request.connection.isTracked ? 'route' : part;
  return { ...base, ...request, part: shown, nodes: [...new Set([...request.nodes, ...podNodes])] };
}
