/** The trails of a storyline, and the connections that a layer or a lesson lights. */
import { type Box, carried, placeAt, row } from '../../diagram/box.ts';
import type { Frame, Item, Wire } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  inflate,
  type Point,
  point,
  type Rect,
  rectAround,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import { Pathfinder } from '../../diagram/pathfinder.ts';
import { routeThrough } from '../../diagram/route.ts';
import { cheapest, countHits, type Path, segmentsOf } from '../../diagram/wiring.ts';
import { envelope, outcomeMark } from '../../forms/parts/marks.ts';
import { isGate } from '../../shapes/control-plane/apiserver.ts';
import { MEDIUM, SMALL, tint } from '../../shapes/basics.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import type { ArchitecturePose, TrailPose } from './pose.ts';
import { itemIdOf } from './shapes.ts';

import type { CardRects } from './card-rects.ts';

/** The part of a step in which its message travels. */
export const TRAVEL = [0.12, 0.66] as const;
/** On a shorter leg, a verb would hide the arrow. */
const SHORT_LEG = 90;
const LABEL_SHARES = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9];

/** Below kube-apiserver, watch events arrive on a card's left, and its requests leave on its right. */
function laneBetween(from: Rect, to: Rect, apiserver: Rect): Path | undefined {
  const card = from === apiserver ? to : to === apiserver ? from : undefined;
  if (card === undefined || card.width > apiserver.width * 0.75) return undefined;
  const x = card.x + card.width * (card === to ? 0.22 : 0.78);
  const down = [point(x, bottomOf(apiserver)), point(x, card.y)];
  return card === to ? down : down.toReversed();
}

let lastRoutes: { readonly id: string; readonly paths: readonly (readonly Path[])[] } | undefined;

/** One path for each leg of each trail. All steps of a storyline have the same, so they are kept. */
function pathsOf(
  trails: readonly TrailPose[],
  places: CardRects,
  size: Size,
  headings: readonly Rect[],
): readonly (readonly Path[])[] {
  const obstacles = [...places.solids, ...headings];
  const id = JSON.stringify([size, obstacles, trails.map(({ stops }) => stops)]);
  if (lastRoutes?.id === id) return lastRoutes.paths;
  const finder = new Pathfinder(size, obstacles);
  const regions = [
    ...places.cards.filter(({ kind }) => kind === 'node').map(itemIdOf),
    'etcd',
    'plane',
  ].flatMap((own) => places.find(own) ?? []);
  const [gate, apiserver] = [places.find('gate:admission'), places.find('apiserver')];
  const managers = [places.find('scheduler'), places.find('controllers')];
  const legOf = (from: Rect, to: Rect): Path => {
    const { y } = centreOf(gate ?? from);
    if (gate && to === apiserver && rightOf(from) < to.x && y > from.y && y < bottomOf(from))
      return [point(rightOf(from), y), point(Math.min(rightOf(gate) + 36, rightOf(to) - 4), y)];
    const lane =
      apiserver && [from, to].some((box) => managers.includes(box))
        ? laneBetween(from, to, apiserver)
        : undefined;
    return (
      lane ??
      finder.find(
        from,
        to,
        regions.filter((region) => countHits([from, to], [region]) === 0),
      )
    );
  };
  const paths = trails.map(({ stops }) => {
    const boxes = stops.flatMap((stop) => places.of(stop) ?? []);
    return boxes.slice(1).map((to, i) => {
      const path = legOf(boxes[i] as Rect, to);
      finder.take(path);
      return path;
    });
  });
  lastRoutes = { id, paths };
  return paths;
}

/** Where a label covers the least: on its trail, or else beside it. */
function labelPlace(
  label: Box,
  legs: readonly Path[],
  others: readonly Rect[],
  solids: readonly Rect[],
  size: Size,
): Point {
  const [dx, dy] = [label.width / 2 + 5, label.height / 2 + 4];
  const ends = legs.map((leg) => rectAround(leg.at(-1) as Point, 24, 24));
  const candidates = legs.flatMap((leg) =>
    LABEL_SHARES.flatMap((share, rank) => {
      const { x, y } = routeThrough(leg).at(share);
      return [
        point(0, 0),
        point(dx, 0),
        point(-dx, 0),
        point(0, dy),
        point(0, -dy),
        point(2 * dx, 0),
        point(-2 * dx, 0),
      ].map((offset, i) => ({
        at: point(clamp(x + offset.x, dx, size.width - dx), clamp(y + offset.y, dy, size.height - dy)),
        cost: rank + (i > 4 ? 60 : i > 0 ? 12 : 0),
      }));
    }),
  );
  return cheapest(candidates, ({ at, cost }) => {
    const box = [rectAround(at, label.width, label.height)];
    return cost + 1_000 * countHits(box, solids) + 400 * countHits(box, others) + 100 * countHits(box, ends);
  }).at;
}

const sheetCargo = (id: string, colour: string): Box =>
  row({ id, width: 24, height: 30, paint: { ...sheetSurface(colour, 0.4), strokeWidth: 2 } });

function legWires(
  trail: TrailPose,
  index: number,
  legs: readonly Path[],
  current: number,
  isPlaying: boolean,
): readonly Wire[] {
  const isEarlier = isPlaying && index < current;
  const length = (TRAVEL[1] - TRAVEL[0]) / legs.length;
  return legs.map((points, i) => ({
    id: trail.subjects ? `connection:${trail.stops.join('~')}:${i}` : `trail:${index + 1}:${i}`,
    points,
    colour: isEarlier ? tint(trail.colour, 0.55) : trail.colour,
    width: trail.subjects ? 2.5 : isEarlier ? 2.5 : 3.5,
    hasArrow: true,
    isDotted: trail.isWatch,
    span: [TRAVEL[0] + i * length, TRAVEL[0] + (i + 1) * length],
    ...(trail.subjects && { target: { kind: 'group', id: trail.subjects.join(' '), label: '' } }),
  }));
}

function cargoOf({ sheet, colour }: TrailPose, id: string, legs: readonly Path[]): readonly Item[] {
  const box = sheet ? sheetCargo(id, sheet) : envelope(id, colour, 18);
  return legs.length > 0 ? carried(box, { points: legs.flat(), span: TRAVEL }) : [];
}

const lengthOf = (legs: readonly Path[]): number =>
  Math.max(0, ...legs.map((leg) => routeThrough(leg).length));

export function drawTrails(
  { trails, current }: ArchitecturePose,
  places: CardRects,
  items: readonly Item[],
  size: Size,
): Required<Pick<Frame, 'wires' | 'labels' | 'cargo'>> {
  const texts = items.filter(({ paint }) => paint?.kind === 'text');
  const headings = texts.filter(({ parent }) => parent === '').map((item) => inflate(item.rect, 2));
  const paths = pathsOf(trails, places, size, headings);
  const isPlaying = current < trails.length && trails[0]?.subjects === undefined;
  const shown = trails
    .map((trail, index) => ({ trail, index, legs: paths[index] ?? [] }))
    .filter(({ trail, index }) => trail.subjects !== undefined || index <= current);
  // While a step plays, only it has a label. Short trails have the fewest places, and choose first.
  const labelled = shown
    .filter(({ trail, index }) => trail.subjects === undefined && (!isPlaying || index === current))
    .toSorted((a, b) => lengthOf(a.legs) - lengthOf(b.legs));
  const solids = [...texts, ...items.filter(isGate)].map((item) => item.rect);
  const labels = labelled.flatMap(({ trail, index, legs }) => {
    const at = places.of(trail.stops.at(-1) ?? '');
    if (at === undefined) return [];
    const isBeside = isPlaying && lengthOf(legs) < SHORT_LEG;
    const wires = shown.flatMap((one) =>
      one.index === index && !isBeside ? [] : one.legs.flatMap(segmentsOf),
    );
    const others = [
      ...places.solids.map((box) => inflate(box, -3)),
      // Covering another trail counts three times.
      ...wires.flatMap((wire) => [inflate(wire, 2), inflate(wire, 1), inflate(wire, 0.1)]),
    ];
    const verb = (isPlaying || legs.length === 0) && size.width > 760 ? trail.label : '';
    const label = row(
      { id: `trail:${index + 1}`, gap: 2, cue: TRAVEL[1] },
      trailLabel(index, verb, trail.colour, isPlaying ? MEDIUM : SMALL),
      trail.isFailure && outcomeMark(false, 20),
    );
    // Work inside a card is noted above it.
    const y = at.y - label.height / 2 - 2;
    const above = [point(rightOf(at) + label.width / 2, y), point(at.x - label.width / 2, y)];
    const centre = labelPlace(label, legs.length > 0 ? legs : [above], others, solids, size);
    solids.push(rectAround(centre, label.width + 4, label.height + 4));
    return placeAt(label, centre);
  });
  return {
    labels,
    wires: shown.flatMap(({ trail, index, legs }) => legWires(trail, index, legs, current, isPlaying)),
    cargo: isPlaying
      ? labelled.flatMap(({ trail, index, legs }) => cargoOf(trail, `trail:${index + 1} cargo`, legs))
      : [],
  };
}
