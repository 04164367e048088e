/** A connection from the terminal to a node or a load balancer. It never passes the control plane. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { emptyBlock } from '../../forms/parts/pods.ts';
import type { Translate } from '../../kit/i18n.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { podId } from '../../shapes/things/pod.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import { CLIENTS, isHandshake } from '../../trace/traffic/traffic-log.ts';
import type { Command, Exchange } from '../command/exchanges.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { absencePill } from '../parts/trails.ts';
import { terminalBox, terminalOf } from './output.ts';
import { legsOf } from './path.ts';
import { podBox, smallRecord, type Station } from './pieces.ts';
import { hopsAfter, podAt } from './relay.ts';
import { drawStage, roomsOf } from './stage.ts';

const DEAD_END = 'no-pod';

interface Connection {
  readonly cluster: Snapshot;
  /** Where the client connected to. */
  readonly address: string;
  /** The node that it entered by, and the one on which it ended. Empty if it reached none. */
  readonly entry: string;
  readonly node: string;
  readonly service: KeyedObject<Service> | undefined;
  readonly isBalanced: boolean;
  /** The Pod that answered, and a proxy before it, such as an Ingress controller. */
  readonly pod: Pod | undefined;
  readonly key: string;
  readonly proxy: string | undefined;
  readonly method: string;
  readonly status: string;
  readonly isRefused: boolean;
}

const nodeOf = (hop: HopEvent | undefined): string => hop?.to.split('/')[1] ?? '';
const balancerOf = ({ status }: Service): string | undefined => status?.loadBalancer?.ingress?.[0]?.ip;

/** The hops of the first connection, up to its response. */
function journeyOf({ hops: [first] }: Exchange, { trace }: Command): readonly HopEvent[] {
  const all = first ? hopsAfter(trace, first).toSorted((a, b) => a.id - b.id) : [];
  const end = all.findIndex((hop) => hop.to === CLIENTS && !isHandshake(hop));
  return end < 0 ? all : all.slice(0, end + 1);
}

function entranceOf(
  first: HopEvent | undefined,
  line: string,
  cluster: Snapshot,
): Pick<Connection, 'address' | 'service' | 'isBalanced'> {
  const typed: readonly string[] = line.match(/\d+(?:\.\d+){3}/g) ?? [];
  const sent = /→ (\S+)$/.exec(first?.label ?? '')?.[1] ?? typed[0] ?? '';
  const [host, port] = sent.split(':');
  const services = cluster.index.list<Service>('services');
  const balanced = services.find(({ object }) =>
    [host, ...typed].some((ip) => ip !== undefined && ip === balancerOf(object)),
  );
  if (balanced) return { address: balancerOf(balanced.object) ?? sent, service: balanced, isBalanced: true };
  const service = services.find(({ object: { spec } }) =>
    spec.ports?.some(({ nodePort }) => String(nodePort) === port),
  );
  return { address: sent, service, isBalanced: false };
}

function connectionOf(exchange: Exchange, command: Command): Connection {
  const [{ trace, prompt }, hops] = [command, journeyOf(exchange, command)];
  const cluster = clusterAt(trace, hops[0]?.atUs ?? prompt.atUs);
  const received = hops.filter(
    ({ to, verb }) => to.startsWith('process/') && /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$/.test(verb),
  );
  const [first, last] = [received[0], received.at(-1)];
  const key = cardOfPart(last?.to ?? '');
  const reply = hops.findLast(({ to }) => to === CLIENTS)?.verb ?? '';
  return {
    cluster,
    ...entranceOf(hops[0], prompt.text, cluster),
    entry: nodeOf(hops[0]),
    node: nodeOf(last ?? hops[0]),
    key,
    pod: podAt(trace, key, cluster.us),
    proxy: first && first !== last ? cardOfPart(first.to) : undefined,
    method: first?.verb ?? 'TCP',
    status: /^\d{3}$/.test(reply) ? reply : '',
    isRefused: reply !== '' && !/^\d{3}$|^SYN-ACK$/.test(reply),
  };
}

function outsideOf(
  { address, entry, service, isBalanced, proxy, cluster }: Connection,
  t: Translate,
): readonly Station[] {
  const place = service ? t('replay.stream.nodePort', { node: entry }) : entry;
  const note = isBalanced ? t('replay.stream.balancer') : place;
  const labels = cluster.get(proxy ?? '')?.metadata.labels;
  const name = labels?.['app.kubernetes.io/name'] ?? labels?.['app'] ?? proxy?.split('/').at(-1) ?? '';
  return [
    {
      id: 'entry',
      symbol: isBalanced ? 'balancer' : 'node',
      name: address || '?',
      ...(note !== '' && { note: elide(note, 24) }),
    },
    ...(proxy
      ? [
          {
            id: podId(proxy),
            symbol: 'swap',
            name: elide(name, 13),
            note: t('replay.stream.proxyPod'),
          } as const,
        ]
      : []),
  ];
}

function captionOf({
  pod,
  proxy,
  service,
  isBalanced,
  isRefused,
  entry,
}: Connection): readonly [Named<'what'>, Named<'why'>] {
  if (entry === '') return ['stream.noRoute', 'stream.noRoute'];
  if (pod === undefined)
    return [isRefused ? 'stream.closed' : 'stream.dropped', service ? 'stream.noBackend' : 'stream.closed'];
  if (proxy) return ['stream.viaProxy', 'stream.viaProxy'];
  if (!service) return ['stream.direct', 'stream.direct'];
  return [isBalanced ? 'stream.balanced' : 'stream.nodePort', 'stream.nodePort'];
}

function contentOf(
  { cluster, pod, service, proxy, entry }: Connection,
  t: Translate,
  { scale, isNarrow }: Sketch,
  width: number,
): Box {
  const height = scale.subject * (isNarrow ? 3 : 4.5);
  if (entry === '')
    return column(
      { justify: 'centre', align: 'centre', width },
      absencePill(t('replay.stream.noNode'), scale),
    );
  const record = service && !proxy && { ...service, field: t('replay.stream.rules') };
  return column(
    { gap: scale.padding },
    record && smallRecord(record, cluster, scale, width),
    pod
      ? podBox(pod, cluster, scale, { width, height, grow: 1 })
      : emptyBlock(DEAD_END, t('replay.stream.noPod'), scale, { width, height, grow: 1 }),
  );
}

export const networkPicture: Picture = (exchange, command, t) => {
  const connection = connectionOf(exchange, command);
  const { cluster, pod, key, node, address, method, status, isRefused } = connection;
  const colour = pod ? cluster.colourOf(pod) : TONES.bad;
  const own = terminalOf(exchange, command, t, colour);
  const terminal = { ...own, name: /\b(?:curl|wget)\b/.exec(command.prompt.text)?.[0] ?? own.name };
  const through = outsideOf(connection, t);
  const stations: readonly Station[] =
    node === ''
      ? []
      : [
          {
            id: 'kernel',
            symbol: 'kernel',
            name: t('replay.stream.kernel'),
            ...(pod?.status?.podIP && { note: `→ ${pod.status.podIP}` }),
          },
        ];
  const target = pod ? podId(key) : DEAD_END;
  return [
    {
      atUs: answeredAtUs(exchange, command),
      chapter: 'answer',
      ...caption(...captionOf(connection), { address, node: connection.entry }),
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
            target: node === '' ? undefined : target,
            fails: pod === undefined,
            ...legsOf(method, false, status || (isRefused && t('replay.stream.refused'))),
          },
        });
      },
    },
  ];
};
