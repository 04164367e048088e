/** The Outcome from left to right: records above kube-apiserver, the components that act below it, and then the nodes. */
import { type Box, column } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { standsFor } from '../../forms/parts/panels.ts';
import { bold, centred, FLOOR, icon, INK, type Scale } from '../../shapes/basics.ts';
import { FOLDED_NODE_WIDTH } from '../../shapes/nodes/folded-node.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { etcdShape, etcdTitle } from '../../shapes/things/etcd.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { ACTORS_HEIGHT, actorWidthOf, drawActors, drawIdle, drawStopMark } from './actors.ts';
import { type CardRoom, DETAILS, slotWidthOf } from './cards.ts';
import { drawNodes, nodeWidthsOf, type OpenNode } from './nodes.ts';
import { outputPanel } from './output.ts';
import type { Hop, Stage } from './path.ts';
import {
  drawLine,
  hopId,
  hopLabel,
  isLabelled,
  onNode,
  type Outcome,
  stagePaint,
  type Station,
  stationsOf,
  verdictBox,
} from './pieces.ts';
import { CARD_MARGIN, cardRoomsOf, drawRecords, isBelowHeading } from './records.ts';
import { drawGates, rejectedBox } from './rejected.ts';
import { unregisteredOf } from './result.ts';
import type { Slot } from './entry.ts';
import { type Axis, packed, stretched } from './spread.ts';

interface Plan {
  /** The stages below kube-apiserver, after the controllers that are not on the path. */
  readonly actors: readonly Stage[];
  /** The last stage, if it is on the nodes. */
  readonly tail: Stage | undefined;
  readonly slots: readonly Slot[];
  readonly stations: readonly Station[];
  /** The width that a rejected object takes from the row of the watch labels, or 0. */
  readonly rejected: number;
}

/** The rows of the control plane. */
interface Rows {
  readonly etcd: Rect;
  readonly server: Rect;
  readonly actors: Rect;
  /** The heights of the write labels, of the line through kube-apiserver, and of the watch labels. */
  readonly writeY: number;
  readonly railY: number;
  readonly watchY: number;
}

const PADDING = 6;
const INSET = 16;
/** The room for lines to the left of the nodes. */
const BUS_WIDTH = 46;
/** How much of the width that the path does not need may go to the nodes. */
const NODES_GROWTH = 110;
/** The output's share of the last row, of which a diagnosis needs more. */
const OUTPUT_SHARES = { usual: 0.37, diagnosed: 0.26 } as const;
const IDLE_HEIGHT = 44;
/** Half the room of a line without a label. */
const BARE_HALF = 8;

const clientWidthOf = ({ subject }: Scale): number => Math.max(76, subject * 4.6);
const serverTitle = ({ label }: Scale): Box => panelTitle('apiserver', 'kube-apiserver', label);

function rowsOf(
  { area, scale }: Sketch,
  { actors: { length }, tail, slots, rejected }: Plan,
  footer: number,
  side: number,
): Rows {
  const { subject, label } = scale;
  const x = area.x + clientWidthOf(scale) + 14;
  const width = rightOf(area) - side - PADDING - x;
  const height = area.height - footer - 8 - 2 * PADDING;
  const [actors, server] = [length > 0 ? ACTORS_HEIGHT : IDLE_HEIGHT, label * 3.1 + 8];
  const [least, isWatched] = [label + 27, length + rejected > 0 || tail !== undefined];
  const isSparse = slots.every(({ entries: [first, other] }) => first?.state === 'gone' && !other);
  const wanted = subject * (slots.some(({ entries }) => entries.length > 3) ? 15 : isSparse ? 7 : 10);
  const etcd = Math.min(wanted, height - actors - server - least - (isWatched ? least : 10));
  const free = height - etcd - actors - server;
  const [above, below] = isWatched
    ? [Math.min(80, free / 2), Math.min(80, free / 2)]
    : [Math.min(80, free - 10), 10];
  const y = area.y + PADDING + (free - above - below) / 2;
  const serverY = y + etcd + above;
  return {
    etcd: rect(x, y, width, etcd),
    server: rect(x, serverY, width, server),
    actors: rect(x, serverY + server + below, width, actors),
    writeY: serverY - above / 2 + 3,
    railY: serverY + server - label - 2,
    watchY: serverY + server + below / 2 - 3,
  };
}

function planOf(outcome: Outcome, { label }: Scale): Plan {
  const { stages, others } = outcome.path;
  const tail = stages.find(({ place }) => place === 'nodes');
  const acting = stages.filter((stage, i) => i > 0 && stage !== tail);
  const aside = others ? [others] : [];
  const { slots } = outcome;
  const stations = stationsOf(stages, slots).filter(({ stage, hop }) => hop ?? (!tail || stage !== tail));
  return {
    rejected: rejectedBox(outcome, label)?.width ?? 0,
    actors: [...aside, ...acting],
    tail,
    slots,
    stations: [...aside.map((stage) => ({ stage, slot: -1 })), ...stations],
  };
}

/** `sizes` are the least widths of the slots. */
function axisOf(plan: Plan, sizes: readonly number[], etcd: Rect, outcome: Outcome, scale: Scale): Axis {
  const { actors, tail, slots, stations, rejected } = plan;
  const halfOf = (hop: Hop | undefined) =>
    hop ? (isLabelled(hop, outcome) ? hopLabel(hop, outcome, scale).width / 2 : BARE_HALF) : 0;
  const first = stations.findIndex(({ hop }) => hop);
  // Write labels are in one row and watch labels in another, so only labels of one row need their full widths.
  const clearanceOf = (hop: Hop | undefined, i: number) => {
    const before = stations[i - 1]?.hop;
    if (i <= first) return i < first ? 0 : serverTitle(scale).width + 20 - Math.min(i, 1) * INSET;
    if (hop?.isFork) return halfOf(hop) + 2 * BARE_HALF;
    return (
      (before?.kind === hop?.kind ? halfOf(before) + halfOf(hop) : Math.max(halfOf(before), halfOf(hop))) + 5
    );
  };
  const last = stations.at(-1)?.hop;
  return {
    inset: INSET,
    margin: halfOf(last) * (tail && last?.kind === 'watch' ? 2.1 : 1),
    stations: stations.map(({ stage, hop, slot }, i) => ({
      clearance: clearanceOf(hop, i),
      least: rejected > 0 && hop && stage?.place !== 'client' ? rejected + halfOf(hop) + 12 : 0,
      boxes: [slot, stage ? actors.indexOf(stage) : -1],
    })),
    lanes: [
      {
        start: isBelowHeading(slots, etcd) ? 8 : etcdTitle(scale.label + 2).width + 20,
        gap: 18,
        growth: stations.length > 1 ? 16 : 70,
        sizes: sizes.with(-1, (sizes.at(-1) ?? 0) + 8),
      },
      {
        start: 0,
        gap: 6,
        growth: actors.some(({ place }) => place === 'other') ? Number.POSITIVE_INFINITY : 50,
        sizes: actors.map((stage) => actorWidthOf(stage, scale)),
      },
    ],
  };
}

function drawPlane(sketch: Sketch, { etcd, server, railY, watchY }: Rows, outcome: Outcome): void {
  const { area, scale } = sketch;
  const client = outcome.path.stages[0] as Stage;
  const width = clientWidthOf(scale);
  sketch.fill(column({ ...etcdShape(), padding: [7, 10] }, etcdTitle(scale.label + 2)), etcd);
  sketch.fill(
    column(
      { id: 'apiserver', target: standsFor('kube-apiserver'), paint: panelPaint({}), padding: [4, 10] },
      serverTitle(scale),
    ),
    server,
  );
  drawGates(sketch, point(server.x, railY), watchY + 3, outcome);
  const at = sketch.fill(
    centred(
      { id: 'client', target: standsFor('kubectl'), paint: stagePaint(client, outcome) },
      icon('client', scale.subject, INK),
      bold(client.names[0] ?? '', scale.subject),
    ),
    rect(area.x, railY - scale.subject * 2, width, scale.subject * 4),
  );
  drawStopMark(sketch, client, at, outcome);
}

/** The floor reaches down only behind the components of the control plane. */
function drawFloor(
  sketch: Sketch,
  { etcd, server, actors }: Rows,
  stages: readonly Stage[],
  places: readonly Rect[],
) {
  const isWhole = stages.every(({ place }) => place !== 'other');
  const bottom = bottomOf(isWhole ? actors : server) + PADDING;
  sketch.paint(
    'plane',
    FLOOR,
    rect(etcd.x - PADDING, etcd.y - PADDING, etcd.width + 2 * PADDING, bottom - etcd.y + PADDING),
  );
  for (const [i, { x, width }] of places.entries())
    if (!isWhole && stages[i]?.place !== 'other')
      sketch.paint(
        `plane:${i}`,
        FLOOR,
        rect(x - 5, server.y, width + 10, bottomOf(actors) + PADDING - server.y),
      );
}

/** The watch fans out to the nodes, and their reports merge. */
function drawTailHop(
  sketch: Sketch,
  hop: Hop,
  x: number,
  rows: Rows,
  nodes: readonly OpenNode[],
  outcome: Outcome,
): void {
  const { etcd, railY, writeY, watchY } = rows;
  const [top, isWatch] = [point(x, bottomOf(etcd) - CARD_MARGIN), hop.kind === 'watch'];
  const bus = rightOf(etcd) + (isWatch ? 31 : 15);
  for (const { name, agent } of nodes.filter((one) => one.isWatching || !isWatch)) {
    const own = onNode(hop, name);
    if (own.messages.length === 0) continue;
    const level = centreOf(agent).y + (isWatch ? 7 : -7);
    // A tiny jog would look like a mistake.
    const y = !isWatch && Math.abs(level - railY) < 6 ? railY : level;
    const points = isWatch
      ? [top, point(x, watchY), point(bus, watchY), point(bus, y), point(agent.x, y)]
      : [point(agent.x, y), point(bus, y), point(bus, railY), point(x, railY), top];
    drawLine(sketch, own, outcome, {
      points,
      junction: isWatch ? point(x, railY) : point(x + 2, railY - 2),
      branch: name,
    });
  }
  if (!isLabelled(hop, outcome)) return;
  const label = hopLabel(hop, outcome, sketch.scale);
  const middle = Math.min((x + bus) / 2, rightOf(etcd) + PADDING - label.width / 2);
  sketch.label(hopId(hop), label, isWatch ? point(middle, watchY) : point(x, writeY));
}

/** Without an actor, the hop comes from the client. */
function drawHop(
  sketch: Sketch,
  hop: Hop,
  x: number,
  rows: Rows,
  actor: Rect | undefined,
  outcome: Outcome,
): void {
  const { etcd, railY, writeY, watchY } = rows;
  const [top, junction] = [point(x, bottomOf(etcd) - CARD_MARGIN), point(x, railY)];
  const start = actor ? [point(x, actor.y)] : [point(rightOf(sketch.rectOf('client')), railY), junction];
  const points = hop.kind === 'watch' ? [top, ...start] : [...start, top];
  // The line to the slot beside the chain only branches off.
  const isBranch = outcome.path.hasSide && hop.slot === 0;
  const turn = actor ? junction : point(x - 2, railY - 2);
  drawLine(sketch, hop, outcome, { points, ...(!isBranch && { junction: turn }) });
  if (isLabelled(hop, outcome) && !(hop.isFork && isBranch))
    sketch.label(
      hopId(hop),
      hopLabel(hop, outcome, sketch.scale),
      point(x, hop.kind === 'write' ? writeY : watchY),
    );
}

/** Slots lose detail one at a time until the path fits. The one beside the chain is the first to shrink, and the last to cut names. */
function fittedAxisOf(sketch: Sketch, plan: Plan, etcd: Rect, outcome: Outcome): Axis | undefined {
  const rooms = cardRoomsOf(plan.slots, etcd, sketch, outcome);
  const slots = plan.slots.map((slot, i) => ({
    isSide: slot.isSide,
    widths: Object.values(DETAILS).map((detail) => slotWidthOf(slot, detail, rooms[i] as CardRoom)),
  }));
  for (;;) {
    const axis = axisOf(
      plan,
      slots.map(({ widths: [width = 0] }) => width),
      etcd,
      outcome,
      sketch.scale,
    );
    if (packed(axis).length <= etcd.width) return axis;
    const rankOf = ({ isSide, widths: { length, 0: width = 0 } }: (typeof slots)[number]) =>
      length + (isSide ? (length > 2 ? 1.5 : -0.5) : 0) + width / 10_000;
    const [next] = slots.filter(({ widths }) => widths.length > 1).toSorted((a, b) => rankOf(b) - rankOf(a));
    if (next === undefined) return undefined;
    next.widths.shift();
  }
}

/** Nodes that the path does not reach are drawn if there is room. `left` is their margin. */
function arrangementOf(sketch: Sketch, plan: Plan, footer: number, outcome: Outcome) {
  const { tail } = plan;
  const left = tail ? BUS_WIDTH : 14;
  const hasContents = tail !== undefined || outcome.path.kept.length + unregisteredOf(outcome).length > 0;
  for (const least of tail ? nodeWidthsOf(tail, outcome, sketch.scale) : [FOLDED_NODE_WIDTH, -left]) {
    const { etcd } = rowsOf(sketch, plan, footer, left + least);
    const axis = fittedAxisOf(sketch, plan, etcd, outcome);
    if (axis === undefined) continue;
    const spare = hasContents && least > 0 ? (etcd.width - packed(axis).length) * 0.6 : 0;
    const width = least + Math.min(NODES_GROWTH, spare);
    return { axis, rows: rowsOf(sketch, plan, footer, left + width), width };
  }
  return undefined;
}

function footerOf(sketch: Sketch, outcome: Outcome) {
  const { width } = sketch.area;
  const output = outputPanel(
    outcome,
    width * OUTPUT_SHARES[outcome.verdict.diagnosed ? 'diagnosed' : 'usual'],
    3,
  );
  const verdict = verdictBox(outcome, width - (output ? output.width + 8 : 0), sketch);
  return { output, verdict, footer: Math.max(verdict.height, output?.height ?? 0) };
}

/** The output hangs on the client, and the verdict takes the rest of the row. */
function drawFooter(sketch: Sketch, output: Box | undefined, verdict: Box, at: Rect): void {
  const indent = output ? output.width + 8 : 0;
  sketch.fill(verdict, { ...at, x: at.x + indent, width: at.width - indent });
  if (output === undefined) return;
  const client = sketch.rectOf('client');
  sketch.fill(output, { ...at, width: output.width });
  sketch.wire('printed', [point(centreOf(client).x, bottomOf(client)), point(centreOf(client).x, at.y)]);
}

/** Returns false, and draws nothing, if the path is too long for this scale. */
export function drawAcross(sketch: Sketch, outcome: Outcome): boolean {
  const { area, scale } = sketch;
  const plan = planOf(outcome, scale);
  const { output, verdict, footer } = footerOf(sketch, outcome);
  const arrangement = arrangementOf(sketch, plan, footer, outcome);
  if (arrangement === undefined) return false;
  const [{ actors, tail, slots, stations }, { axis, rows, width }] = [plan, arrangement];
  const {
    at,
    spans: [records = [], panels = []],
  } = stretched(axis, rows.etcd.width);
  const places = panels.map(({ from, to }) => ({
    ...rows.actors,
    x: rows.actors.x + from,
    width: to - from,
  }));
  drawFloor(sketch, rows, actors, places);
  drawPlane(sketch, rows, outcome);
  drawRecords(sketch, rows.etcd, slots, records, outcome);
  if (actors.length === 0) drawIdle(sketch, rows.actors, outcome);
  const boxes = actors.length > 0 ? drawActors(sketch, actors, places, rows.actors, outcome) : [];
  const place = rect(rightOf(area) - width, area.y, width, area.height - footer - 6);
  const nodes = width > 0 ? drawNodes(sketch, place, tail, outcome) : [];
  for (const [i, { stage, hop }] of stations.entries()) {
    const x = rows.etcd.x + (at[i] ?? 0);
    if (hop === undefined) continue;
    if (stage === tail) drawTailHop(sketch, hop, x, rows, nodes, outcome);
    else drawHop(sketch, hop, x, rows, boxes[actors.indexOf(stage as Stage)], outcome);
  }
  drawFooter(sketch, output, verdict, rect(area.x, bottomOf(area) - footer, area.width, footer));
  return true;
}
