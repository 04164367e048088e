/** Draws the trails of a step along their routes, and gives each label a place of its own. */
import { type Cited, observed } from '../../../protocol/evidence.ts';
import { arrange, type Box } from '../../diagram/box.ts';
import type { Frame, Item, Wire } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  lerp,
  overlaps,
  type Point,
  point,
  type Rect,
  rectAround,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { outlineOf, type Path, segmentsOf, simplified } from '../../diagram/wiring.ts';
import { type Draft, STOPS } from '../../shapes/poses/close-up-pose.ts';
import type { Passage, Trail } from '../../shapes/poses/pose.ts';
import { gateId, isGate } from '../../shapes/control-plane/apiserver.ts';
import { TONES } from '../../shapes/basics.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { nodeId } from '../../shapes/things/node.ts';
import type { Ports } from './ports.ts';
import { spanOf } from '../../shapes/timing.ts';
import { type Route, routesOf } from './trail-routes.ts';

const LABEL_STEP = 6;

/** A trail whose label has no place yet. */
interface Line extends Cited, Pick<Trail, 'verb' | 'colour'>, Pick<Route, 'label'> {
  readonly id: string;
  readonly span: readonly [number, number];
  readonly wires: readonly Wire[];
}

/** A new record's trail grows by one leg in each step. */
function draftWires(ports: Ports, { place, from, to }: Draft, wire: Wire): readonly Wire[] {
  const [entry, hub] = [ports.entry(place), ports.laneOf()];
  const legs = [entry, [entry.at(-1) as Point, hub], [hub, ports.etcdAbove(hub)]];
  const [start, end] = [STOPS.indexOf(from), STOPS.indexOf(to)];
  const [begins, ends] = spanOf(0, 1);
  const at = (stop: number) => lerp(begins, ends, Math.max(0, (stop - start) / (end - start)) ** 1.6);
  return legs.slice(0, end).map((points, i) => ({
    id: `${wire.id}${i}`,
    colour: wire.colour,
    width: wire.width,
    points,
    evidence: wire.evidence,
    isHeadless: i < 2,
    ...(i === 2 && { junction: hub }),
    ...(i >= start && { span: [at(i), at(i + 1)] as const }),
  }));
}

function lineOf(
  ports: Ports,
  { kind, place, nodes, hops, verb, colour }: Trail,
  index: number,
  { path, hub, label, forks = [], bracket }: Route,
): Line {
  const { pose, closeUp } = ports.style;
  const count = pose.trails.length;
  // Lanes depend on the number of trails, so a close-up draws a trail again when that changes.
  const [id, span] = [`trail:${closeUp ? `${count}:` : ''}${index}:${hops[0]}:`, spanOf(index, count)];
  const evidence = observed(...hops);
  const branches = place === 'nodes' ? nodes.map((node) => ports.toNode(node, path.at(-1) as Point)) : [[]];
  const wires = [...new Map(branches.map((rest) => [JSON.stringify(rest), rest])).values()].flatMap(
    (rest, n) => {
      const points = simplified([...path, ...rest]);
      const wire: Wire = {
        id: closeUp && n === 0 ? id : `${id}${n}`,
        points: kind === 'watch' ? points : points.toReversed(),
        colour,
        width: closeUp ? 4 : 3,
        evidence,
        isDotted: kind === 'watch',
        junction: hub,
        span,
      };
      return closeUp?.draft ? draftWires(ports, closeUp.draft, wire) : wire;
    },
  );
  const arrival = { colour, span: [lerp(...span, 0.8), span[1]] } as const;
  const ends = [
    ...forks.map((fork, n) => ({
      ...arrival,
      id: `${id}fork${n}`,
      points: fork.toReversed(),
      width: 3,
      evidence,
    })),
    ...(bracket ? [{ ...arrival, id: `${id}bracket`, points: outlineOf(bracket), width: 2 }] : []),
  ];
  return { id, span, verb, colour, label, evidence, wires: [...wires, ...ends] };
}

/** A request up to the gate that refuses it, and the refusal's way back. */
function passageLines(ports: Ports, { gates, request, response, evidence }: Passage): readonly Line[] {
  const { apiserver, busY, style } = ports;
  const [client] = ports.entry('client');
  const failed = gates.find(({ tone }) => tone === 'bad');
  const gate = failed
    ? ports.rectOf(gateId(failed.id))
    : rectAround(point(rightOf(apiserver) - style.scale.padding / 2 - 2, busY), 0, 12);
  const [x, laneY] = [centreOf(gate).x, centreOf(ports.rectOf('response-lane')).y];
  const home = ports.find('client')
    ? [point(client.x + 26, laneY), point(client.x + 26, busY + 24), point(client.x, busY + 24)]
    : [point(0, laneY)];
  const line = (index: number, verb: string, colour: string, points: Path, label: Point): Line => {
    const [id, span] = [`passage:${index}`, spanOf(index, 2)];
    return {
      id,
      span,
      verb,
      colour,
      label,
      evidence,
      wires: [{ id, span, points, colour, width: 3, evidence }],
    };
  };
  const [end, colour] = [point(gate.x, busY), TONES.bad];
  const there = [client, end, ...(response === '' ? [ports.etcdAbove(end)] : [])];
  const back = [point(x, bottomOf(gate)), point(x, laneY), ...home];
  const { width } = trailLabel(1, response, colour, style.scale, evidence);
  return [
    line(0, request, 'var(--now)', there, point((client.x + apiserver.x) / 2, busY)),
    line(1, response, colour, back, point(apiserver.x + 10 + width / 2, laneY)),
  ].filter(({ verb }) => verb !== '');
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

const isSolid = (item: Item): boolean =>
  isGate(item) ||
  ['text', 'paper', 'icon'].includes(item.paint?.kind ?? '') ||
  item.id.startsWith(nodeId(''));

export function drawTrails(
  ports: Ports,
  links: readonly Wire[],
  area: Size,
): Pick<Frame, 'wires' | 'labels'> {
  const { pose, closeUp, scale } = ports.style;
  const { trails, passage, firstTrail = 0 } = pose;
  const lines =
    passage && !closeUp
      ? passageLines(ports, passage)
      : routesOf(ports, links).map((route, i) => lineOf(ports, trails[i] as Trail, i, route));
  const taken = [...ports.items.values()].filter(isSolid).map((item) => inflate(item.rect, 1));
  const labels = lines.flatMap(({ id, span, verb, colour, label, wires, evidence }, i) => {
    const others = lines
      .flatMap((other) => (other.id === id ? [] : other.wires))
      .flatMap(({ points }) => segmentsOf(points))
      .map((segment) => inflate(segment, 3));
    const hubs = wires.flatMap(({ junction }) =>
      junction ? rectAround(point(junction.x, ports.busY), 18, 18) : [],
    );
    const forms = [verb, ''].map((text) => ({
      ...trailLabel(firstTrail + i, text, colour, scale, evidence),
      id,
      cue: span[0],
    }));
    // A draft's wires are the legs of one path. Other wires are branches, and the first carries the label.
    const path = (closeUp?.draft ? wires : wires.slice(0, 1)).flatMap(({ points }) => points);
    const items = labelOn(path, label, forms, [...taken, ...others, ...hubs], area);
    taken.push(...items.slice(0, 1).map(({ rect }) => inflate(rect, 3)));
    return items;
  });
  return { wires: lines.flatMap(({ wires }) => wires), labels };
}
