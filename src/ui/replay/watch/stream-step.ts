/** An open watch: a write reaches etcd, and its change flows through the connection to the client. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { etcdMessageBehind } from '../command/call-evidence.ts';
import { type Cited, type Evidence, inferred, observed, observedAll } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, firstFitting, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, clamp, type Point, point, rect, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { apiserverPanel, etcdPanel } from '../../forms/parts/panels.ts';
import { nodeNameOfPart } from '../../narration/captions/caption-names.ts';
import {
  bold,
  centred,
  clipped,
  code,
  INK,
  inkOf,
  LINE,
  noteBox,
  paragraph,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { cueOf, type Drawing, type Sketch, type Turn } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { placeOf, verbOf } from '../../story/motions/sender.ts';
import { imageOf, plain, statusField } from '../../story/poses/fields.ts';
import { clientSizeOf } from '../parts/client-size.ts';
import { gridBox } from '../parts/grid.ts';
import { linesBox } from '../parts/lines-box.ts';
import { drawPlaces, foldedHeightOf, foldedNodesWidthOf, INSET } from '../parts/places.ts';
import { type Terminal, terminalPanel } from '../parts/terminal.ts';
import { absencePill, passedGates, REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import {
  endWidthOf,
  fittedValue,
  isTall,
  lettersIn,
  moreRecords,
  recordCard,
  recordRow,
  type RowRoom,
} from '../read/records.ts';
import { namespaceShelves, shelvesOf } from '../read/shelves.ts';
import { isCached, kindsOf, type Source } from '../read/sources.ts';
import { type Change, changedFieldsOf, changedSummaryOf, type Comparison, isMet } from './changes.ts';

const TUBE_WIDTH = 20;
const SERVER_WIDTH_MIN = 400;
const COUNTS = [7, 6, 5, 4, 3, 2, 1];

interface Watch {
  readonly cluster: Snapshot;
  readonly terminal: Terminal;
  readonly goal: string;
  readonly source: Source;
  readonly changes: readonly Change[];
  /** How many changes have arrived. */
  readonly count: number;
  readonly request: Evidence;
  /** The events of those changes, or else of the state at the start. */
  readonly received: readonly HopEvent[];
  readonly closing: HopEvent | undefined;
  /** The request behind the last change. */
  readonly writer: HopEvent | undefined;
  /** The client checks a condition, and does not print the records. */
  readonly isWaiting: boolean;
  readonly isOpen: boolean;
  /** What it waits for, or empty. */
  readonly condition: string;
  readonly comparisons: readonly (Comparison & Cited)[];
  /** The time that has run out, or empty. */
  readonly timeout: string;
  /** Below the output. */
  readonly verdict: Note;
}

/** It has room for the comparison, and for labels below the connection. */
const isRoomy = ({ area }: Sketch): boolean => area.width >= 950;

function changeRow(
  change: Change,
  { cluster, terminal: { t }, goal, isWaiting }: Watch,
  room: RowRoom,
  height: number,
): Box {
  const colour = cluster.colourOf(change.object);
  const field = isWaiting
    ? changedFieldsOf(change, goal, cluster, t)[0]
    : changedSummaryOf(change, cluster, t);
  const [width, size] = [endWidthOf(change, room), Math.min(room.size, room.scale.label)];
  const { was = '', ...now } = field ?? { name: '', value: '', look: 'text' };
  const hasRoom = (was.length + now.value.length + 5) * size * 0.6 < width;
  const end = fittedValue(hasRoom && field ? field : now, colour, width, size, room.scale);
  const name =
    isWaiting && isTall(room, height) && clipped(now.name, size, room.width - end.width - 50, 'var(--t2)');
  const role = change.last || isWaiting ? 'subject' : 'context';
  return recordRow(change, { colour, role }, room, height, row({ gap: 8 }, name, end));
}

/** A failing Pod of the one workload that the client waits for in vain. */
function obstacleBox({ changes: [only, other], comparisons, cluster }: Watch, room: RowRoom): Child {
  if (only === undefined || other || comparisons.every(isMet)) return false;
  const isOwned = (pod: KubeObject): boolean => {
    const owner = cluster.ownerOf(pod);
    return owner !== undefined && [owner, cluster.ownerOf(owner.object)].some((one) => one?.key === only.key);
  };
  const pod = cluster.index
    .list('pods', only.object.metadata.namespace)
    .find(({ object }) => statusField(object)?.tone === 'bad' && isOwned(object));
  if (pod === undefined) return false;
  const fields = [statusField(pod.object) ?? [], plain('image', imageOf(pod.object) ?? '')].flat();
  return recordCard(pod, { colour: cluster.colourOf(pod.object) }, room, fields);
}

function recordsBox(watch: Watch, room: RowRoom, height: number): Box {
  const {
    changes,
    cluster,
    goal,
    source,
    terminal: { t },
  } = watch;
  const [first, second] = changes;
  if (first === undefined) {
    // etcd may hold records that the watch does not cover.
    const { namespace } = source;
    const shelves = namespaceShelves(source, cluster, t).map((shelf) =>
      namespace === ''
        ? shelf
        : { ...shelf, nothing: t('replay.read.noneIn', { namespace, resource: kindsOf(source) }) },
    );
    return { ...shelvesOf(shelves, { ...room, cluster, t, height, isCopy: false }).box, grow: 1 };
  }
  const look = { colour: cluster.colourOf(first.object) };
  const found = obstacleBox(watch, room);
  const obstacle = found && found.height < height * 0.4 && found;
  const rest = height - (obstacle ? obstacle.height + 4 : 0);
  return firstFitting(COUNTS, { height }, (count) => {
    const pitch = clamp(height / changes.length - 4, room.size * 1.6, room.size * 3.2);
    return column(
      { gap: 4, grow: 1, justify: 'centre' },
      moreRecords(changes.slice(0, -count), room.scale, t),
      ...(second
        ? changes.slice(-count).map((change) => changeRow(change, watch, room, pitch))
        : [recordCard(first, look, room, changedFieldsOf(first, goal, cluster, t).slice(0, count), rest)]),
      obstacle,
    );
  });
}

/** From the component that wrote the last change, through kube-apiserver, to etcd. Empty if it is not drawn. */
function writePathOf(sketch: Sketch, { writer }: Watch): readonly Point[] {
  if (writer === undefined || sketch.area.width < 1000) return [];
  const place = placeOf(writer.from);
  const id = place === 'nodes' ? nodeId(nodeNameOfPart(writer.from)) : place;
  if (place === 'client' || sketch.items.every((item) => item.id !== id)) return [];
  const [from, server] = [sketch.rectOf(id), sketch.rectOf('apiserver')];
  const [x, y] = [rightOf(server) - 62, bottomOf(server) - 11];
  const { x: middle, y: level } = centreOf(from);
  const bend = from.x - 9;
  const start =
    place === 'nodes'
      ? [point(from.x, level), point(bend, level), point(bend, y)]
      : [point(middle, from.y), point(middle, y)];
  return [...start, point(x, y), point(x, bottomOf(sketch.rectOf('etcd')))];
}

/** The connection, with the request's label. Returns where a change enters it, and the way back through it. */
function drawTube(
  sketch: Sketch,
  { isOpen, terminal, source, request: evidence }: Watch,
  verb: string,
  turn: Turn,
): readonly [Point, Point, Point] {
  const { scale, isNarrow } = sketch;
  const [client, server, lane] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch.rectOf('lane')];
  const paint = surface(tint(QUIET, 0.14), {
    stroke: isOpen ? 'var(--t2)' : LINE,
    strokeWidth: 1.4,
    radius: 3,
    isGrowing: true,
  });
  const [cue] = spanOf(turn.index, turn.count);
  const label = { ...trailLabel(0, verb, REQUEST_COLOUR, scale, evidence), cue };
  if (isNarrow) {
    const x = rightOf(server) - 34;
    sketch.paint(
      'tube',
      paint,
      rect(x - TUBE_WIDTH / 2, bottomOf(client), TUBE_WIDTH, bottomOf(server) - 12 - bottomOf(client)),
      cue,
    );
    sketch.label('request', label, point(x - TUBE_WIDTH, (bottomOf(client) + server.y) / 2), [1, 0.5]);
    return [point(x, centreOf(server).y), point(x, centreOf(server).y), point(x, bottomOf(client))];
  }
  const [x, { y }] = [server.x + Math.max(scale.subject * 10.6, server.width * 0.48), centreOf(lane)];
  sketch.paint(
    'tube',
    paint,
    rect(rightOf(client), y - TUBE_WIDTH / 2, x + TUBE_WIDTH / 2 - rightOf(client), TUBE_WIDTH),
    cue,
  );
  const top = y - TUBE_WIDTH / 2 - 9;
  sketch.wire('request', [point(rightOf(client), top), point(server.x, top)], {
    colour: REQUEST_COLOUR,
    width: 3,
    evidence,
    span: spanOf(turn.index, turn.count),
  });
  sketch.label('request', label, point((rightOf(client) + server.x) / 2 - 2, top - 8), [0.5, 1]);
  sketch.label('gates', passedGates(2, scale), point(lane.x + 8, y), [0, 0.5]);
  if (!isCached(source)) return [point(x, y - TUBE_WIDTH / 2), point(x, y), point(rightOf(client), y)];
  const cache = row(
    { padding: [3, 8], paint: { ...INSET, stroke: QUIET } },
    bold(terminal.t('replay.read.cache'), scale.label),
  );
  sketch.label('watch-cache', cache, point(x, y), [0.7, 0.5]);
  return [point(x, y - cache.height / 2 - 2), point(x - cache.width * 0.7 - 2, y), point(rightOf(client), y)];
}

/** The watch cache alone has answered, so the response is labelled below the connection. */
const isAnsweredAtOnce = ({ isWaiting, count, source }: Watch, sketch: Sketch): boolean =>
  isWaiting && count === 0 && isCached(source) && isRoomy(sketch);

/** Below the connection: the `response`, and then the last step of a watch that the client has closed. */
function drawClose(
  sketch: Sketch,
  { closing, terminal: { t } }: Watch,
  index: number,
  response: Child,
): void {
  if (!(closing || response) || !isRoomy(sketch)) return;
  const [client, server, lane] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch.rectOf('lane')];
  const close =
    closing && trailLabel(index, t('replay.watch.close'), REQUEST_COLOUR, sketch.scale, observed(closing));
  sketch.label(
    'response',
    column({ gap: 4, align: 'centre' }, response, close && { ...close, cue: spanOf(index - 1, index)[1] }),
    point((rightOf(client) + server.x) / 2, centreOf(lane).y + TUBE_WIDTH / 2 + 4),
    [0.5, 0],
  );
}

function drawTrails(sketch: Sketch, watch: Watch, verb: string): void {
  const {
    changes,
    count: n,
    cluster,
    writer,
    received,
    isWaiting,
    terminal: { t },
  } = watch;
  const [server, etcd, { isNarrow, scale }] = [sketch.rectOf('apiserver'), sketch.rectOf('etcd'), sketch];
  const path = writePathOf(sketch, watch);
  const count = path.length > 0 ? 3 : 2;
  const [corner, start, end] = drawTube(sketch, watch, verb, { index: 0, count });
  const y = isNarrow ? (bottomOf(server) + etcd.y) / 2 : (bottomOf(etcd) + server.y) / 2;
  if (writer && path.length > 0) {
    const at = point((path.at(-1) as Point).x, y + 4);
    sketch.trail('write', path, {
      verb: verbOf(writer),
      colour: INK,
      evidence: observed(writer),
      at,
      index: 1,
      count,
    });
  }
  const last = changes.at(-1);
  const source = point(corner.x, isNarrow ? etcd.y : bottomOf(etcd));
  // The way that a change would take.
  const idle = { colour: QUIET, width: 2.5, isDotted: true, span: spanOf(1, 2) };
  const noChange = absencePill(t('replay.watch.listed'), scale);
  if (last === undefined || (n === 0 && !isWaiting)) {
    const evidence = watch.isOpen ? inferred('next-step', [watch.request]) : undefined;
    sketch.wire('change', [source, corner], { ...idle, evidence, isHeadless: isNarrow });
    sketch.wire('change:sent', [start, end], { ...idle, evidence });
    sketch.label('change', noChange, point(corner.x - 10, y), [1, 0.5]);
    return;
  }
  const [colour, index] = [cluster.colourOf(last.object), count - 1];
  const text = n > 0 ? t('replay.watch.changes', { n }) : t('replay.watch.state');
  const evidence = observedAll(received);
  // The cache has the current state, so etcd sends only changes.
  const isFed = n > 0 || !isCached(watch.source);
  const fed = isFed ? observedAll(received.map(({ id }) => etcdMessageBehind(cluster.trace, id))) : undefined;
  const label = { ...trailLabel(index, text, colour, scale, evidence), cue: spanOf(index, count)[0] };
  const [from, to] = spanOf(index, count);
  const [look, half] = [{ colour, width: 3, isDotted: true }, (from + to) / 2];
  const isAtOnce = isAnsweredAtOnce(watch, sketch);
  sketch.wire('change', [source, corner], {
    ...(fed ? look : idle),
    evidence: fed,
    isHeadless: isNarrow,
    span: [from, half],
  });
  sketch.wire('change:sent', [start, end], { ...look, evidence, span: [half, to] });
  sketch.label('change', isAtOnce ? noChange : label, point(corner.x - 10, y), [1, 0.5]);
  drawClose(sketch, watch, count, isAtOnce && label);
}

/** Wanted beside actual, and the time that has run out. */
function comparisonBox(
  { comparisons, timeout, verdict, terminal: { t } }: Watch,
  { scale }: Sketch,
  width: number,
): Box {
  const { subject, label, padding } = scale;
  const paint = { kind: 'ring', start: 0, share: 1, colour: TONES.bad } as const;
  const ring =
    timeout !== '' &&
    centred(
      { gap: 4, padding: [0, padding] },
      centred({ width: subject * 4, height: subject * 4, paint }, bold(timeout, subject)),
      noteBox(verdict, label),
    );
  const room = width - (ring ? ring.width + 2 * padding : 0);
  const rows = comparisons.map((one) => {
    const colour = TONES[isMet(one) ? 'good' : verdict.tone];
    const valueOf = (value: string, ink: string) =>
      code(elide(value, lettersIn(room * 0.28, subject)), subject, ink);
    const values = [
      valueOf(one.wanted, INK),
      code(isMet(one) ? '=' : '≠', subject, inkOf(colour)),
      row(
        { padding: [0, 6], paint: surface(tint(colour, 0.16), { stroke: colour }) },
        valueOf(one.actual, inkOf(colour)),
      ),
    ];
    const rest = values.reduce(
      (sum, box, i) => sum - Math.max(box.width, i === 1 ? 0 : label * 3) - padding,
      room,
    );
    return [linesBox(one.name, rest, { size: label }, { align: 'start' }), ...values];
  });
  const heading = ['', t('replay.watch.wanted'), '', t('replay.watch.actual')].map((text) =>
    text ? word(text, label, 'var(--t2)') : row({}),
  );
  const [first] = comparisons;
  const grid = first && { ...gridBox([heading, ...rows], padding), evidence: first.evidence };
  return row({ gap: padding }, grid, SPACER, ring);
}

function verdictBox(watch: Watch, sketch: Sketch, width: number, cue: number): Child {
  const [{ verdict, condition, isOpen, timeout }, { t }, { scale, isNarrow }] = [
    watch,
    watch.terminal,
    sketch,
  ];
  const inner = width - 2 * scale.gap;
  const note = row(
    { cue },
    firstFitting([40, 28, 20], { width: inner }, (letters) => noteBox(verdict, scale.label, letters)),
  );
  // The place of the next line.
  if (condition === '' && isOpen)
    return row(
      {
        cue,
        gap: 8,
        padding: scale.gap,
        paint: surface('none', { stroke: QUIET, strokeWidth: 1.5, isDashed: true }),
      },
      row({ width: 9, height: scale.subject, paint: surface(INK, { radius: 1 }) }),
      clipped(verdict.text, isNarrow ? scale.label : scale.subject, inner - 17, 'var(--t2)'),
    );
  if (condition === '') return note;
  const text = t('replay.watch.until', { condition });
  return column(
    { gap: scale.gap, padding: scale.gap, paint: INSET },
    isNarrow ? clipped(text, scale.label, inner, INK) : paragraph(text, scale.subject, inner, INK),
    isRoomy(sketch) && { ...comparisonBox(watch, sketch, inner), cue },
    (!isRoomy(sketch) || timeout === '') && note,
  );
}

export const streamDrawing =
  (watch: Watch): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { cluster, terminal, isOpen } = watch;
    const verb = isOpen && area.width >= 1000 ? terminal.t('replay.watch.open') : 'watch';
    const response = isAnsweredAtOnce(watch, sketch) ? terminal.t('replay.watch.state') : '';
    const inlet = roomFor(sketch, verb, response) - (isNarrow ? 10 : 22);
    const subjects = watch.changes.map(({ object }) => object);
    const free = area.width - 12 - (isNarrow ? 0 : inlet + foldedNodesWidthOf(sketch, { cluster, subjects }));
    const { size, width, isTight } = clientSizeOf(terminal.lines, sketch, free, SERVER_WIDTH_MIN);
    const cue = cueOf({ index: 2, count: 3 }) - 0.05;
    const panel = terminalPanel(
      terminal,
      sketch,
      { width, height: area.height * (isNarrow ? 0.44 : 0.9), size, cue },
      verdictBox(watch, sketch, width - 2 * scale.padding, cue),
    );
    const apiserver = apiserverPanel(
      scale,
      { gap: 4 },
      !isNarrow && row({ id: 'lane', height: TUBE_WIDTH + 8 }),
      !isNarrow && row({ height: 4 }),
    );
    const rise = scale.label + 32;
    const taken =
      apiserver.height + rise + (isNarrow ? panel.height + inlet + 12 : foldedHeightOf(sketch) - 48);
    const room = { width: (isNarrow ? free : free - width) - 2 * scale.padding, size, scale };
    const height = area.height - taken - etcdPanel(scale, {}, row({})).height;
    drawPlaces(sketch, {
      cluster,
      t: terminal.t,
      subjects,
      isTight,
      client: panel,
      // The connection ends beside the latest line.
      clientAt: () => ({ y: centreOf(sketch.rectOf('lane')).y + 28 - panel.height, height: panel.height }),
      apiserver,
      etcd: etcdPanel(scale, { grow: 1 }, recordsBox(watch, room, height)),
      inlet,
      rise,
    });
    drawTrails(sketch, watch, verb);
  };
