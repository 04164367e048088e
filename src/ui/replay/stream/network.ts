/** A connection from the terminal to a node or a load balancer, or from a shell on a node. It never passes the control plane. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { fact, type Variables } from '../../../protocol/cited-text.ts';
import type { Section } from './sections.ts';
import { citeReports } from '../command/call-evidence.ts';
import { observed, observedAll, stored } from '../../../protocol/evidence.ts';
import type { IngressBackend } from '../../../protocol/addons/ingress.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { resultsOf } from '../../../protocol/program-call.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { emptyBlock } from '../../forms/parts/pods.ts';
import type { Translate } from '../../kit/i18n.ts';
import { code, TONES } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { podId } from '../../shapes/things/pod.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import { connectionOf as tracedConnectionOf } from '../../trace/traffic/connection.ts';
import { CLIENTS, isHandshake } from '../../trace/traffic/traffic-log.ts';
import type { Command, Exchange } from '../command/command.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { absencePill } from '../parts/trails.ts';
import { terminalBox, terminalOf } from './output.ts';
import { legsOf } from './path.ts';
import { podBox, type ShownRecord, smallRecord, type Station, unusedBox } from './pieces.ts';
import { hopsAfter, podAt } from './relay.ts';
import { drawStage, roomsOf } from './stage.ts';

const DEAD_END = 'no-pod';
export const HTTP_METHOD = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$/;

interface Connection {
  readonly cluster: Snapshot;
  /** Where the client connected to. */
  readonly address: string;
  /** The node that it entered by, and the one on which it ended. Empty if it reached none. */
  readonly entry: string;
  readonly node: string;
  readonly service: KeyedObject<Service> | undefined;
  readonly isBalanced: boolean;
  /** The address is the Service's ClusterIP, which only a shell on a node can reach. */
  readonly isInternal: boolean;
  /** The Pod that answered, and a proxy before it, such as an Ingress controller. */
  readonly pod: Pod | undefined;
  readonly key: string;
  readonly proxy: string | undefined;
  /** The Ingress rule that the proxy followed. */
  readonly rule: ShownRecord | undefined;
  /** The Pod that answered is itself an Ingress controller. */
  readonly isController: boolean;
  readonly method: string;
  readonly status: string;
  readonly isRefused: boolean;
  readonly sections: readonly Section[];
}

const nodeOf = (hop: HopEvent | undefined): string => hop?.to.split('/')[1] ?? '';
const balancerOf = ({ status }: Service): string | undefined => status?.loadBalancer?.ingress?.[0]?.ip;

/** The hops of the first connection, up to its response. */
function journeyOf({ hops: [first] }: Exchange, { trace }: Command): readonly HopEvent[] {
  const all = first ? hopsAfter(trace, first).toSorted((a, b) => a.id - b.id) : [];
  const end = all.findIndex((hop) => hop.to === first?.from && !isHandshake(hop));
  return end < 0 ? all : all.slice(0, end + 1);
}

function entranceOf(
  first: HopEvent | undefined,
  { run }: Exchange,
  cluster: Snapshot,
): Pick<Connection, 'address' | 'service' | 'isBalanced' | 'isInternal'> {
  const typed = resultsOf(run, 'network').map(({ host }) => host);
  const sent = (first && tracedConnectionOf(cluster.trace, first).destination) || (typed[0] ?? '');
  const [host, port] = sent.split(':');
  const services = cluster.index.list<Service>('services');
  const balanced = services.find(({ object }) =>
    [host, ...typed].some((ip) => ip !== undefined && ip === balancerOf(object)),
  );
  if (balanced)
    return {
      address: balancerOf(balanced.object) ?? sent,
      service: balanced,
      isBalanced: true,
      isInternal: false,
    };
  const internal =
    first && first.from !== CLIENTS && services.find(({ object }) => object.spec.clusterIP === host);
  const service = services.find(({ object: { spec } }) =>
    spec.ports?.some(({ nodePort }) => String(nodePort) === port),
  );
  return { address: sent, service: internal || service, isBalanced: false, isInternal: Boolean(internal) };
}

/** The rule that an Ingress controller reports for the request. After a later request, it is one that leads to the Pod. */
function ruleOf(
  hops: readonly HopEvent[],
  controller: PartId,
  pod: Pod,
  cluster: Snapshot,
): ShownRecord | undefined {
  const state = cluster.trace.viewStateAt(controller, hops.at(-1)?.dueAtUs ?? cluster.us);
  const { rules = [], latest } = viewStateDetailOf(state, 'ingress') ?? {};
  const isReported = hops.some(({ id }) => id === latest?.exchange);
  const leadsToPod = ({ addresses }: IngressBackend) => addresses.includes(pod.status?.podIP ?? '');
  const rule = rules.find(({ id, backends }) =>
    isReported ? id === latest?.rule : backends.some(leadsToPod),
  );
  const object = cluster.get(rule?.source ?? '');
  if (rule === undefined || object === undefined) return undefined;
  const backend = rule.backends.find(leadsToPod) ?? rule.backends[0];
  const host = rule.host === '*' ? '' : rule.host;
  return { key: rule.source, object, field: `${host}${rule.path} → ${backend?.service.split('/')[1] ?? ''}` };
}

function replyOf(hops: readonly HopEvent[]): Pick<Connection, 'status' | 'isRefused'> {
  const reply = hops.findLast(({ to }) => to === hops[0]?.from)?.verb ?? '';
  const status = /^\d{3}$/.test(reply) ? reply : '';
  return { status, isRefused: ![status, 'SYN-ACK'].includes(reply) };
}

/** To the entry, a proxy, the last node's kernel and the Pod. `received` are the requests that reached a program. */
function sectionsOf(hops: readonly HopEvent[], received: readonly HopEvent[]): readonly Section[] {
  const client = hops[0]?.from;
  const outer = {
    request: observedAll(hops.filter(({ from }) => from === client)),
    response: observedAll([hops.findLast(({ to }) => to === client)]),
  };
  const first = received[0];
  const last = received.at(-1);
  // The kernel itself refuses a connection that no program gets.
  if (first === undefined || last === undefined) return [outer, outer, { request: outer.request }];
  const replyTo = ({ to }: HopEvent) =>
    hops.findLast(({ from, verb }) => from === to && /^\d{3}$/.test(verb));
  const programOf = (hop: HopEvent): Section => ({
    request: observed(hop),
    response: observedAll([replyTo(hop)]),
  });
  const reply = replyTo(last);
  const kernel = {
    request: observedAll([hops.find(({ id }) => id === last.cause)]),
    response: observedAll([hops.find(({ cause }) => cause === reply?.id)]),
  };
  return [outer, ...(first === last ? [] : [programOf(first)]), kernel, programOf(last)];
}

function connectionOf(exchange: Exchange, command: Command): Connection {
  const [{ trace, prompt }, hops] = [command, journeyOf(exchange, command)];
  const cluster = clusterAt(trace, hops[0]?.atUs ?? prompt.atUs);
  const received = hops.filter(({ to, verb }) => to.startsWith('process/') && HTTP_METHOD.test(verb));
  const [first, last] = [received[0], received.at(-1)];
  const key = cardOfPart(last?.to ?? '');
  const [pod, proxy] = [
    podAt(trace, key, cluster.us),
    first && first !== last ? cardOfPart(first.to) : undefined,
  ];
  return {
    cluster,
    ...entranceOf(hops[0], exchange, cluster),
    entry: nodeOf(hops[0]),
    node: nodeOf(last ?? hops[0]),
    key,
    pod,
    proxy,
    rule: pod && first && proxy ? ruleOf(hops, first.to, pod, cluster) : undefined,
    isController: last !== undefined && trace.dynamicComponents.kindAt(last.to, last.atUs) === 'ingress',
    method: first?.verb ?? 'TCP',
    ...replyOf(hops),
    // Without a route there is no packet, and only the program reports its attempt.
    sections:
      hops.length > 0
        ? sectionsOf(hops, received)
        : [{ request: citeReports(command, exchange.run, answeredAtUs(exchange, command)) }],
  };
}

/** The kernel of the node that a request enters by picks the Pod, which may run on another. */
const isPickedElsewhere = ({ entry, node, service, pod, proxy }: Connection): boolean =>
  entry !== node && service !== undefined && pod !== undefined && proxy === undefined;

const kernelOf = ({ pod }: Connection, name: string): Station => ({
  id: 'kernel',
  symbol: 'kernel',
  name,
  ...(pod?.status?.podIP && { note: `→ ${pod.status.podIP}` }),
});

/** The entry and its own kernel get the same packets. */
function drawnSectionsOf(connection: Connection): readonly Section[] {
  const { sections } = connection;
  return isPickedElsewhere(connection) ? sections.with(1, sections[0] as Section) : sections;
}

function proxyOf(key: string, cluster: Snapshot, t: Translate): Station {
  const labels = cluster.get(key)?.metadata.labels;
  const name = labels?.['app.kubernetes.io/name'] ?? labels?.['app'] ?? key.split('/').at(-1) ?? '';
  return {
    id: podId(key),
    evidence: cluster.evidenceOf(key),
    symbol: 'swap',
    name: elide(name, 13),
    note: t('replay.stream.proxyPod'),
  };
}

function outsideOf(connection: Connection, t: Translate): readonly Station[] {
  const { address, entry, service, isBalanced, isInternal, proxy, cluster } = connection;
  if (entry === '') return [];
  const place = service
    ? t(`replay.stream.${isInternal ? 'clusterIp' : 'nodePort'}`, { node: entry })
    : entry;
  const note = isBalanced ? t('replay.stream.balancer') : place;
  return [
    {
      id: 'entry',
      symbol: isBalanced ? 'balancer' : 'node',
      name: address,
      ...(note !== '' && { note: elide(note, 24) }),
    },
    ...(isPickedElsewhere(connection)
      ? [kernelOf(connection, t('replay.stream.kernelOf', { node: entry }))]
      : []),
    ...(proxy ? [proxyOf(proxy, cluster, t)] : []),
  ];
}

function captionOf({
  pod,
  proxy,
  service,
  isBalanced,
  isInternal,
  isRefused,
  entry,
  rule,
  isController,
  status,
}: Connection): readonly [Named<'what'>, Named<'why'>] {
  if (entry === '') return ['stream.noRoute', 'stream.noRoute'];
  if (pod === undefined)
    return [isRefused ? 'stream.closed' : 'stream.dropped', service ? 'stream.noBackend' : 'stream.closed'];
  if (proxy) return rule ? ['stream.ingress', 'stream.ingress'] : ['stream.viaProxy', 'stream.viaProxy'];
  if (isController && Number(status) >= 400) return ['stream.noRule', 'stream.noRule'];
  if (!service) return ['stream.direct', 'stream.direct'];
  if (isInternal) return ['stream.clusterIp', 'stream.clusterIp'];
  return [isBalanced ? 'stream.balanced' : 'stream.nodePort', 'stream.nodePort'];
}

/** A balancer's own address is in no packet that reaches a node. */
function variablesOf(
  { address, entry, service, isBalanced }: Connection,
  { hops: [first] }: Exchange,
): Variables {
  if (first === undefined) return {};
  return {
    address: fact(address, isBalanced && service ? stored(service.key, service.object) : observed(first)),
    node: fact(entry, observed(first)),
  };
}

function contentOf(
  { cluster, pod, service, proxy, entry, rule, address }: Connection,
  t: Translate,
  { scale, isNarrow }: Sketch,
  width: number,
): Box {
  const height = scale.subject * (isNarrow ? 3 : 4.5);
  if (entry === '')
    return column(
      { justify: 'end', width, grow: 1 },
      unusedBox(
        'address',
        { ...scale, gap: scale.padding },
        address !== '' && code(address, scale.subject),
        absencePill(t('replay.stream.noNode'), scale),
      ),
      !isNarrow && row({ height: scale.subject * 2 }),
    );
  const record = proxy ? rule : service && { ...service, field: t('replay.stream.rules') };
  return column(
    { gap: scale.padding },
    record && smallRecord(record, cluster, scale, width),
    pod
      ? podBox(pod, cluster, scale, { width, height, grow: 1 })
      : emptyBlock(DEAD_END, t('replay.stream.noPod'), scale, { width, height, grow: 1 }),
  );
}

/** The exchange with its request, if a program in a shell on a node has sent one that a Pod has received. */
export function withNodeRequest(exchange: Exchange, command: Command): Exchange | undefined {
  const { trace, action, exchanges } = command;
  const hops = trace
    .effectsOf(action.id)
    .filter((event) => event.kind === 'hop')
    .filter(
      ({ from, to, verb }) => from.startsWith('ssh/') && to.startsWith('kernel/') && HTTP_METHOD.test(verb),
    );
  if (hops.length === 0 || exchanges.length > 1) return undefined;
  const own = { ...exchange, hops };
  return connectionOf(own, command).pod && own;
}

export const networkPicture: Picture = (exchange, command, t) => {
  const connection = connectionOf(exchange, command);
  const { cluster, pod, key, node, method, status, isRefused } = connection;
  const colour = pod ? cluster.colourOf(pod) : TONES.bad;
  const terminal = terminalOf(exchange, command, t, colour);
  const through = outsideOf(connection, t);
  const stations =
    node === '' || isPickedElsewhere(connection) ? [] : [kernelOf(connection, t('replay.stream.kernel'))];
  const target = pod ? podId(key) : DEAD_END;
  return [
    {
      atUs: answeredAtUs(exchange, command),
      chapter: 'answer',
      ...caption(...captionOf(connection), variablesOf(connection, exchange)),
      subjects: pod ? [key] : [],
      draw(sketch) {
        const rooms = roomsOf(sketch, through.length > 1 ? 20 : 12.5, 0.55);
        drawStage(sketch, {
          cluster,
          t,
          rooms,
          node,
          client: terminalBox(terminal, sketch, rooms),
          through,
          content: contentOf(connection, t, sketch, rooms.content),
          stations,
          path: {
            colour,
            isTube: false,
            sections: drawnSectionsOf(connection),
            target: node === '' ? undefined : target,
            fails: pod === undefined,
            ...legsOf(method, false, status || (isRefused && t('replay.stream.refused'))),
          },
        });
      },
    },
  ];
};
