/** The Outcome from left to right: records above kube-apiserver, and the components that act below it. */
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import { FLOOR, standsFor } from '../../forms/parts/panels.ts';
import { bold, centred, icon, INK, QUIET, type Scale, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { etcdShape, etcdTitle } from '../../shapes/things/etcd.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { absencePill, passedGates } from '../parts/trails.ts';
import { type CardRoom, type Detail, DETAILS, fittedSlotBox, slotBox } from './cards.ts';
import { drawNodes, nodeWidthOf } from './nodes.ts';
import { foldingsOf, type Hop, type Stage, titleOf } from './path.ts';
import {
  blocksBox,
  drawLine,
  hopId,
  hopLabel,
  linesBox,
  noteColourOf,
  type Outcome,
  overflow,
  podsOf,
  spanOfHop,
  stagePaint,
  stopMark,
  VERDICT_CUE,
  verdictBox,
} from './pieces.ts';
import { missingSlotOf, type Slot, slotsOf } from './slots.ts';
import { type Axis, packed, type Span, stretched } from './spread.ts';

interface Plan {
  readonly client: Stage | undefined;
  /** The stages below kube-apiserver. */
  readonly actors: readonly Stage[];
  /** The last stage, if it is drawn on the nodes. */
  readonly tail: Stage | undefined;
  readonly slots: readonly Slot[];
  /** A stage or a record without a line has a station too. */
  readonly stations: readonly { readonly stage?: Stage; readonly hop?: Hop }[];
  readonly axis: Axis;
  /** The room to the right of the control plane. */
  readonly side: number;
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
const BUS_WIDTH = 62;
const FOLDED_NODES_WIDTH = 104;
const ROOMY_FROM = 1000;
const CONTROLLERS = 'kube-controller-manager';
const TITLE_HEIGHT = 22;

const clientWidthOf = ({ subject }: Scale): number => subject * 4.6;
const serverTitle = ({ label }: Scale): Box => panelTitle('apiserver', 'kube-apiserver', label);

function rowsOf({ area, scale }: Sketch, verdictHeight: number, side: number): Rows {
  const { subject, label } = scale;
  const x = area.x + clientWidthOf(scale) + 14;
  const width = rightOf(area) - side - PADDING - x;
  const height = area.height - verdictHeight - 8 - 2 * PADDING;
  const [actors, server] = [(subject + label) * 2.5 + TITLE_HEIGHT + 8, label * 3.1 + 8];
  const etcd = Math.min(subject * 10, height - actors - server - 2 * (label + 29));
  const gap = Math.min(80, (height - etcd - actors - server) / 2);
  const y = area.y + PADDING + (height - etcd - actors - server - 2 * gap) / 2;
  const serverY = y + etcd + gap;
  return {
    etcd: rect(x, y, width, etcd),
    server: rect(x, serverY, width, server),
    actors: rect(x, serverY + server + gap, width, actors),
    writeY: serverY - gap / 2 + 3,
    railY: serverY + server - label - 2,
    watchY: serverY + server + gap / 2 - 3,
  };
}

/** The least width at which a text takes two lines. */
function twoLineWidthOf(content: string, size: number, isBold: boolean): number {
  const widthOf = (part: string) => measureText(part.trim(), { size, isBold });
  const cuts = [...content.matchAll(/ |\p{sc=Han}/gu)].map(({ index }) => index);
  const widths = cuts.map((at) => Math.max(widthOf(content.slice(0, at)), widthOf(content.slice(at))));
  return Math.min(size * 10, widthOf(content), ...widths) + size * 0.5;
}

function actorBox(stage: Stage, id: string, width: number, outcome: Outcome, scale: Scale): Box {
  const { subject, label } = scale;
  const work = stage.hops.find(({ kind }) => kind === 'local');
  const pods = blocksBox(podsOf(stage, outcome), subject);
  const [first] = stage.hops;
  const size = measureText(stage.note, { size: subject }) < width - 24 ? (subject + label) / 2 : label;
  const note = linesBox(
    stage.note,
    width - 12,
    { size, colour: noteColourOf(stage, outcome) },
    { max: stage.place === 'folded' ? 4 : 2 },
  );
  const [node, other] = stage.nodes;
  return centred(
    { id, paint: stagePaint(stage, outcome), padding: [2, 6], gap: stage.place === 'controllers' ? 1 : 3 },
    linesBox(titleOf(stage), width - 12, { size: subject, isBold: true }),
    node !== undefined &&
      other === undefined &&
      linesBox(node, width - 12, { size: label, colour: 'var(--t2)' }, { max: 1 }),
    work && hopLabel(work, outcome, scale),
    { ...(pods || note), ...(first && { cue: spanOfHop(work ?? first, outcome)[1] }) },
  );
}

function actorWidthOf(stage: Stage, { subject, label }: Scale): number {
  if (stage.place === 'folded') return label * 9;
  const title = titleOf(stage);
  const name =
    stage.place === 'nodes'
      ? measureText(title, { size: subject, isBold: true })
      : twoLineWidthOf(title, subject, true);
  const frame = stage.place === 'controllers' ? 22 : 14;
  return Math.max(name, twoLineWidthOf(stage.note, label, false), label * 6.6) + frame;
}

/** Write labels are in one row and the others in another, so only labels of one row need their full widths. */
function clearanceOf(before: Hop | undefined, hop: Hop | undefined, outcome: Outcome, scale: Scale): number {
  const [a = 0, b = 0] = [before, hop].map((one) => (one ? hopLabel(one, outcome, scale).width / 2 : 0));
  return ((before?.kind === 'write') === (hop?.kind === 'write') ? a + b : Math.max(a, b)) + 7;
}

function planOf(
  stages: readonly Stage[],
  hasTail: boolean,
  detail: Detail,
  outcome: Outcome,
  room: CardRoom,
): Plan {
  const { scale } = room;
  const [client, tail] = [
    stages[0]?.place === 'client' ? stages[0] : undefined,
    hasTail ? stages.at(-1) : undefined,
  ];
  const actors = stages.filter((stage) => stage !== client && stage !== tail);
  const missing = missingSlotOf(outcome.verdict, outcome);
  const slots = [
    ...slotsOf(
      stages.flatMap(({ hops }) => hops),
      outcome,
    ),
    ...(missing ? [missing] : []),
  ];
  const path = stages.flatMap((stage): Plan['stations'] => {
    const lines = stage.hops.filter(({ kind }) => kind !== 'local');
    return lines.length > 0 ? lines.map((hop) => ({ stage, hop })) : [{ stage }];
  });
  const stations = missing ? [...path, {}] : path;
  const last = stations.at(-1)?.hop;
  const axis: Axis = {
    inset: INSET,
    margin: (last ? hopLabel(last, outcome, scale).width : 0) * (tail && last?.kind === 'watch' ? 0.9 : 0.5),
    stations: stations.map(({ stage, hop }, i) => ({
      clearance:
        i === 0 ? serverTitle(scale).width + 24 : clearanceOf(stations[i - 1]?.hop, hop, outcome, scale),
      boxes: stage
        ? [slots.findIndex(({ hops }) => hop !== undefined && hops.includes(hop)), actors.indexOf(stage)]
        : [slots.length - 1, -1],
    })),
    lanes: [
      {
        start: etcdTitle(scale.label + 2).width + 20,
        gap: 18,
        growth: 70,
        sizes: slots.map((slot) => slotBox(slot, detail, room).width + (slot === slots.at(-1) ? 8 : 0)),
      },
      {
        start: 0,
        gap: 6,
        growth: actors.length > 1 ? 260 : 110,
        sizes: actors.map((stage) => actorWidthOf(stage, scale)),
      },
    ],
  };
  return { client, actors, tail, slots, stations, axis, side: tail ? nodeWidthOf(scale) + BUS_WIDTH : 0 };
}

const cardRoomOf = ({ etcd }: Rows, { scale }: Sketch, { t }: Outcome): CardRoom => ({
  scale,
  t,
  height: etcd.height - 14,
});

/** The nodes are drawn in one place only: on the right, or else among the other components. */
function endsOnNodes(stages: readonly Stage[]): boolean {
  const index = stages.findIndex(({ place }) => place === 'nodes');
  return index === stages.length - 1 && stages[index]?.hops[0]?.kind === 'watch';
}

/** A path folds only if it does not fit at a smaller scale either. A small canvas turns it downward instead. */
function choosePlan(sketch: Sketch, outcome: Outcome): Plan | undefined {
  const { area, scale } = sketch;
  const isRoomy = area.width >= ROOMY_FROM;
  const foldings = foldingsOf(outcome.path.stages, outcome.t).slice(
    0,
    isRoomy && scale.subject < 20 ? undefined : 1,
  );
  for (const stages of foldings) {
    const canOpen = isRoomy && endsOnNodes(stages);
    for (const hasTail of canOpen ? [true, false] : [false]) {
      const side = hasTail ? nodeWidthOf(scale) + BUS_WIDTH : 0;
      const rows = rowsOf(sketch, verdictBox(outcome, area.width - side, sketch).height, side);
      for (const detail of Object.values(DETAILS)) {
        const plan = planOf(stages, hasTail, detail, outcome, cardRoomOf(rows, sketch, outcome));
        const free = rows.etcd.width - packed(plan.axis).length;
        const hasNodes =
          isRoomy && free > FOLDED_NODES_WIDTH * 2 && stages.every(({ place }) => place !== 'nodes');
        if (free >= 0) return hasNodes ? { ...plan, side: FOLDED_NODES_WIDTH + 14 } : plan;
      }
    }
  }
  return undefined;
}

function drawPlane(
  sketch: Sketch,
  { etcd, server, railY }: Rows,
  client: Stage | undefined,
  { t }: Outcome,
): void {
  const { area, scale } = sketch;
  const width = clientWidthOf(scale);
  sketch.fill(column({ ...etcdShape(), padding: 10 }, etcdTitle(scale.label + 2)), etcd);
  sketch.fill(
    column(
      { id: 'apiserver', target: standsFor('kube-apiserver'), paint: panelPaint({}), padding: [4, 10] },
      serverTitle(scale),
    ),
    server,
  );
  sketch.label(
    'gates',
    passedGates(3, { ...scale, label: scale.label - 1 }),
    point(server.x + 22, railY),
    [0, 0.5],
  );
  const at = sketch.fill(
    centred(
      { id: 'client', target: standsFor('kubectl'), paint: panelPaint({}) },
      icon('client', scale.subject, INK),
      bold(client?.name ?? 'kubectl', scale.subject),
    ),
    rect(area.x, railY - scale.subject * 2, width, scale.subject * 4),
  );
  for (const [i, name] of (['request', 'event'] as const).entries()) {
    const y = bottomOf(at) + 36 + i * 46;
    const look = { colour: QUIET, width: 3, hasArrow: true, isDotted: name === 'event' };
    sketch.wire(`key:${name}`, [point(area.x + 6, y), point(area.x + width * 0.7, y)], look);
    const text = word(t(`replay.outcome.key.${name}`), Math.max(13, scale.label - 2), 'var(--t2)');
    sketch.place(`legend:${name}`, text, point(area.x + 4, y + 9), [0, 0]);
  }
}

/** Consecutive stages that pass a test, as their first and last index. */
const runsOf = (stages: readonly Stage[], test: (stage: Stage) => boolean) =>
  stages.flatMap((stage, i) => {
    const previous = stages[i - 1];
    if (!test(stage) || (previous && test(previous))) return [];
    const end = stages.findIndex((one, j) => j > i && !test(one));
    return [[i, (end < 0 ? stages.length : end) - 1] as const];
  });

/** The floor reaches down only behind the components of the control plane. */
function drawFloor(
  sketch: Sketch,
  { etcd, server, actors }: Rows,
  stages: readonly Stage[],
  places: readonly Rect[],
) {
  const runs = runsOf(stages, ({ place }) => place === 'controllers' || place === 'scheduler');
  const isWhole = stages.every(({ place }) => place === 'controllers' || place === 'scheduler');
  const bottom = bottomOf(isWhole ? actors : server) + PADDING;
  sketch.paint(
    'plane',
    FLOOR,
    rect(etcd.x - PADDING, etcd.y - PADDING, etcd.width + 2 * PADDING, bottom - etcd.y + PADDING),
  );
  for (const [from, to] of isWhole ? [] : runs) {
    const [left, right] = [(places[from] as Rect).x - 3, rightOf(places[to] as Rect) + 3];
    sketch.paint(
      `plane:${from}`,
      FLOOR,
      rect(left, server.y, right - left, bottomOf(actors) + PADDING - server.y),
    );
  }
}

function drawActors(
  sketch: Sketch,
  stages: readonly Stage[],
  places: readonly Rect[],
  outcome: Outcome,
): readonly Rect[] {
  const { scale } = sketch;
  const runs = runsOf(stages, ({ place }) => place === 'controllers');
  for (const [i, [from, to]] of runs.entries()) {
    const { x, y, height } = places[from] as Rect;
    const width = rightOf(places[to] as Rect) - x;
    const titles = [
      panelTitle('controllers', CONTROLLERS, 14, { colour: 'var(--t2)' }),
      word(CONTROLLERS, 13, 'var(--t2)'),
    ];
    const title = titles.find((one) => one.width < width - 6) ?? icon('controllers', 14, 'var(--t2)');
    const id = i === 0 ? 'controllers' : `controllers:${i}`;
    sketch.fill(
      column({ id, paint: panelPaint({}), padding: [2, 0], justify: 'end', align: 'centre' }, title),
      rect(x, y, width, height),
    );
  }
  return stages.map((stage, i) => {
    const place = places[i] as Rect;
    const [left, right] = [runs.some(([from]) => from === i), runs.some(([, to]) => to === i)].map((isEnd) =>
      isEnd ? 4 : 0,
    ) as [number, number];
    const at =
      stage.place === 'controllers'
        ? rect(place.x + left, place.y + 4, place.width - left - right, place.height - TITLE_HEIGHT - 4)
        : place;
    const isScheduler = i === stages.findIndex((one) => one.place === 'scheduler');
    sketch.fill(actorBox(stage, isScheduler ? 'scheduler' : `actor:${i}`, at.width, outcome, scale), at);
    const mark = stopMark(stage, outcome, 20);
    if (mark)
      sketch.label(
        `stop:${i}`,
        row({ paint: { kind: 'rect', fill: 'var(--s1)', radius: 4 } }, mark),
        point(rightOf(at) - 5, at.y - 7),
      );
    return at;
  });
}

/** Nothing reacted, so the usual components are only named. */
function drawIdle(sketch: Sketch, { actors }: Rows, { t }: Outcome): void {
  const { scale } = sketch;
  const idle = (id: 'controllers' | 'scheduler', name: string) =>
    centred(
      { id, grow: 1, gap: 10, paint: panelPaint({ emphasis: 'muted' }) },
      panelTitle(id, name, scale.subject, { colour: 'var(--t2)' }),
      absencePill(t('replay.noWrite'), scale),
    );
  sketch.fill(
    row({ gap: 6, align: 'stretch' }, idle('controllers', CONTROLLERS), idle('scheduler', 'kube-scheduler')),
    actors,
  );
}

/** A line is true only if the card before stands for one kind, and owns everything on this one. */
const owns = (owner: Slot | undefined, { entries }: Slot): boolean =>
  new Set(owner?.entries.map(({ object }) => object.kind)).size === 1 &&
  entries.length > 0 &&
  entries.every(({ object }) =>
    object.metadata.ownerReferences?.some(({ uid }) =>
      owner?.entries.some((one) => one.object.metadata.uid === uid),
    ),
  );

function drawSlots(
  sketch: Sketch,
  rows: Rows,
  slots: readonly Slot[],
  spans: readonly Span[],
  outcome: Outcome,
): void {
  const { etcd } = rows;
  const room = cardRoomOf(rows, sketch, outcome);
  const bottom = bottomOf(etcd) - 7;
  for (const [i, slot] of slots.entries()) {
    const { from, to } = spans[i] as Span;
    const width = Math.min(to, etcd.width - 8) - from;
    const box = fittedSlotBox(slot, width, room);
    const height =
      box.id === undefined
        ? box.height
        : Math.max(box.height, Math.min(room.height, sketch.scale.subject * 6));
    const [hop] = slot.hops;
    const cue = hop ? (spanOfHop(hop, outcome)[Number(hop.kind === 'write')] ?? 0) : VERDICT_CUE;
    sketch.fill(
      column({ id: `slot:${i}`, cue }, { ...box, grow: 1 }),
      rect(etcd.x + from, bottom - height, width, height),
    );
    if (
      !(hop
        ? owns(slots[i - 1], slot)
        : slots[i - 1]?.entries.some(({ key }) => key === outcome.verdict.trouble?.key))
    )
      continue;
    const [start, y] = [etcd.x + (spans[i - 1] as Span).to, bottom - 18];
    sketch.wire(`owns:${i}`, [point(start, y), point(etcd.x + from, y)], {
      colour: slot.entries[0]?.colour ?? QUIET,
      span: [cue, cue + 0.02],
    });
  }
}

/** The watch fans out to every node, and the first node's report stands for all. */
function drawTailHop(
  sketch: Sketch,
  hop: Hop,
  x: number,
  rows: Rows,
  agents: readonly Rect[],
  outcome: Outcome,
): void {
  const { etcd, railY, writeY, watchY } = rows;
  const [top, label] = [point(x, bottomOf(etcd) - 7), hopLabel(hop, outcome, sketch.scale)];
  const bus = rightOf(etcd) + (hop.kind === 'watch' ? 42 : 22);
  if (hop.kind === 'watch') {
    for (const [i, agent] of agents.entries()) {
      const y = centreOf(agent).y + 7;
      const points = [top, point(x, watchY), point(bus, watchY), point(bus, y), point(agent.x, y)];
      drawLine(sketch, hop, outcome, { points, junction: point(x, railY), branch: String(i) });
    }
    sketch.label(hopId(hop), label, point((x + bus) / 2, watchY));
    return;
  }
  const agent = agents[0] as Rect;
  const y = centreOf(agent).y - 7;
  const points = [point(agent.x, y), point(bus, y), point(bus, railY), point(x, railY), top];
  drawLine(sketch, hop, outcome, { points, junction: point(x + 2, railY - 2) });
  sketch.label(hopId(hop), label, point(x, writeY));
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
  const { etcd, server, railY, writeY, watchY } = rows;
  const [top, junction] = [point(x, bottomOf(etcd) - 7), point(x, railY)];
  const start = actor ? [point(x, actor.y)] : [point(rightOf(sketch.rectOf('client')), railY), junction];
  if (hop.kind === 'rejected') {
    const end = point(x, bottomOf(server) - 12);
    drawLine(sketch, hop, outcome, { points: [...start, end] });
    sketch.label(`cross:${hop.index}`, { ...outcomeMark(false, 22), cue: spanOfHop(hop, outcome)[1] }, end);
  } else {
    const points = hop.kind === 'watch' ? [top, ...start] : [...start, top];
    drawLine(sketch, hop, outcome, { points, junction: actor ? junction : point(x - 2, railY - 2) });
  }
  sketch.label(
    hopId(hop),
    hopLabel(hop, outcome, sketch.scale),
    point(x, hop.kind === 'write' ? writeY : watchY),
  );
}

function drawSide(sketch: Sketch, { tail, side }: Plan, rows: Rows, outcome: Outcome): readonly Rect[] {
  const { area, scale } = sketch;
  if (side === 0) return [];
  const width = tail ? nodeWidthOf(scale) : FOLDED_NODES_WIDTH;
  const height = (tail?.nodes.length ?? 0) > 1 ? area.height : bottomOf(rows.actors) - area.y - 40;
  return drawNodes(sketch, rect(rightOf(area) - width, area.y, width, height), tail, outcome);
}

export function drawAcross(sketch: Sketch, outcome: Outcome): void {
  const plan = choosePlan(sketch, outcome);
  if (plan === undefined) return overflow(sketch);
  const { area } = sketch;
  const { client, actors, tail, slots, stations, axis, side } = plan;
  const width = area.width - (tail ? side : 0);
  const verdict = verdictBox(outcome, width, sketch);
  const rows = rowsOf(sketch, verdict.height, side);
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
  drawPlane(sketch, rows, client, outcome);
  drawSlots(sketch, rows, slots, records, outcome);
  if (actors.length === 0) drawIdle(sketch, rows, outcome);
  const boxes = drawActors(sketch, actors, places, outcome);
  const agents = drawSide(sketch, plan, rows, outcome);
  for (const [i, { stage, hop }] of stations.entries()) {
    const x = rows.etcd.x + (at[i] ?? 0);
    if (hop === undefined || stage === undefined) continue;
    if (stage === tail) drawTailHop(sketch, hop, x, rows, agents, outcome);
    else drawHop(sketch, hop, x, rows, boxes[actors.indexOf(stage)], outcome);
  }
  sketch.fill(verdict, rect(area.x, bottomOf(area) - verdict.height, width, verdict.height));
}
