/** Wires follow the cards that a reader has moved. All others keep their lanes, unless a card now stands on them. */
import { orthogonalRoute, crossesCard, type RouteEnd } from './orthogonal-route.ts';
import { longestRun, type Route } from './lanes.ts';
import type { Layout } from './layout.ts';
import { lutOfSegments } from './lut.ts';
import { cardOfAnchor } from './moved-cards.ts';
import { offsetBy, type CardOffsets, ZERO_OFFSET } from '../../diagram/card-offsets.ts';
import { pathLength, type Point, roundedPath, svgPath } from './path.ts';
import type { Rect } from './rect.ts';
import { TRUNK } from './trunk.ts';

type Routes = ReadonlyMap<string, Route>;

/** The line about the disks is given a whole row, and fills only its beginning. */
const ON_DISK_WORDS_IN_PX = 190;

function along(route: Route, points: readonly Point[]): Route {
  const segments = roundedPath(points);
  return { ...route, points, d: svgPath(segments), lut: lutOfSegments(segments), ...longestRun(points) };
}

/** The frame of a grid stands for all nodes in it. */
function obstaclesOf({ cards, nodesFrame, onDisk }: Layout): readonly Rect[] {
  const words = onDisk && { ...onDisk, width: Math.min(onDisk.width, ON_DISK_WORDS_IN_PX) };
  const alone = [...cards].filter(([id]) => nodesFrame === null || !id.startsWith('machine/'));
  return [...alone.map(([, card]) => card), nodesFrame, words].filter((rect) => rect !== null);
}

export function movedRoutes(routes: Routes, given: Layout, layout: Layout, shifts: CardOffsets): Routes {
  const { nodesFrame } = layout;
  const moved = [...shifts.keys()].flatMap((id) => layout.cards.get(id) ?? []);
  const cards = obstaclesOf(layout);
  const endOf = (anchor: string, port: Point | undefined): RouteEnd & { readonly shift: Point } => {
    const id = cardOfAnchor(given, anchor);
    const shift = shifts.get(id) ?? ZERO_OFFSET;
    const isInGrid = nodesFrame !== null && (id === 'nodes' || id.startsWith('machine/'));
    const card: Rect = layout.cards.get(id) ?? nodesFrame ?? { ...ZERO_OFFSET, width: 0, height: 0 };
    return { card, port: offsetBy(port ?? ZERO_OFFSET, shift), shift, isFixed: isInGrid };
  };
  const made = new Map(routes);
  const lost = new Map<string, readonly [RouteEnd, RouteEnd]>();
  for (const [id, route] of routes) {
    if (route.trunkInPx > 0) continue;
    const a = endOf(route.edge.a, route.points[0]);
    const b = endOf(route.edge.b, route.points.at(-1));
    const points = route.points.map((point) => offsetBy(point, a.shift));
    const isTorn = a.shift.x !== b.shift.x || a.shift.y !== b.shift.y;
    const inWay = a.shift === ZERO_OFFSET ? moved : [...layout.cards.values()];
    const isCovered =
      a.card !== b.card && !route.edge.isQuiet && inWay.some((card) => crossesCard(points, card));
    if (isTorn || isCovered) lost.set(id, [a, b]);
    else if (a.shift !== ZERO_OFFSET) made.set(id, along(route, points));
  }
  const wires = [...made]
    .filter(([id, route]) => !lost.has(id) && !route.edge.isQuiet && route.trunkInPx === 0)
    .map(([, route]) => route.points);
  for (const [id, route] of routes) {
    const ends = lost.get(id);
    if (ends === undefined) continue;
    // What is only drawn while something is on it minds no wire, and no wire minds it.
    const points = orthogonalRoute(...ends, { cards, wires: route.edge.isQuiet ? [] : wires });
    if (!route.edge.isQuiet) wires.push(points);
    made.set(id, along(route, points));
  }
  return lost.has(TRUNK) ? onTrunk(made) : made;
}

/** Branches to nodes in a grid begin with the trunk, wherever that runs now. */
function onTrunk(routes: Routes): Routes {
  const trunk = routes.get(TRUNK);
  if (trunk === undefined) return routes;
  const trunkInPx = pathLength(roundedPath(trunk.points));
  return new Map(
    [...routes].map(([id, route]) => {
      if (route.trunkInPx === 0) return [id, route];
      const points =
        route.edge.a === trunk.edge.a
          ? [...trunk.points, ...route.points.slice(1)]
          : [...route.points.slice(0, -1), ...trunk.points.toReversed()];
      return [id, { ...along(route, points), trunkInPx }];
    }),
  );
}
