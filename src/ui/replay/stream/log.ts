/** `kubectl logs`: the kubelet reads the file that the runtime writes. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { countOf } from '../../../protocol/cited-text.ts';
import { citeNodes } from '../parts/places.ts';
import { relaySectionsOf } from './sections.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { allOf, counted, type Evidence, observed, observedAll, stateOf } from '../../../protocol/evidence.ts';
import { type Box, column, firstFitting, row, text } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../diagram/geometry.ts';
import { clipText } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { panel } from '../../forms/parts/panels.ts';
import { code, icon, INK, inkOf, noteBox, QUIET, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { podId } from '../../shapes/things/pod.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import { spanOf } from '../../shapes/timing.ts';
import { type OutputLine, wrapCode } from '../parts/output.ts';
import { answeredAtUs, type Shot } from '../parts/shot.ts';
import type { Terminal } from '../parts/terminal.ts';
import { caption, type Named } from '../parts/texts.ts';
import { staysOpen, terminalBox, terminalOf } from './output.ts';
import { legsOf } from './path.ts';
import { podBox, SECONDARY, stationBox } from './pieces.ts';
import { kubeletOf, podRecordOf, relayVariablesOf, runtimeOf } from './relay.ts';
import { endedAtUs, failureShot, routeShots, type Stream } from './route-shots.ts';
import { drawStage, laneWidthOf, type Rooms, roomsOf } from './stage.ts';

const FILE_ID = 'log-file';
const NODES_MAX = 3;
const PODS_MAX = 2;
const TAIL_MAX = 10;
/** A timestamp would fill the room that a line has. */
const TIMESTAMP = /(?:- - )?\[?\d{2,4}[-/ ]\w{2,3}[-/ ]\d{2,4}[T: ]\d\d:[\d:.,]+(?:Z| \+\d{4}| UTC)?\]?/;

function logTerminalOf({ exchange, command, t, colour, call }: Stream): Terminal {
  const own = terminalOf(exchange, command, t, colour);
  const terminal = call.query.has('follow') && exchange.run.exitCode === undefined ? staysOpen(own) : own;
  if (call.query.has('timestamps')) return terminal;
  const short = (line: OutputLine) =>
    line.colour && line.text.length > 40 ? { ...line, text: line.text.replace(TIMESTAMP, '…') } : line;
  return { ...terminal, lines: terminal.lines.map(short) };
}

/** A terminal shows the end of a long log. */
function tailBox(terminal: Terminal, sketch: Sketch, rooms: Rooms): Box {
  const { lines, t } = terminal;
  const most = Math.min(lines.length, TAIL_MAX);
  const counts = Array.from({ length: Math.max(1, most) }, (_, i) => most - i);
  return firstFitting(counts, { height: rooms.clientHeight }, (count) => {
    const n = lines.length - count;
    const tail = n > 0 ? [{ text: t('replay.stream.earlier', { n }) }, ...lines.slice(n)] : lines;
    return terminalBox({ ...terminal, lines: tail }, sketch, {
      ...rooms,
      clientHeight: Number.POSITIVE_INFINITY,
    });
  });
}

/** Each run of a container has its own file, named after its restart count. */
function fileNameOf({ pod: { status }, call: { query } }: Stream): string {
  const own = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].find(
    ({ name }) => name === (query.get('container') ?? name),
  );
  const isEarlier = query.has('previous') && !own?.state?.waiting;
  return `${Math.max(0, (own?.restartCount ?? 0) - Number(isEarlier))}.log`;
}

/** What the kubelet has read from the file. */
function citeFile(stream: Stream): Evidence | undefined {
  const { request, response } = relaySectionsOf(stream, endedAtUs(stream)).at(-1) ?? {};
  return response ?? request;
}

function fileBox(stream: Stream, { lines }: Terminal, { scale, isNarrow }: Sketch, width: number): Box {
  const style = { size: scale.label, colour: inkOf(stream.colour), isMono: true, isBold: true };
  const [room, rowsMax] = [
    width - 2 * scale.padding,
    (isNarrow ? 2 : 3) - Number(stream.call.query.has('previous')),
  ];
  const tail = lines
    .filter(({ colour }) => colour)
    .slice(-rowsMax)
    .map((line) => wrapCode(line.text.trim(), style, room, isNarrow ? 1 : rowsMax));
  // Fewer whole lines say more than several that are cut.
  const last = tail.filter((_, i) => tail.slice(i).flat().length <= rowsMax + Number(!isNarrow)).flat();
  return column(
    {
      id: FILE_ID,
      evidence: citeFile(stream),
      gap: 2,
      padding: [scale.gap, scale.padding],
      paint: sheetSurface(QUIET, 0.06),
      height: scale.subject * 3.4,
    },
    row(
      { gap: 5 },
      !isNarrow && icon('file', scale.label, SECONDARY),
      code(`/var/log/pods/…/${fileNameOf(stream)}`, scale.label, SECONDARY),
    ),
    stream.call.query.has('previous') &&
      row({}, noteBox({ text: stream.t('replay.stream.previousRun'), tone: 'plain' }, scale.label)),
    ...last.map((line) => text(clipText(line, style, room + 0.02), style)),
    last.length === 0 && word(stream.t('replay.stream.noLines'), scale.label),
  );
}

function captionOf(
  { call: { query }, exchange }: Stream,
  { lines }: Terminal,
): readonly [Named<'what'>, Named<'why'>] {
  if (query.has('previous')) return ['stream.previous', 'stream.previous'];
  if (query.has('follow') && exchange.program === 'kubectl logs') return ['stream.follow', 'stream.follow'];
  // After a pipe or a redirection, an empty screen says nothing about the log.
  const { to } = exchange.run.stdout;
  return to !== 'terminal' || lines.some(({ colour }) => colour)
    ? ['stream.log', 'stream.log']
    : ['stream.emptyLog', 'stream.emptyLog'];
}

function fileShot(stream: Stream): Shot {
  const { exchange, cluster, pod, node, colour, key, t } = stream;
  const [terminal, runtime] = [logTerminalOf(stream), runtimeOf(stream)];
  const containers = [...new Set(exchange.calls.flatMap(({ query }) => query.get('container') ?? []))];
  const all = pod.spec.containers.length + (pod.spec.initContainers?.length ?? 0);
  const params = { name: containers.join(', '), n: containers.length, all };
  // The runtime keeps the log of each container that it runs.
  const evidence =
    stream.runtimeCall && allOf(citePod(pod).evidence, stateOf(stream.runtimeCall.to, cluster.us));
  const note = all > 1 ? t('replay.stream.container', params) : undefined;
  return {
    atUs: endedAtUs(stream),
    chapter: 'stream',
    ...caption(...captionOf(stream, terminal), relayVariablesOf(stream)),
    subjects: [key],
    draw(sketch) {
      const [rooms, { scale, isNarrow }] = [roomsOf(sketch), sketch];
      const gap = row({ height: scale.label * (isNarrow ? 1.5 : 1.9) });
      drawStage(sketch, {
        cluster,
        t,
        rooms,
        node,
        client: tailBox(terminal, sketch, rooms),
        through: 2,
        records: [podRecordOf(stream)],
        absent: t('replay.stream.noLogs'),
        content: column(
          {},
          podBox(pod, cluster, scale, { width: rooms.content, note, grow: 1 }),
          gap,
          row({ justify: 'centre' }, { ...stationBox(runtime, scale), id: 'runtime' }),
          gap,
          fileBox(stream, terminal, sketch, rooms.content),
        ),
        stations: [kubeletOf(stream)],
        path: {
          colour,
          isTube: true,
          sections: relaySectionsOf(stream, endedAtUs(stream)),
          target: FILE_ID,
          ...legsOf(false, t('replay.stream.read'), t('replay.stream.lines')),
        },
      });
      connect(sketch, podId(key), 'runtime', { colour, evidence, verb: 'stdout, stderr', span: [0.24, 0.3] });
      connect(sketch, 'runtime', FILE_ID, {
        colour,
        evidence,
        verb: t('replay.stream.writes'),
        span: [0.28, 0.34],
      });
    },
  };
}

function nodeRow(own: readonly Stream[], { scale, isNarrow }: Sketch, width: number, isFew: boolean): Box {
  const [first] = own as [Stream];
  const { node, cluster, t } = first;
  const shown = own.slice(0, isNarrow ? 1 : PODS_MAX);
  const podRow = (stream: Stream) =>
    row(
      { gap: scale.gap },
      podBox(
        stream.pod,
        cluster,
        { ...scale, subject: scale.label, gap: 2 },
        {
          width: width - scale.label * (isNarrow ? 7.5 : 6.5),
          height: scale.label * (isFew && !isNarrow ? 4.5 : 2),
          grow: 1,
        },
      ),
      stream.outcome === 'reached'
        ? row(
            {
              padding: [scale.gap, scale.padding],
              paint: sheetSurface(QUIET, 0.06),
              evidence: citeFile(stream),
            },
            code(fileNameOf(stream), scale.label, SECONDARY),
          )
        : noteBox({ text: t('replay.stream.error'), tone: 'bad' }, scale.label),
    );
  return panel(
    { ...nodeShape(node), target: nodeTarget(node), padding: [scale.gap, scale.padding] },
    scale,
    row(
      { gap: scale.gap },
      { ...stationBox(kubeletOf(first), { ...scale, subject: scale.label }), id: `kubelet:${node}` },
      nodeTitle(node, scale.label, { lettersMax: 10 }),
      own.length > shown.length && {
        evidence: counted(own.slice(shown.length).map(({ pod }) => citePod(pod))),
        ...word(
          isNarrow ? `+${own.length - 1}` : t('form.pods.more', { n: own.length - shown.length }),
          scale.label,
          SECONDARY,
        ),
      },
    ),
    ...shown.map(podRow),
  );
}

/** Several Pods: one request each, to the kubelet of its own node. */
function fanShot(streams: readonly Stream[]): Shot {
  const [first] = streams as [Stream];
  const { exchange, command, cluster, t } = first;
  // The output does not say which app a line is from.
  const colour = streams.every((one) => one.colour === first.colour) ? first.colour : SECONDARY;
  const byNode = [...groupBy(streams, ({ node }) => node)].toSorted(([a], [b]) => a.localeCompare(b));
  const [shown, terminal] = [byNode.slice(0, NODES_MAX), logTerminalOf({ ...first, colour })];
  const section = {
    request: observedAll(exchange.calls.map(({ request }) => request)),
    response: observedAll(exchange.calls.map(({ response }) => response)),
  };
  // Only the latest requests have a stream.
  const requests = new Map(exchange.calls.map(({ request, onward }) => [onward?.subject, observed(request)]));
  const hidden = byNode.slice(NODES_MAX).map(([node]) => node);
  return {
    atUs: Math.max(answeredAtUs(exchange, command), ...streams.map(endedAtUs)),
    chapter: 'stream',
    ...caption('stream.logs', 'stream.logs', { n: countOf([...requests.values()]) }),
    subjects: [first.key],
    draw(sketch) {
      const [rooms, { scale, isNarrow }] = [roomsOf(sketch), sketch];
      const nodes = column(
        { gap: scale.gap, grow: 1, justify: 'centre' },
        ...shown.map(([, own]) => nodeRow(own, sketch, rooms.content, streams.length <= NODES_MAX)),
        hidden.length > 0 && {
          ...word(t('replay.moreNodes', { n: hidden.length }), scale.label),
          evidence: counted(citeNodes(cluster, hidden)),
        },
      );
      const lane = drawStage(sketch, {
        cluster,
        t,
        rooms,
        node: '',
        client: tailBox(terminal, sketch, rooms),
        through: 2,
        absent: t('replay.stream.noLogs'),
        content: isNarrow ? row({}, row({ width: laneWidthOf(sketch) * 0.8 }), nodes) : nodes,
        stations: [],
        path: {
          colour,
          isTube: false,
          sections: [section],
          request: { verb: `log ×${exchange.calls.length}`, index: 0, count: 2 },
          response: { verb: t('replay.stream.lines'), index: 1, count: 2 },
        },
      });
      const gates = sketch.labels.find(({ id }) => id === 'gates')?.rect ?? sketch.rectOf('apiserver');
      const { x } = centreOf(sketch.rectOf('outlet'));
      for (const [node, own] of shown) {
        const kubelet = sketch.rectOf(`kubelet:${node}`);
        const { y } = centreOf(kubelet);
        const start = isNarrow
          ? [point(lane, bottomOf(gates)), point(lane, y)]
          : [point(rightOf(gates), lane), point(x, lane), point(x, y)];
        sketch.wire(`branch:${nodeId(node)}`, [...start, point(kubelet.x, y)], {
          colour: INK,
          width: 3,
          evidence: observedAll(own.map(({ onward }) => onward)),
          span: spanOf(1, 4),
        });
      }
    },
  };
}

export function logShots(streams: readonly Stream[]): readonly Shot[] {
  const pods = streams.filter(({ key }, i) => streams.findIndex((one) => one.key === key) === i);
  const stream = streams.find(({ outcome }) => outcome === 'reached') ?? streams[0];
  if (stream === undefined) return [];
  if (pods.length > 1) return [fanShot(pods)];
  return [...routeShots(stream), stream.outcome === 'reached' ? fileShot(stream) : failureShot(stream)];
}
