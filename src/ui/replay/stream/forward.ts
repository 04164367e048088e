/** Three ways to a Pod's port that avoid its Service: opening a port-forward, using one, and kube-apiserver's proxy. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { citeResult } from '../command/call-evidence.ts';
import { factsOf } from '../../../protocol/cited-text.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import { relaySectionsOf, type Section, sectionOf } from './sections.ts';
import { observed, observedAll } from '../../../protocol/evidence.ts';
import { resultOf, resultsOf } from '../../../protocol/program-call.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { bottomOf, lerp, point, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { emptyBlock } from '../../forms/parts/pods.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, code, icon, QUIET, TONES, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { podId } from '../../shapes/things/pod.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import type { Command, Exchange } from '../command/command.ts';
import { readCommand } from '../command/exchanges.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, citedClientOf, type Picture, type Shot } from '../parts/shot.ts';
import { clientPanel } from '../parts/terminal.ts';
import { caption } from '../parts/texts.ts';
import { absencePill, REQUEST_COLOUR } from '../parts/trails.ts';
import { staysOpen, terminalBox, terminalOf } from './output.ts';
import { legsOf, type Path } from './path.ts';
import { podBox, SECONDARY, type ShownRecord, unusedBox } from './pieces.ts';
import {
  hopsAfter,
  kubeletOf,
  originOf,
  podAt,
  podRecordOf,
  type Relay,
  relayOf,
  runtimeOf,
} from './relay.ts';
import { failureShot, routeShots, type Stream } from './route-shots.ts';
import { drawStage, type Rooms, roomsOf } from './stage.ts';

const SECTIONS_TO_RUNTIME = 3;

interface Forward {
  readonly local: string;
  readonly remote: string;
  readonly origin: ShownRecord | undefined;
}

function forwardOf(
  exchange: Exchange | undefined,
  cluster: Snapshot,
  t: Translate,
  wanted?: number,
): Forward {
  const all = exchange ? resultsOf(exchange.run, 'listening') : [];
  const { port = wanted, podPort } = all.find((one) => one.port === wanted) ?? all[0] ?? {};
  return {
    local: String(port ?? ''),
    remote: String(podPort ?? ''),
    origin: exchange && originOf(exchange, cluster, t),
  };
}

const isService = (record: ShownRecord | undefined): boolean => record?.object.kind === 'Service';

function bypassedBox(record: ShownRecord | undefined, t: Translate, { scale, isNarrow }: Sketch): Child {
  if (!record || !isService(record)) return undefined;
  const { clusterIP = '' } = (record.object as Service).spec;
  return unusedBox(
    'service-ip',
    scale,
    row(
      { gap: scale.gap },
      word(isNarrow ? 'Service' : 'Service IP', scale.label, SECONDARY),
      code(clusterIP, scale.label, SECONDARY),
    ),
    row(
      { gap: 5 },
      icon('barrier', scale.label, QUIET),
      bold(t('replay.stream.bypassed'), scale.subject, SECONDARY),
    ),
  );
}

const portContent = (
  pod: Pod,
  cluster: Snapshot,
  { scale, isNarrow }: Sketch,
  rooms: Rooms,
  ...unused: readonly Child[]
): Box =>
  column(
    { gap: isNarrow ? scale.gap : scale.padding },
    ...unused.map((box) => box && row({ justify: 'centre' }, box)),
    podBox(pod, cluster, scale, {
      width: rooms.content - (isNarrow ? scale.subject * 5 : 0),
      height: scale.subject * (isNarrow ? 3.4 : 5.5),
      grow: 1,
    }),
  );

function drawTunnel(
  sketch: Sketch,
  relay: Relay,
  t: Translate,
  { origin, remote }: Forward,
  client: Box,
  path: Partial<Path> & Pick<Path, 'sections'>,
): void {
  const { cluster, node, pod, key, colour, outcome } = relay;
  const rooms = roomsOf(sketch);
  drawStage(sketch, {
    cluster,
    t,
    rooms,
    node,
    client,
    through: 3,
    records: [...(origin ? [origin] : []), podRecordOf(relay)],
    content: portContent(pod, cluster, sketch, rooms, bypassedBox(origin, t, sketch)),
    stations: [kubeletOf(relay), runtimeOf(relay)],
    reached: outcome === 'unreachable' ? 0 : undefined,
    path: {
      colour,
      isTube: true,
      target: outcome === 'unreachable' ? undefined : podId(key),
      port: remote,
      ...path,
    },
  });
}

export function forwardShots(stream: Stream): readonly Shot[] {
  const { exchange, command, cluster, colour, outcome, call, t } = stream;
  if (outcome !== 'reached') return [...routeShots(stream), failureShot(stream)];
  const forward = forwardOf(exchange, cluster, t);
  const { local, remote, origin } = forward;
  const listening = resultOf(exchange.run, 'listening');
  const why = isService(origin) ? 'stream.bypass' : 'stream.forward';
  const terminal = terminalOf(exchange, command, t, colour);
  const atUs = call.response?.dueAtUs ?? answeredAtUs(exchange, command);
  return [
    ...routeShots(stream),
    {
      atUs,
      chapter: 'stream',
      ...(listening
        ? caption('stream.forward', why, factsOf({ local, remote }, citeResult(command, listening)))
        : caption('stream.portTaken', 'stream.portTaken')),
      subjects: [stream.key],
      draw: (sketch) =>
        drawTunnel(
          sketch,
          stream,
          t,
          forward,
          terminalBox(local === '' ? terminal : staysOpen(terminal), sketch, roomsOf(sketch)),
          {
            ...legsOf(t('replay.stream.tunnel'), false, local !== '' && t('replay.stream.accepted')),
            localPort: local,
            // The Pod's port is dialed only when a client connects.
            sections: relaySectionsOf(stream, atUs).slice(0, SECTIONS_TO_RUNTIME),
          },
        ),
    },
  ];
}

/** The exchange of the earlier command that opened the tunnel. */
function openerOf(
  { trace }: Command,
  sent: HopEvent,
  hops: readonly HopEvent[],
  key: string,
): Exchange | undefined {
  const request =
    hops.find(({ to }) => to === KUBECTL)?.exchange ??
    trace.hops.findLast(
      ({ id, from, subject, label }) =>
        id < sent.id && from === KUBECTL && subject === key && subresourceOfLabel(label) === 'portforward',
    )?.id;
  const action = trace
    .causesOf(request ?? 0)
    .find((event) => event.kind === 'note' && event.code === 'root.action');
  return action?.kind === 'note'
    ? readCommand(trace, action)?.exchanges.find(({ kind }) => kind === 'port-forward')
    : undefined;
}

/** Data in an open tunnel has no exchange of its own, so each section's messages are found by their ends. */
function tunnelSectionsOf(
  sent: HopEvent,
  hops: readonly HopEvent[],
  { onward, runtimeCall }: Relay,
): readonly Section[] {
  const connection = hops.find(({ from, wire }) => from === runtimeCall?.to && wire === 'syscall');
  return [sent, onward, runtimeCall, connection].map((request) => ({
    request: observedAll([request]),
    response: observedAll(hops.filter(({ from, to }) => from === request?.to && to === request.from)),
  }));
}

/** The trace has no local connection, so these cite the data that kubectl passes on. */
function drawLocalTrails(
  sketch: Sketch,
  request: string,
  response: string,
  colour: string,
  section: Section | undefined,
): void {
  const [program, client] = [sketch.rectOf('program'), sketch.rectOf('client')];
  const [top, bottom] = [bottomOf(program), client.y];
  for (const [i, verb] of [request, response].entries()) {
    const x = lerp(client.x, rightOf(client), i === 0 ? 0.06 : 0.56);
    const points = [point(x, top), point(x, bottom)];
    const evidence = i === 0 ? section?.request : section?.response;
    if (evidence === undefined) continue;
    sketch.trail(`local:${i}`, i === 0 ? points : points.toReversed(), {
      verb,
      evidence,
      colour: i === 0 ? REQUEST_COLOUR : colour,
      index: i * 2,
      count: 3,
      at: point(x + sketch.scale.subject * 3.6, (top + bottom) / 2),
    });
  }
}

function localBox(program: Box, { local, remote }: Forward, t: Translate, { scale, isNarrow }: Sketch): Box {
  const address = code(`localhost:${local}`, scale.label);
  const target =
    remote !== '' && word(t('replay.stream.forwardsTo', { port: remote }), scale.label, SECONDARY);
  return column(
    {},
    { ...program, id: 'program' },
    row({ height: scale.label + (isNarrow ? 20 : 34) }),
    clientPanel(
      'kubectl port-forward',
      scale,
      { height: isNarrow ? 0 : scale.subject * 5.6 },
      (isNarrow ? row : column)({ gap: scale.gap }, address, target),
    ),
  );
}

const isStatus = ({ verb }: HopEvent): boolean => /^\d{3}$/.test(verb);

export const tunnelPicture: Picture = (exchange, command, t) => {
  const { trace } = command;
  const sent = exchange.hops[0] as HopEvent;
  const hops = hopsAfter(trace, sent);
  const relay = relayOf(trace, hops[1]);
  if (relay === undefined) return [];
  const wanted = resultOf(exchange.run, 'tunnel')?.port;
  const forward = forwardOf(openerOf(command, sent, hops, relay.key), relay.cluster, t, wanted);
  const status = hops.find((hop) => hop.from.startsWith('process/') && isStatus(hop))?.verb;
  const isRefused = hops.some(({ verb }) => verb === 'ECONNREFUSED');
  const terminal = terminalOf(exchange, command, t, relay.colour);
  const colour = status ? relay.colour : TONES.bad;
  const sections = tunnelSectionsOf(sent, hops, relay);
  const failure = isRefused ? 'stream.portClosed' : 'stream.noReply';
  const why = isService(forward.origin) ? 'stream.bypass' : 'stream.tunnel';
  return [
    {
      atUs: answeredAtUs(exchange, command),
      chapter: 'stream',
      ...caption(status ? 'stream.tunnel' : failure, status ? why : failure, {
        client: citedClientOf(exchange, command),
      }),
      subjects: [relay.key],
      draw(sketch) {
        const rooms = roomsOf(sketch);
        const program = terminalBox(terminal, sketch, {
          ...rooms,
          clientHeight: sketch.area.height * (sketch.isNarrow ? 0.26 : 0.6),
        });
        drawTunnel(sketch, relay, t, forward, localBox(program, forward, t, sketch), {
          colour,
          sections,
          fails: status === undefined,
          request: { verb: t('replay.stream.tunnel'), index: 1, count: 3 },
          response: { verb: '', index: 2, count: 3 },
        });
        drawLocalTrails(
          sketch,
          elide(sent.label.split(' ')[0] ?? '', 7),
          status ?? t('replay.stream.error'),
          colour,
          sections[0],
        );
      },
    },
  ];
};

export const proxyPicture: Picture = (exchange, command, t) => {
  const [{ trace }, call] = [command, exchange.calls.at(-1)];
  if (!call?.onward) return [];
  const { onward, attributes, request } = call;
  const cluster = clusterAt(trace, onward.atUs);
  const asked = `${attributes.resource}/${attributes.namespace}/${attributes.name.replace(/^https?:|:[^:]*$/g, '')}`;
  const receiver = hopsAfter(trace, onward).find(
    ({ to, verb }) => to.startsWith('process/') && verb === onward.verb,
  );
  const key = receiver ? cardOfPart(receiver.to) : asked;
  const [pod, object] = [podAt(trace, key, onward.atUs), cluster.get(asked)];
  const record = object && { key: asked, object, field: t('replay.stream.lookedUp') };
  const colour = pod && receiver ? cluster.colourOf(pod) : TONES.bad;
  const terminal = terminalOf(exchange, command, t, colour);
  const why = isService(record) ? 'stream.proxyService' : 'stream.proxy';
  const atUs = answeredAtUs(exchange, command);
  const toNode = sectionOf(trace, onward, atUs);
  const replies = trace.byExchange(onward.id).filter(({ from }) => from === receiver?.to);
  const toPod = receiver ? { request: observed(receiver), response: observedAll(replies) } : toNode;
  return [
    {
      atUs,
      chapter: 'stream',
      ...(receiver ? caption('stream.proxy', why) : caption('stream.proxyFailed', 'stream.proxyFailed')),
      subjects: [key],
      draw(sketch) {
        const [rooms, { scale }] = [roomsOf(sketch), sketch];
        const unused = [absencePill(t('replay.stream.noKubelet'), scale), bypassedBox(record, t, sketch)];
        drawStage(sketch, {
          cluster,
          t,
          rooms,
          node: onward.to.split('/')[1] ?? '',
          client: terminalBox(terminal, sketch, rooms),
          through: 3,
          records: record ? [record] : [],
          content: pod
            ? portContent(pod, cluster, sketch, rooms, ...unused)
            : emptyBlock(podId(key), 'Pod', scale, { width: rooms.content, evidence: observed(onward) }),
          stations: [
            {
              id: 'address',
              symbol: 'proxy',
              name: 'Pod IP',
              ...(pod?.status?.podIP && { note: pod.status.podIP }),
            },
          ],
          path: {
            colour,
            isTube: false,
            target: podId(key),
            sections: [sectionOf(trace, request, atUs), toNode, toPod],
            fails: !receiver,
            ...legsOf(request.verb, false, call.code > 0 && String(call.code)),
          },
        });
      },
    },
  ];
};
