/**
 * Draws what moves in Live above the cluster. The wires have no room for text, so only a small marker travels,
 * and its label stands still at the nearest place that covers nothing.
 */
import { memoizeByIdentity } from '../../../../base/collections/memo.ts';
import { observed } from '../../../../protocol/evidence.ts';
import type { Stream } from '../../../cluster-model/messages/client-calls.ts';
import type { FlightPlan } from '../../../cluster-model/messages/flights.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import { arrange, type Box, row } from '../../../diagram/box.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import type { Frame, Item, Wire } from '../../../diagram/frame.ts';
import {
  bottomOf,
  clamp,
  encloses,
  inflate,
  overlaps,
  type Point,
  point,
  type Rect,
  rect,
  rectAround,
} from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { segmentsOf, simplified } from '../../../diagram/wiring.ts';
import { bold, GROUND, INK, inkOf, SMALL, surface } from '../../../shapes/basics.ts';
import { tubeWires } from '../../../shapes/tube.ts';
import { appColoursOf } from '../../../widgets/objects/app-colour.ts';
import type { ClusterFrame } from '../layout/cluster-layout.ts';
import { flightLegOf, type Leg, type LiveContext, MARKER, roundTripLegOf, verbsOf } from './live-legs.ts';
import { wayOfCall } from './live-ways.ts';

const TUBE_WIDTH = 14;
const TUBES_MAX = 4;
const OPENING_IN_US = 440_000;
const LABEL_REACH = { x: 160, y: 100 } as const;

/** Where a label may be, from its anchor. The nearest come first. */
const SHIFTS = Array.from({ length: 41 * 101 }, (_, i) =>
  point(((i % 41) / 20 - 1) * LABEL_REACH.x, (Math.floor(i / 41) / 50 - 1) * LABEL_REACH.y),
).sort((a, b) => Math.hypot(a.x, 2 * a.y) - Math.hypot(b.x, 2 * b.y));

const namesIn = memoizeByIdentity(({ items, labels }: Frame): readonly Rect[] =>
  [...items, ...labels].flatMap(({ paint, rect: at }) => (paint?.kind === 'text' ? [at] : [])),
);

/** Labels also keep off the wires, along which markers and tubes run. */
const obstaclesIn = memoizeByIdentity((frame: Frame): readonly Rect[] => [
  ...namesIn(frame),
  ...frame.labels.map((item) => item.rect),
  ...frame.items.flatMap(({ id, paint, target, rect: at }) =>
    paint?.kind === 'icon' || paint?.kind === 'paper' || target?.kind === 'pod' || id.startsWith('slot:')
      ? [at]
      : [],
  ),
  ...frame.wires.flatMap(({ points }) => segmentsOf(points).map((one) => inflate(one, MARKER.height / 2))),
]);

class Overlay {
  readonly wires: Wire[] = [];
  readonly labels: Item[] = [];
  readonly #frame: Frame;
  readonly #taken: Rect[] = [];

  constructor(frame: Frame) {
    this.#frame = frame;
  }

  #put(id: string, box: Box, at: Rect, opacity = 1): void {
    this.#taken.push(at);
    this.labels.push(...arrange({ ...box, id }, at).map((item) => ({ ...item, opacity })));
  }

  /** Left out for the moment in which it would cover a name or another marker. */
  mark(id: string, box: Box, centre: Point, opacity: number): void {
    const at = rectAround(centre, box.width, box.height);
    if (![...this.#taken, ...namesIn(this.#frame)].some((one) => overlaps(one, at)))
      this.#put(id, box, at, opacity);
  }

  /** The first form that has room, with its right end near the anchor. */
  label(id: string, forms: readonly Box[], anchor: Point): void {
    const bounds = { x: 0, y: 0, ...this.#frame.size };
    for (const box of forms) {
      const ideal = rect(anchor.x - box.width, anchor.y - box.height / 2, box.width, box.height);
      const near = [...this.#taken, ...obstaclesIn(this.#frame)].filter((one) =>
        overlaps(one, inflate(ideal, LABEL_REACH.x)),
      );
      const placeAt = ({ x, y }: Point) => ({ ...ideal, x: ideal.x + x, y: ideal.y + y });
      const isFree = (at: Rect) => encloses(bounds, at) && !near.some((one) => overlaps(one, at));
      const shift = SHIFTS.find((one) => isFree(placeAt(one)));
      if (shift) return this.#put(id, box, placeAt(shift));
    }
  }
}

function drawLeg(
  overlay: Overlay,
  { ways, progress, colour, isDotted = false, marker, evidence }: Leg,
  opacity: number,
): void {
  const drawn = glide(progress, 0, 1);
  for (const [i, points] of ways
    .map(simplified)
    .filter((way) => way.length > 1)
    .entries()) {
    const route = routeThrough(points, 9);
    // It stays outside the cards at both ends.
    const margin = Math.min(0.5, MARKER.height / 2 / route.length);
    overlay.wires.push({
      id: `live:way:${i}`,
      points,
      colour,
      width: 3,
      drawn,
      isDotted,
      opacity,
      evidence,
      isHeadless: true,
    });
    overlay.mark(`live:marker:${i}`, marker, route.at(clamp(drawn, margin, 1 - margin)), opacity);
  }
}

/** Returns its colour. */
function drawStream(
  overlay: Overlay,
  { frame, routes, trace }: LiveScene,
  { call, startUs }: Stream,
  us: number,
): string {
  const [id, key] = [`live:tube:${call.request.id}`, call.onward?.subject ?? ''];
  const pod = lastVersionOf(trace, key, startUs);
  const colour = inkOf(pod ? appColoursOf(trace)(appOf(pod)) : 'var(--w-http)');
  const points = wayOfCall(
    routes,
    call,
    namesIn(frame).map((name) => inflate(name, TUBE_WIDTH / 2)),
  );
  if (points.length < 2) return colour;
  const drawn = glide(us, startUs, startUs + OPENING_IN_US);
  const back = glide(us, startUs + OPENING_IN_US, startUs + 2 * OPENING_IN_US);
  overlay.wires.push(...tubeWires(id, points, TUBE_WIDTH, { drawn }));
  if (back > 0)
    overlay.wires.push({
      id: `${id}:flow`,
      points: points.toReversed(),
      colour,
      width: 3,
      drawn: back,
      evidence: observed(call.request),
    });
  // The tube may have had to end at the kubelet.
  const block = routes.find(key);
  if (block && drawn === 1)
    overlay.labels.push(
      ...arrange(
        row({ id: `${id}:pod`, paint: surface('none', { stroke: INK, strokeWidth: 2, radius: 8 }) }),
        inflate(block, 2),
      ),
    );
  return colour;
}

const streamLabel = (text: string, colour: string): Box =>
  row(
    { padding: [2, 8], paint: surface(GROUND, { stroke: colour, strokeWidth: 1.4, radius: 12 }) },
    bold(text, SMALL.label, colour),
  );

type LiveScene = ClusterFrame & LiveContext;

/** Changes whenever the frame does. It is constant while tubes are merely open, and empty if there is nothing to draw. */
export function liveStateAt(plan: FlightPlan, us: number): string {
  const streams = plan.streamsAt(us);
  const isOpening = streams.some(({ startUs }) => us < startUs + 2 * OPENING_IN_US);
  const isMoving = isOpening || plan.at(us).length > 0 || plan.roundTripAt(us) !== undefined;
  return isMoving ? `at ${us}` : streams.map(({ call }) => call.request.id).join();
}

export function liveFrameOf(scene: LiveScene, plan: FlightPlan, us: number): Pick<Frame, 'wires' | 'labels'> {
  const { frame, routes } = scene;
  const overlay = new Overlay(frame);
  const [server, x] = [routes.rectOf('apiserver'), routes.hub.x - MARKER.height];
  const streams = plan.streamsAt(us).slice(-TUBES_MAX);
  const colours = streams.map((stream) => drawStream(overlay, scene, stream, us));
  const verbs = [...new Set(streams.flatMap(({ call }) => verbsOf(call).slice(0, 1)))];
  const last = colours.at(-1);
  if (last)
    overlay.label(
      'live:streams',
      [verbs, verbs.slice(-1)].map((some) => streamLabel(some.join(', '), last)),
      point(server.x - 4, routes.hub.y + 40),
    );

  const [first, ...siblings] = plan.at(us).filter(({ startUs }) => startUs <= us);
  const trip = plan.roundTripAt(us);
  const leg = first
    ? flightLegOf(scene, [first, ...siblings], us)
    : trip && roundTripLegOf(scene, trip, namesIn(frame), us);
  const span = first ?? trip;
  if (leg && span) {
    const opacity = ramp(us, span.endUs, span.endUs - 50_000);
    drawLeg(overlay, leg, opacity);
    overlay.label('live:label', leg.labels, point(x, (bottomOf(routes.rectOf('etcd')) + server.y) / 2));
  }
  // Wires pass behind the gates and the kubelets.
  return {
    wires: overlay.wires,
    labels: overlay.wires.length > 0 ? [...frame.labels, ...overlay.labels] : [],
  };
}
