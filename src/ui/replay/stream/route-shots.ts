/** The clicks that logs, exec and port-forward have in common: finding the kubelet, and failing there. */
import { fact } from '../../../protocol/cited-text.ts';
import { relaySectionsOf } from './sections.ts';
import { etcdMessageBehind } from '../command/call-evidence.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { allOf, counted, observed, observedAll, stored } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { etcdPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { code, GROUND, inkOf, surface, TONES, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { recordShape, recordTitle } from '../../shapes/things/record.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { statusTextOf } from '../../story/poses/fields.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Command, Exchange } from '../command/command.ts';
import { INSET } from '../parts/places.ts';
import { clientOf, type Shot } from '../parts/shot.ts';
import { clientPanel, commandBox } from '../parts/terminal.ts';
import { caption, type Named } from '../parts/texts.ts';
import { absencePill, REQUEST_COLOUR } from '../parts/trails.ts';
import { terminalBox, terminalOf } from './output.ts';
import { legsOf } from './path.ts';
import { fittedName, lettersIn, nameSizeOf, podBox, SECONDARY, smallRecord, unusedBox } from './pieces.ts';
import { kubeletOf, originOf, podRecordOf, type Relay, relayVariablesOf } from './relay.ts';
import { drawStage, roomsOf } from './stage.ts';

/** A stream to a Pod, with everything that its shots are made from. */
export interface Stream extends Relay {
  readonly call: Call;
  readonly exchange: Exchange;
  readonly command: Command;
  readonly t: Translate;
}

/** The program may go on afterwards, as `kubectl run --rm` does. */
export const endedAtUs = ({ call: { request }, command }: Stream): number =>
  (command.trace.byExchange(request.id).at(-1) ?? request).dueAtUs;

const isLog = ({ attributes }: Call): boolean => attributes.subresource === 'log';

/** Reads skip admission, but a connection to a Pod does not. */
const gatesOf = (call: Call): 2 | 3 => (isLog(call) ? 2 : 3);

const verbOf = (call: Call): string => call.attributes.subresource.replace('portforward', 'tunnel');

function podRecord({ key, pod, colour, node }: Stream, { scale, isNarrow }: Sketch, width: number): Box {
  const field = (name: string, value: Box) =>
    row({ gap: scale.gap }, word(name, scale.label, SECONDARY), SPACER, value);
  const room = width - 2 * scale.padding - scale.subject * 3;
  const subject = nameSizeOf(pod, room, scale);
  return column(
    {
      ...recordShape(key, { colour, ...citePod(pod) }),
      target: { kind: 'record', id: key, label: `${pod.metadata.name} (Pod)` },
      width,
      gap: isNarrow ? scale.gap : scale.gap * 2,
      padding: scale.padding,
    },
    recordTitle({ kind: 'Pod', name: fittedName(pod, room, subject), colour }, { ...scale, subject }, true),
    !isNarrow && field('status', code(elide(statusTextOf(pod), 18), scale.label, SECONDARY)),
    field(
      'nodeName',
      row(
        { id: 'node-name', padding: [2, 8], paint: surface(GROUND, { stroke: colour, strokeWidth: 2 }) },
        code(elide(node, 14), scale.subject * 1.1, inkOf(colour)),
      ),
    ),
  );
}

/** The other Pods that the client could have picked. */
function unpickedBox({ exchange, key, cluster, t }: Stream, { scale }: Sketch, width: number): Child {
  const listed = exchange.allCalls.find(
    ({ attributes }) => attributes.verb === 'list' && attributes.resource === 'pods',
  );
  const others = (listed?.response?.items ?? []).flatMap((item) =>
    `pods/${item}` === key ? [] : (cluster.get(`pods/${item}`) ?? []),
  );
  const size = Math.max(13, scale.label - 2);
  const names = others
    .slice(0, 2)
    .map((pod) => code(fittedName(pod, width - 2 * scale.padding, size), size, SECONDARY));
  const title = word(t('replay.stream.unpicked', { n: others.length }), size, SECONDARY);
  return (
    others.length > 0 && {
      ...unusedBox('unpicked', scale, title, ...names),
      evidence: counted(others.map(citePod)),
    }
  );
}

function openEtcd(stream: Stream, sketch: Sketch, width: number): Box {
  const { call, exchange, cluster, t } = stream;
  const { scale, isNarrow } = sketch;
  const absent = isLog(call) && absencePill(t('replay.stream.noLogs'), scale);
  if (isNarrow)
    return etcdPanel(scale, { note: absent }, podRecord(stream, sketch, width - 2 * scale.padding - 12));
  const [origin, side] = [originOf(exchange, cluster, t), scale.subject * 9.4];
  const left: readonly Child[] = [
    origin && smallRecord(origin, cluster, scale, side),
    origin && unpickedBox(stream, sketch, side),
    absent && row({}, absent),
  ];
  const hasLeft = left.some(Boolean);
  return etcdPanel(
    scale,
    {},
    row(
      { gap: scale.padding },
      hasLeft && column({ width: side, gap: scale.gap }, ...left),
      podRecord(stream, sketch, width - 12 - 2 * scale.padding - (hasLeft ? side + scale.padding : 0)),
    ),
  );
}

function drawLookup(sketch: Sketch, { colour, pod, onward, cluster, t }: Stream, lane: number): void {
  const { scale, isNarrow } = sketch;
  const [value, rise, etcd] = [sketch.rectOf('node-name'), sketch.rectOf('rise'), sketch.rectOf('etcd')];
  const [verb, x] = [
    t('replay.stream.readNode'),
    isNarrow ? rightOf(etcd) - scale.subject : centreOf(value).x,
  ];
  const answer = observedAll([etcdMessageBehind(cluster.trace, onward.id)]);
  const record = citePod(pod).evidence;
  const evidence = answer ? allOf(answer, record) : record;
  const width = trailLabel(1, verb, colour, scale, evidence).width;
  sketch.trail(
    'lookup',
    isNarrow ? [point(x, etcd.y), point(x, rise.y)] : [point(x, bottomOf(value)), point(x, lane - 3)],
    { verb, colour, evidence, index: 1, count: 3, at: point(x - width / 2 - 8, centreOf(rise).y) },
  );
  const call = {
    ...trailLabel(2, t('replay.stream.call'), REQUEST_COLOUR, scale, observed(onward)),
    cue: spanOf(2, 3)[0],
  };
  const outlet = centreOf(sketch.rectOf('outlet'));
  if (isNarrow) sketch.label('call', call, point(lane + 10, centreOf(etcd).y), [0, 0.5]);
  else sketch.label('call', call, point(outlet.x, lane - scale.subject - 4), [0.5, 1]);
}

function requestBox({ call, exchange, command }: Stream, { scale, isNarrow }: Sketch, width: number): Box {
  const [name, room] = [clientOf(exchange), width - 2 * scale.padding];
  const field = (label: string, value: string) =>
    column(
      { padding: [2, scale.gap], paint: INSET },
      word(label, Math.max(13, scale.label - 2), SECONDARY),
      code(elide(value, lettersIn(room - 2 * scale.gap, scale.subject)), scale.subject),
    );
  const container = call.query.get('container');
  return clientPanel(
    name,
    scale,
    { width },
    commandBox({ name, command: command.prompt.text }, scale, room, isNarrow ? 2 : 6),
    field('resource', `pods/${call.attributes.subresource}`),
    container !== null && field('container', container),
  );
}

/** The first click. In a line with several commands, it is beside the point. */
export function routeShots(stream: Stream): readonly Shot[] {
  const { call, exchange, command, cluster, pod, node, t } = stream;
  if (command.exchanges.length > 1) return [];
  const origin = originOf(exchange, cluster, t);
  const usual = isLog(call) ? 'stream.routeLog' : 'stream.route';
  const draw = (sketch: Sketch) => {
    const { scale, isNarrow, area } = sketch;
    const rooms = roomsOf(sketch, 26, 0.46, 4.6);
    const lane = drawStage(sketch, {
      cluster,
      t,
      rooms,
      node,
      client: requestBox(stream, sketch, rooms.client),
      through: gatesOf(call),
      etcd: openEtcd(stream, sketch, isNarrow ? area.width - scale.subject * 7.6 : rooms.plane),
      content: column(
        { justify: 'centre' },
        podBox(pod, cluster, scale, { width: rooms.content, height: scale.subject * (isNarrow ? 3 : 6) }),
      ),
      stations: [{ ...kubeletOf(stream), isBroken: false, note: ':10250' }],
      path: {
        colour: stream.colour,
        isTube: false,
        sections: relaySectionsOf(stream, call.request.dueAtUs),
        request: { verb: verbOf(call), index: 0, count: 3 },
        last: { index: 2, count: 3 },
      },
    });
    drawLookup(sketch, stream, lane);
  };
  return [
    {
      atUs: call.request.dueAtUs,
      chapter: 'request',
      ...caption('stream.route', origin ? 'stream.picked' : usual, {
        ...relayVariablesOf(stream),
        ...(origin && { kind: fact(origin.object.kind, stored(origin.key, origin.object)) }),
      }),
      subjects: [stream.key],
      draw,
    },
  ];
}

function refusalOf({ failure }: Stream): readonly [Named<'what'>, Named<'why'>] {
  if (failure === 'no-previous') return ['stream.noPrevious', 'stream.noPrevious'];
  if (failure === 'not-started') return ['stream.notStarted', 'stream.notStarted'];
  if (failure === 'not-running') return ['stream.notRunning', 'stream.notRunning'];
  return ['stream.refused', 'stream.refused'];
}

/** The request got no further than the kubelet. */
export function failureShot(stream: Stream): Shot {
  const { call, exchange, command, cluster, pod, node, outcome, t } = stream;
  const isUnreachable = outcome === 'unreachable';
  const [what, why] = isUnreachable
    ? (['stream.unreachable', 'stream.unreachable'] as const)
    : refusalOf(stream);
  const terminal = terminalOf(exchange, command, t, stream.colour);
  const hasNoFile = what === 'stream.noPrevious' || what === 'stream.notStarted';
  return {
    atUs: endedAtUs(stream),
    chapter: 'answer',
    ...caption(what, why, relayVariablesOf(stream)),
    subjects: [stream.key],
    draw(sketch) {
      const [rooms, { scale, isNarrow }] = [roomsOf(sketch), sketch];
      const absent = t(what === 'stream.noPrevious' ? 'replay.stream.noPrevious' : 'replay.stream.noFile');
      drawStage(sketch, {
        cluster,
        t,
        rooms,
        node,
        client: terminalBox(terminal, sketch, rooms),
        through: gatesOf(call),
        records: [podRecordOf(stream)],
        content: column(
          { gap: scale.padding, justify: 'centre' },
          podBox(pod, cluster, scale, { width: rooms.content, height: scale.subject * (isNarrow ? 3 : 4.5) }),
          what === 'stream.notRunning' &&
            row({ justify: 'centre' }, absencePill(t('replay.stream.noContainer'), scale)),
          hasNoFile && row({ justify: 'centre' }, absencePill(absent, scale)),
        ),
        stations: [kubeletOf(stream)],
        reached: isUnreachable ? 0 : 1,
        path: {
          colour: TONES.bad,
          isTube: false,
          sections: relaySectionsOf(stream, endedAtUs(stream)),
          fails: isUnreachable,
          ...legsOf(verbOf(call), false, call.code > 0 && t('replay.stream.error')),
        },
      });
    },
  };
}
