/** The wires and trails of a close-up. Each trail has a lane of its own through kube-apiserver. */

import { arrange, type Box } from '../../../diagram/box.ts';
import { type Frame, type Item, mix, type Wire } from '../../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  lerp,
  overlaps,
  point,
  type Point,
  rect,
  type Rect,
  rectAround,
  rightOf,
  type Size,
} from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { type Path, segmentsOf, simplified } from '../../../diagram/wiring.ts';
import { type CloseUp, type Draft, STOPS } from '../close-up-pose.ts';
import type { Place, Trail } from '../pose.ts';
import { gateId, isGate } from '../shapes/apiserver.ts';
import { type CloseUpForm, LINE } from '../shapes/basics.ts';
import { partId } from '../shapes/card.ts';
import { laneInset, stopId } from '../shapes/close-up-plane.ts';
import { trailLabel } from '../shapes/trail-label.ts';
import type { Pose } from '../step-pose.ts';
import { nodeId } from '../things/node.ts';
import { spanOf } from './timing.ts';

const LABEL_STEP = 6;
/** Half the distance between a watch and a status on their way to a node. */
const PAIR_OFFSET = 8;

export class Lanes {
  readonly items: readonly Item[];
  readonly form: CloseUpForm;
  readonly apiserver: Rect;
  readonly busY: number;
  readonly #byId: ReadonlyMap<string, Item>;

  constructor(items: readonly Item[], form: CloseUpForm) {
    this.items = items;
    this.form = form;
    this.#byId = new Map(items.map((item) => [item.id, item]));
    this.apiserver = this.rectOf('apiserver');
    this.busY = centreOf(this.find(gateId('admission')) ?? this.apiserver).y;
  }

  find(id: string): Rect | undefined {
    return this.#byId.get(id)?.rect;
  }

  rectOf(id: string): Rect {
    return this.find(id) ?? rect(0, 0, 0, 0);
  }

  hubOf(index = 0, count = 1): Point {
    return point(rightOf(this.apiserver) - laneInset(index, count, this.form), this.busY);
  }

  /** From a sender to kube-apiserver's entrance. */
  entry(place: Place): Path {
    const { apiserver, busY } = this;
    const [end, client] = [point(apiserver.x + 14, busY), this.find('client')];
    if (place === 'controllers') return [point(end.x, this.rectOf(place).y), end];
    if (client === undefined || !this.form.isStacked) return [point(client ? rightOf(client) : 0, busY), end];
    const [x, { y }] = [client.x - 8, centreOf(client)];
    return [point(client.x, y), point(x, y), point(x, busY), end];
  }

  /** From a hub to a node's kubelet. Two paths with opposite offsets do not cross. */
  toNode(name: string, hub: Point, offset = 0): Path {
    const node = this.rectOf(this.#byId.get(nodeId(name))?.parent === 'cells' ? 'cells' : nodeId(name));
    const port = this.find(partId(`kubelet/${name}`)) ?? node;
    const [edge, from, { y }] = [rightOf(this.rectOf('control-plane')), hub.y + offset, centreOf(port)];
    const [x, end] = this.form.isStacked
      ? [edge + (this.find(stopId('exit')) ? 8 : 19) - offset / 2, point(rightOf(node), y - offset)]
      : [(edge + node.x) / 2 + (y > hub.y ? -offset : offset), point(port.x, y + offset)];
    return [point(hub.x, from), point(x, from), point(x, end.y), end];
  }
}

/** Each ends in a port of kube-apiserver, so that none seems to pass through. */
export function idleLanes(lanes: Lanes, { nodes, decision, runtime }: CloseUp): readonly Wire[] {
  if (lanes.find('apiserver') === undefined) return [];
  const { apiserver } = lanes;
  const hub = lanes.hubOf();
  const isFolded = (decision ?? runtime) !== undefined;
  const exit = point(rightOf(apiserver), hub.y);
  const down = (id: string, x: number, y: number): Path =>
    lanes.find(id) ? [point(x, y), point(x, lanes.rectOf(id).y)] : [];
  const toNodes = new Map(
    nodes
      .filter(({ isSubject }) => isSubject || !runtime)
      .toReversed()
      .map(({ name }) => [JSON.stringify(lanes.toNode(name, hub)), name]),
  );
  const paths: readonly (readonly [string, Path])[] = [
    ['bus', isFolded ? [] : [...lanes.entry('client'), hub]],
    ['etcd', [point(hub.x, bottomOf(lanes.rectOf('etcd'))), point(hub.x, apiserver.y)]],
    ['controllers', down('controllers', apiserver.x + 14, bottomOf(apiserver))],
    ['scheduler', down('scheduler', hub.x, bottomOf(apiserver))],
    ...[...toNodes.values()].map((name) => [`node:${name}`, lanes.toNode(name, exit)] as const),
  ];
  return paths
    .filter(([, points]) => points.length > 0)
    .map(([id, points]) => ({
      id: `wire:${id}`,
      points,
      colour: isFolded ? LINE : mix(LINE, 'var(--line3)', 0.6),
      width: 1.5,
      junction: points.at(id === 'bus' || id === 'etcd' ? -1 : 0) as Point,
    }));
}

/** From etcd to the trail's other end. */
function pathOf(lanes: Lanes, trails: readonly Trail[], index: number): Path {
  const {
    place,
    kind,
    nodes: [node = ''],
  } = trails[index] as Trail;
  const hub = lanes.hubOf(index, trails.length);
  const top = point(hub.x, bottomOf(lanes.rectOf('etcd')));
  if (place === 'scheduler') return [top, point(hub.x, lanes.rectOf(place).y)];
  if (place !== 'nodes') return [top, hub, ...lanes.entry(place).toReversed()];
  const isPair = trails.filter((one) => one.place === place).length > 1;
  return [top, ...lanes.toNode(node, hub, isPair ? (kind === 'watch' ? PAIR_OFFSET : -PAIR_OFFSET) : 0)];
}

/** The free place on a path that is nearest to `wanted`. The label loses its verb if that has no room. */
function labelOn(
  path: Path,
  wanted: Point,
  forms: readonly Box[],
  obstacles: readonly Rect[],
  area: Size,
): readonly Item[] {
  const route = routeThrough(simplified(path), 1);
  const count = Math.ceil(route.length / LABEL_STEP);
  const spots = [wanted, ...Array.from({ length: count }, (_, i) => route.at(i / count))];
  const distanceOf = ({ x, y }: Point) => Math.hypot(x - wanted.x, y - wanted.y);
  for (const form of forms) {
    const reach = (form.width - form.height) / 2;
    const free = spots
      .toSorted((a, b) => distanceOf(a) - distanceOf(b))
      .flatMap(({ x, y }) =>
        [0, reach, -reach, reach / 3].map((shift) =>
          rectAround(point(x + shift, y), form.width, form.height),
        ),
      )
      .find((at) => at.x >= 0 && rightOf(at) <= area.width && !obstacles.some((one) => overlaps(one, at)));
    if (free) return arrange(form, free);
  }
  return [];
}

/** A new record's trail grows by one leg in each step. */
function draftWires(lanes: Lanes, { place, from, to }: Draft, wire: Wire): readonly Wire[] {
  const [entry, hub] = [lanes.entry(place), lanes.hubOf()];
  const legs = [entry, [entry.at(-1) as Point, hub], [hub, point(hub.x, bottomOf(lanes.rectOf('etcd')))]];
  const [start, end] = [STOPS.indexOf(from), STOPS.indexOf(to)];
  const [begins, ends] = spanOf(0, 1);
  const at = (stop: number) => lerp(begins, ends, Math.max(0, (stop - start) / (end - start)) ** 1.6);
  return legs.slice(0, end).map((points, i) => ({
    id: `${wire.id}${i}`,
    colour: wire.colour,
    width: wire.width,
    points,
    hasArrow: i === 2,
    ...(i === 2 && { junction: hub }),
    ...(i >= start && { span: [at(i), at(i + 1)] as const }),
  }));
}

function wantedPlace(
  lanes: Lanes,
  { place, kind }: Trail,
  hub: Point,
  isAtEntry: boolean,
  isCrowded: boolean,
): Point {
  const { apiserver } = lanes;
  const [start] = lanes.entry(place) as [Point];
  if (place === 'scheduler' || (isAtEntry && place === 'controllers'))
    return point(
      place === 'scheduler' ? hub.x : start.x,
      (bottomOf(apiserver) + lanes.rectOf(place).y) / 2 - 4,
    );
  // Among many trails, a watch leaves the gap above kube-apiserver to the status.
  if (kind === 'watch' && isCrowded)
    return point(hub.x + lanes.form.scale.subject * 1.8, hub.y + PAIR_OFFSET + 4);
  const y = (bottomOf(lanes.rectOf('etcd')) + apiserver.y) / 2 + 4;
  if (!isAtEntry) return point(hub.x, y);
  return lanes.form.isStacked ? point(start.x - 8, y - 4) : point((start.x + apiserver.x) / 2, hub.y);
}

export function laneTrails(
  lanes: Lanes,
  { trails, firstTrail = 0 }: Pose,
  { draft }: CloseUp,
  area: Size,
): Pick<Frame, 'wires' | 'labels'> {
  const paths = trails.map((_, i) => pathOf(lanes, trails, i));
  const isSolid = (item: Item) =>
    isGate(item) ||
    ['text', 'paper', 'icon'].includes(item.paint?.kind ?? '') ||
    item.id.startsWith(nodeId(''));
  const taken = lanes.items.filter(isSolid).map((item) => inflate(item.rect, 1));
  const drawn = trails.map((trail, i) => {
    const { kind, colour, verb, hops } = trail;
    const [path, hub, span] = [paths[i] as Path, lanes.hubOf(i, trails.length), spanOf(i, trails.length)];
    const id = `trail:${trails.length}:${i}:${hops[0]}:`;
    const wire: Wire = {
      id,
      colour,
      span,
      width: 4,
      hasArrow: true,
      isDotted: kind === 'watch',
      points: kind === 'watch' ? path : path.toReversed(),
      junction: trails.length > 2 && trail.place === 'nodes' ? (path[1] as Point) : hub,
    };
    const wires = draft ? draftWires(lanes, draft, wire) : [wire];
    const forms = [verb, ''].map((text) => ({
      ...trailLabel(firstTrail + i, text, colour, lanes.form.scale),
      id,
      cue: span[0],
    }));
    const others = paths
      .filter((other) => other !== path)
      .flatMap(segmentsOf)
      .map((segment) => inflate(segment, 3));
    const isAtEntry = draft !== undefined && (draft.to !== 'etcd' || lanes.form.isRoomy);
    const labels = labelOn(
      wires.flatMap(({ points }) => points),
      wantedPlace(lanes, trail, hub, isAtEntry, trails.length > 2),
      forms,
      [...taken, ...others, rectAround(hub, 18, 18)],
      area,
    );
    taken.push(...labels.slice(0, 1).map((label) => inflate(label.rect, 3)));
    return { wires, labels };
  });
  return { wires: drawn.flatMap(({ wires }) => wires), labels: drawn.flatMap(({ labels }) => labels) };
}
