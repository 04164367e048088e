/** The Outcome on a narrow canvas: time runs downward, and kube-apiserver is the column that every trail passes. */
import { countOf } from '../../../protocol/cited-text.ts';
import { allOf, stateOf } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { bottomOf, point, rect, rightOf } from '../../diagram/geometry.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { bold, centred, type Scale } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { etcdShape, etcdTitle } from '../../shapes/things/etcd.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import { linesBox } from '../parts/lines-box.ts';
import { narrowSlotBox } from './cards.ts';
import { evidenceOfMessages, registryAnswerOf } from './messages.ts';
import { outputPanel } from './output.ts';
import { type Stage, times } from './path.ts';
import {
  blocksBox,
  drawLine,
  hopId,
  hopLabel,
  isLabelled,
  noteColourOf,
  type Outcome,
  overflow,
  podsOf,
  cueOfSlot,
  stagePaint,
  type Station,
  stationsOf,
  stopMark,
  verdictBox,
  workLabel,
} from './pieces.ts';
import { rejectedBox } from './rejected.ts';
import type { Slot } from './entry.ts';
import { type Axis, packed, type Span, stretched } from './spread.ts';

const HEADER = 26;
const SERVER_WIDTH = 18;
const SMALLEST = 13;
/** A path of at most this many stages has room for notes. */
const SHORT_PATH = 3;
/** So has a column of components of this width. */
const ROOMY_FROM = 215;
/** How many cards a stack shows. Only the smallest text size tries the later ones. */
const STACK_SIZES = [6, 5, 3, 2];

interface Columns {
  readonly actor: number;
  readonly record: number;
  readonly scale: Scale;
}

/** What a kubelet fails at, if there is room. */
function causeBox(stage: Stage, { actor: width, scale }: Columns, outcome: Outcome): Child {
  const { cause: found, trouble } = outcome.verdict;
  const cause =
    found?.registry && trouble
      ? `${found.registry.image}: ${registryAnswerOf(trouble, found, outcome).text}`
      : found?.finding;
  const style = { size: scale.label, colour: noteColourOf(stage, outcome), isBold: true };
  const isShown = width >= ROOMY_FROM && stage.isStop && stage.place === 'nodes';
  return isShown && cause !== undefined && linesBox(cause, width - 6, style);
}

function noteBox(stage: Stage, { actor: width, scale: { label } }: Columns, outcome: Outcome): Child {
  const { hops, isStop, place, note } = stage;
  const isRoomy = width >= ROOMY_FROM;
  const hasNote = isRoomy || hops.length === 0 || isStop === true || outcome.path.stages.length <= SHORT_PATH;
  const style = {
    size: isRoomy ? Math.max(SMALLEST, label - 2) : SMALLEST,
    colour: noteColourOf(stage, outcome),
  };
  return (
    hasNote &&
    place !== 'client' &&
    note !== '' &&
    linesBox(note, width - (isStop ? label + 12 : 6), style, { max: 5 })
  );
}

function actorBox(stage: Stage, id: string, columns: Columns, outcome: Outcome): Box {
  const { actor: width, scale } = columns;
  const size = scale.label;
  const works = stage.hops.filter(({ kind }) => kind === 'local');
  const pods = stage.pods && works.length < 2 && blocksBox(podsOf(stage, outcome), size, width - size - 14);
  const [name = '', ...others] = stage.names;
  const title = others.length > 0 ? `${name} +${others.length}` : times(name, stage.nodes?.length ?? 0);
  const work = stage.evidence ?? evidenceOfMessages(works.flatMap(({ messages }) => messages));
  const parts = countOf((stage.nodes ?? []).map((node) => stateOf(`${name}/${node}`)));
  const evidence = work && parts.value > 1 ? allOf(parts.evidence, work) : work;
  const fits = title.split(' ').every((part) => measureText(part, { size, isBold: true }) <= width - 6);
  return centred(
    { id, evidence, paint: stagePaint(stage, outcome), padding: 3, gap: 2 },
    linesBox(title, width - 6, { size: fits ? size : SMALLEST, isBold: true }, { max: 3 }),
    ...works.map((work) => workLabel(work, width - 6, outcome, scale)),
    causeBox(stage, columns, outcome),
    row({ gap: 4 }, stopMark(stage, outcome, size + 2), pods || noteBox(stage, columns, outcome)),
  );
}

function idOf({ place }: Stage, i: number, stages: readonly Stage[]): string {
  const isFirst = stages.findIndex((stage) => stage.place === place) === i;
  return isFirst && ['client', 'controllers', 'scheduler'].includes(place) ? place : `actor:${i}`;
}

function planOf(slots: readonly Slot[], max: number, columns: Columns, outcome: Outcome) {
  const [{ scale, record }, { stages }] = [columns, outcome.path];
  const cards = slots.map((slot) => narrowSlotBox(slot, record - 10, scale.label, max, outcome.t));
  const actors = stages.map((stage, i) => actorBox(stage, idOf(stage, i, stages), columns, outcome));
  const stations = stationsOf(stages, slots);
  const pitch = scale.label + 13;
  const axis: Axis = {
    inset: 11,
    margin: pitch / 2,
    stations: stations.map(({ stage, slot }, i) => ({
      clearance: i === 0 ? pitch / 2 : pitch,
      boxes: [slot, stage ? stages.indexOf(stage) : -1],
    })),
    lanes: [cards, actors].map((boxes) => ({
      start: 0,
      gap: 4,
      growth: 30,
      sizes: boxes.map(({ height }) => height),
    })),
  };
  return { cards, actors, stations, axis };
}

/** Only in the room that the path leaves. Returns the height that it takes. */
function drawOutput(sketch: Sketch, bottom: number, spare: number, outcome: Outcome): number {
  const { x, width } = sketch.area;
  const output = outputPanel(outcome, width, 2);
  if (output === undefined || output.height + 4 > spare) return 0;
  sketch.fill(output, rect(x, bottom - output.height, width, output.height));
  return output.height + 4;
}

/** The lines run from the components, through kube-apiserver's column, to the records. */
function drawHops(
  sketch: Sketch,
  stations: readonly Station[],
  [left, server, right]: readonly [number, number, number],
  ys: readonly number[],
  scale: Scale,
  outcome: Outcome,
): void {
  for (const [i, { hop }] of stations.entries()) {
    if (hop === undefined) continue;
    const [x, y, forkY] = [server + SERVER_WIDTH / 2 - 2, ys[i] ?? 0, ys[i - 1] ?? 0];
    const [points, junction] = [[point(left, y), point(right, y)], point(x, y)];
    if (hop.isFork && hop.slot > 0) {
      drawLine(sketch, hop, outcome, {
        points: [point(left, forkY), point(x, forkY), junction, point(right, y)],
      });
      continue;
    }
    drawLine(sketch, hop, outcome, { points: hop.kind === 'watch' ? points.toReversed() : points, junction });
    if (!isLabelled(hop, outcome)) continue;
    const shift = hop.kind === 'watch' ? 5 : 0;
    sketch.label(hopId(hop), hopLabel(hop, outcome, scale), point((left + server) / 2 + shift, y));
  }
}

export function drawDownward(sketch: Sketch, outcome: Outcome): void {
  const { area } = sketch;
  const size = Math.min(area.width < 500 ? 15 : 16, sketch.scale.label);
  const scale = { ...sketch.scale, subject: size, label: size };
  const [actor, record] = outcome.path.stages.length > 1 ? [0.285, 0.32] : [0.2, 0.42];
  const columns = { actor: area.width * actor, record: area.width * record, scale };
  const verdict = column({ gap: 3 }, rejectedBox(outcome, SMALLEST), verdictBox(outcome, area.width, sketch));
  const { slots } = outcome;
  const plans = STACK_SIZES.slice(0, size > SMALLEST ? 2 : undefined).map((max) =>
    planOf(slots, max, columns, outcome),
  );
  const [top, free] = [area.y + HEADER, area.height - HEADER - verdict.height - 11];
  const plan = plans.find(({ axis }) => packed(axis).length <= free);
  if (plan === undefined) return overflow(sketch);
  const length = free - drawOutput(sketch, top + free + 7, free - packed(plan.axis).length, outcome);
  const {
    at,
    spans: [records = [], panels = []],
  } = stretched(plan.axis, length);
  const etcd = rect(rightOf(area) - columns.record, area.y, columns.record, length + HEADER + 5);
  const server = rect(etcd.x - SERVER_WIDTH - 5, top - 4, SERVER_WIDTH, length + 9);
  sketch.fill(column({ ...etcdShape(), padding: [4, 8] }, etcdTitle(size)), etcd);
  sketch.paint('apiserver', { ...panelPaint({}), radius: 9 }, server);
  sketch.place('apiserver-name', bold('kube-apiserver', size), point(rightOf(server), area.y + 2), [1, 0]);
  for (const [i, card] of plan.cards.entries()) {
    const { from, to } = records[i] as Span;
    const cue = cueOfSlot(slots[i] as Slot, outcome);
    sketch.fill({ ...card, id: `slot:${i}`, cue }, rect(etcd.x + 5, top + from, card.width, to - from));
  }
  for (const [i, panel] of plan.actors.entries()) {
    const { from, to } = panels[i] as Span;
    sketch.fill(panel, rect(area.x, top + from, columns.actor, to - from));
  }
  const xs = [area.x + columns.actor, server.x, etcd.x + 5] as const;
  const ys = at.map((y) => top + y);
  drawHops(sketch, plan.stations, xs, ys, scale, outcome);
  sketch.fill(verdict, rect(area.x, bottomOf(area) - verdict.height, area.width, verdict.height));
}
