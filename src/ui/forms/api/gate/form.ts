/** A request passes kube-apiserver's gates one by one, and is stored or turned back. */
import type { Evidence } from '../../../../protocol/evidence.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  lerp,
  lerpPoint,
  point,
  type Rect,
  rectAround,
  rightOf,
} from '../../../diagram/geometry.ts';
import { bold, centred, GROUND, inkOf, surface, TONES } from '../../../shapes/basics.ts';
import { defineForm } from '../../declare.ts';
import { connect, wayBetween } from '../../parts/connect.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { apiserverPanel } from '../../parts/panels.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { type Look, markId, requestBox, responseBox, stationBox } from './boxes.ts';
import { endWidthOf, senderBox, storageBox } from './ends.ts';
import { GATES } from './passage.ts';
import { type Plan, planOf } from './plan.ts';

const WIDE_FROM = 860;
/** The share of a motion after which the response returns. */
const TRAVELLED_AT = 0.85;
const MUTATION = GATES.indexOf('mutation');
const STEM = 14;

/** Where the request is, as the index of a stage, and how far its response has got. */
interface Progress {
  readonly at: number;
  readonly returned: number;
}

function progressOf(sketch: Sketch, { from, to }: Plan): Progress {
  const share = from < to ? sketch.play() : 1;
  const even = lerp(from, to, ramp(share, 0, TRAVELLED_AT));
  // It pauses at each gate.
  const at = Math.floor(even) + glide(even - Math.floor(even), 0.2, 1);
  return { at, returned: ramp(share, TRAVELLED_AT, 1) };
}

function lookOf({ scale, area }: Sketch): Look {
  if (area.width < WIDE_FROM) return { scale, isWide: false, room: area.width * 0.38 };
  const inner = area.width - 2 * (endWidthOf({ scale }) + scale.subject * 1.6 + scale.padding);
  return { scale, isWide: true, room: inner / GATES.length - scale.gap };
}

function layoutOf(reading: Reading, plan: Plan, { at, returned }: Progress, sketch: Sketch): Box {
  const look = lookOf(sketch);
  const { scale, isWide, room } = look;
  const stations = plan.gates.map((gate, i) => stationBox(gate, at >= i, look));
  const width = isWide ? room * GATES.length : sketch.area.width - 2 * scale.padding;
  const response = responseBox(returned > 0 ? plan.response : undefined, look, width);
  const [sender, store] = [
    senderBox(reading, plan, look, response),
    storageBox(reading, plan, at >= GATES.length, look),
  ];
  if (!isWide) {
    const inside = row(
      { grow: 1, align: 'stretch', gap: STEM / 2 },
      column({}, ...stations),
      row({ id: 'lane', grow: 1 }),
    );
    return column(
      {},
      sender,
      row({ height: scale.subject }),
      apiserverPanel(scale, { grow: 1 }, inside),
      row({ height: scale.subject }),
      store,
    );
  }
  const tallest = requestBox({ ...plan, flaws: [], changes: ['+', '+', '+'] }, true, scale, width);
  const lane = row({ id: 'lane', grow: 1, height: tallest.height + STEM });
  const server = apiserverPanel(
    scale,
    { grow: 1 },
    lane,
    row({ gap: scale.gap, align: 'start', grow: 0.5 }, ...stations),
    response,
  );
  return row({ align: 'stretch', gap: scale.subject * 1.2 }, sender, server, store);
}

const questionMark = (size: number): Box =>
  centred(
    { width: size + 4, height: size + 4, paint: surface(inkOf(TONES.warning), { radius: size }) },
    bold('?', Math.max(13, size * 0.8), GROUND),
  );

/** The last stretch is the call to etcd, if there was one. */
const railEvidenceOf = ({ record, storage }: Plan, index: number): Evidence =>
  (index === GATES.length && storage) || record.evidence;

function drawRail(sketch: Sketch, plan: Plan, { at }: Progress): void {
  const stops = ['client', ...GATES.map(markId), 'etcd'].map((id) => sketch.rectOf(id));
  const size = sketch.scale.subject * (lookOf(sketch).isWide ? 1.2 : 0.9);
  for (const [i, stop] of stops.slice(1).entries()) {
    const [way, gate] = [wayBetween(stops[i] as Rect, stop), plan.gates[i]];
    const isRefused = gate === undefined && plan.failsInStorage;
    // kube-apiserver itself rejects a write that storage cannot take.
    const drawn = clamp(at - i + 1, 0, isRefused ? 0.4 : 1);
    sketch.wire(`rail:${i}`, way);
    const evidence = railEvidenceOf(plan, i);
    if (drawn > 0) sketch.wire(`passed:${i}`, way, { colour: REQUEST_COLOUR, width: 3, evidence, drawn });
    const corner = point(rightOf(stop), stop.y + 2);
    if (plan.isUnsent && gate?.isSubject) sketch.label(`question:${i}`, questionMark(size), corner);
    if (at < i) continue;
    if (isRefused) sketch.label('refused', outcomeMark(false, size), lerpPoint(...way, 0.5));
    if (gate?.tone === 'good' || gate?.tone === 'bad')
      sketch.label(`verdict:${i}`, outcomeMark(gate.tone === 'good', size), corner);
  }
}

/** The record is too large for the rail, so it moves beside it, on a stem. */
function drawRequest(sketch: Sketch, plan: Plan, { at }: Progress): void {
  const [{ scale, isWide }, lane] = [lookOf(sketch), sketch.rectOf('lane')];
  const box = requestBox(plan, at >= MUTATION, scale, lane.width);
  const marks = GATES.map((name) => sketch.rectOf(markId(name)));
  const stopAt = (i: number) => centreOf(marks[clamp(i, 0, marks.length - 1)] as Rect);
  const { x, y } = lerpPoint(stopAt(Math.floor(at)), stopAt(Math.ceil(at)), at - Math.floor(at));
  const [halfWidth, halfHeight] = [box.width / 2, box.height / 2];
  const inside = isWide
    ? point(clamp(x, lane.x + halfWidth, rightOf(lane) - halfWidth), bottomOf(lane) - STEM - halfHeight)
    : point(
        Math.min(lane.x + STEM, rightOf(lane) - box.width) + halfWidth,
        clamp(y, lane.y + halfHeight, bottomOf(lane) - halfHeight),
      );
  const outbox = centreOf(sketch.rectOf(isWide ? 'outbox' : 'response'));
  const start = point(Math.max(outbox.x, sketch.area.x + halfWidth), outbox.y);
  const place = sketch.fill(box, rectAround(lerpPoint(start, inside, clamp(at + 1)), box.width, box.height));
  if (at < 0) return;
  const first = marks[0] as Rect;
  const stem = isWide
    ? [point(x, bottomOf(place)), point(x, first.y)]
    : [point(place.x, y), point(rightOf(first), y)];
  sketch.wire(`stem:${plan.id}`, stem, { colour: plan.record.colour });
}

function drawClientWires(sketch: Sketch, { click, clicked, response }: Plan, { returned }: Progress): void {
  const client = sketch.rectOf('client');
  if (click)
    connect(sketch, 'client:browser', 'client', {
      id: 'click',
      evidence: clicked,
      width: 3,
      colour: REQUEST_COLOUR,
    });
  if (response === undefined || returned === 0) return;
  const way = lookOf(sketch).isWide
    ? wayBetween(sketch.rectOf('response'), client)
    : wayBetween(sketch.rectOf('apiserver'), sketch.rectOf('response'), client.width * 0.4);
  sketch.wire('returned', way, {
    width: 3,
    evidence: response.evidence,
    colour: TONES[response.tone],
    drawn: returned,
  });
}

export const gateForm = defineForm(declaration, (reading) => {
  const plan = planOf(reading);
  if (plan === undefined) return undefined;
  return (sketch) => {
    const progress = progressOf(sketch, plan);
    sketch.fill(layoutOf(reading, plan, progress, sketch));
    drawRail(sketch, plan, progress);
    drawRequest(sketch, plan, progress);
    drawClientWires(sketch, plan, progress);
  };
});
