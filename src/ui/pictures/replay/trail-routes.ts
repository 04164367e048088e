/** Chooses the route of each trail. A close-up has a lane for it. Otherwise it takes the best way past the records. */
import type { Wire } from '../../diagram/frame.ts';
import {
  bottomOf,
  boundsOf,
  centreOf,
  encloses,
  inflate,
  overlaps,
  type Point,
  point,
  type Rect,
  rectAround,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import { cheapest, costOf, countHits, type Path, segmentsOf, simplified } from '../../diagram/wiring.ts';
import type { Trail } from '../../shapes/poses/pose.ts';
import { apiserverTitle } from '../../shapes/control-plane/apiserver.ts';
import { BOUNDARY } from '../../shapes/control-plane/etcd.ts';
import { isBesidePanel } from '../../shapes/component.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { recordId } from '../../shapes/things/record.ts';
import type { Ports } from './ports.ts';

export interface Route {
  /** From etcd to the other end, or to where it branches to the nodes. */
  readonly path: Path;
  readonly hub: Point;
  /** The best place for the centre of its label. */
  readonly label: Point;
  /** A write of several records forks to each of them, or else ends at a bracket around them. */
  readonly forks?: readonly Path[];
  readonly bracket?: Rect;
  /** Added to the cost of its path. */
  readonly penalty?: number;
}

type Leg = Pick<Route, 'path' | 'forks' | 'bracket' | 'penalty'>;

/** Half the distance between a watch and a status on their way to a node. */
const PAIR_OFFSET = 8;
const SHIFTS = [0, 40, -40, 80, -80, 130, -130, 180, -180];

/** While the Evidence panel is open, an arrow stops outside the ring of a clicked record. */
const RING_ROOM = 4;

const FORKS_MAX = 6;
/** A bracket is better than a fork that crosses two links, and both are better than reaching one record of several. */
const PENALTIES = { bracket: 400, partial: 3000 } as const;

const isTopLevel = (parent: string): boolean => parent === 'etcd' || parent === BOUNDARY;

function laneLabel(ports: Ports, { place, kind }: Trail, hub: Point): Point {
  const { apiserver, busY, style } = ports;
  const draft = style.closeUp?.draft;
  const isAtEntry = draft !== undefined && (draft.to !== 'etcd' || style.isRoomy);
  const [start] = ports.entry(place);
  if (place === 'scheduler' || (isAtEntry && place === 'controllers'))
    return point(
      place === 'scheduler' ? hub.x : start.x,
      (bottomOf(apiserver) + ports.rectOf(place).y) / 2 - 4,
    );
  // Among many trails, a watch leaves the gap above kube-apiserver to the status.
  if (kind === 'watch' && style.pose.trails.length > 2)
    return point(hub.x + style.scale.subject * 1.8, busY + PAIR_OFFSET + 4);
  const y = (bottomOf(ports.rectOf('etcd')) + apiserver.y) / 2 + 4;
  if (!isAtEntry) return point(hub.x, y);
  return style.isStacked ? point(start.x - 8, y - 4) : point((start.x + apiserver.x) / 2, busY);
}

function laneRoute(ports: Ports, trail: Trail, index: number): Route {
  const { trails } = ports.style.pose;
  const { place, kind } = trail;
  const isPair = place === 'nodes' && trails.filter((one) => one.place === place).length > 1;
  const { x, y } = ports.laneOf(index, trails.length);
  const hub = point(x, isPair ? y + (kind === 'watch' ? PAIR_OFFSET : -PAIR_OFFSET) : y);
  const rest =
    place === 'nodes'
      ? []
      : place === 'scheduler'
        ? [point(x, ports.rectOf(place).y)]
        : ports.entry(place).toReversed();
  return { hub, path: [ports.etcdAbove(hub), hub, ...rest], label: laneLabel(ports, trail, hub) };
}

function toBus(ports: Ports, start: Path, sideX = 0): readonly Path[] {
  const laneY = (bottomOf(ports.rectOf('etcd')) + ports.apiserver.y) / 2;
  const own = (start.at(-1) as Point).x;
  const hubs = [own, sideX, Number.POSITIVE_INFINITY].map((one) => ports.onBus(one));
  return hubs.map((hub) => [...start, point(own, laneY), point(hub.x, laneY), hub]);
}

/** The ways from a record to the bus: straight down, or out of a side and down the gutter. */
function recordLegs(ports: Ports, record: Rect, towardX: number): readonly Path[] {
  const etcd = ports.rectOf('etcd');
  const { x, y } = centreOf(record);
  const downs = [
    ...SHIFTS.map((shift) => x + shift),
    ports.onBus(x).x,
    towardX,
    rightOf(record) - 12,
    record.x + 12,
  ].filter((one) => Math.abs(one - x) <= Math.max(0, record.width / 2 - 12));
  const starts = [
    ...downs.map((one) => [point(one, bottomOf(record))]),
    ...[rightOf(record) + 28, rightOf(record) + 20, rightOf(etcd) - 5]
      .filter((one) => one < rightOf(etcd))
      .map((one) => [point(rightOf(record), y + 6), point(one, y + 6)]),
    ...[record.x - 14, record.x - 28, etcd.x + 5]
      .filter((one) => one > etcd.x)
      .map((one) => [point(record.x, y + 6), point(one, y + 6)]),
  ];
  return starts.flatMap((start) => toBus(ports, start));
}

/** The ways to the bus that reach all of several records. */
function groupLegs(
  ports: Ports,
  records: readonly Rect[],
  obstacles: readonly Rect[],
  sender: Rect,
): readonly Leg[] {
  const [etcd, bounds] = [inflate(ports.rectOf('etcd'), -4), boundsOf(records)];
  const bracket = inflate(bounds, 4);
  // Between two records, a fork would look like a link.
  const trunks = (
    records.length > FORKS_MAX ? [] : [rightOf(bounds) + 26, rightOf(bounds) + 19, bounds.x - 26]
  ).filter((x) => x > etcd.x && x < rightOf(etcd));
  const forked = trunks.flatMap((x) => {
    // Links meet a record at its middle.
    const [first = [], ...forks] = records
      .map((one) => point(x < one.x ? one.x : rightOf(one), one.y + one.height * 0.72))
      .toSorted((a, b) => a.y - b.y)
      .map((end) => [end, point(x, end.y)]);
    const isClear = forks
      .flatMap(segmentsOf)
      .every((one) => one.width < 90 && countHits([one], obstacles) === 0);
    return isClear
      ? toBus(ports, first, Math.min(x, rightOf(ports.apiserver), rightOf(sender)) - 44).map((path) => ({
          path,
          forks,
        }))
      : [];
  });
  const hasOthers = obstacles.some(
    (one) => overlaps(one, bounds) && !records.some((record) => encloses(record, one)),
  );
  const bracketed = hasOthers ? [] : recordLegs(ports, bracket, sender.x + 14);
  return [...forked, ...bracketed.map((path) => ({ path, bracket, penalty: PENALTIES.bracket }))];
}

function candidatesOf(
  ports: Ports,
  { place, keys, kind }: Trail,
  { width }: Size,
  obstacles: readonly Rect[],
  previous: Route | undefined,
): readonly Route[] {
  const { apiserver, style } = ports;
  const [client] = ports.entry('client');
  // A sheet is reached through its row.
  const drawn = keys
    .flatMap((key) => ports.items.get(recordId(key)) ?? [])
    .map(({ parent, rect }) => (isTopLevel(parent) ? rect : ports.rectOf(parent)));
  const bottom = Math.max(...drawn.map(bottomOf));
  const lowest = drawn
    .toSorted((a, b) => bottomOf(b) - bottomOf(a) || a.x - b.x)
    .filter((one, i) => i < 2 || (i < 4 && bottom - bottomOf(one) < 8));
  const etcd = ports.rectOf('etcd');
  // A watch event that follows its write branches off where the write passes kube-apiserver.
  const fork = place === 'nodes' ? previous?.path.filter(({ y }) => y === ports.busY) : undefined;
  const ringed = (record: Rect) => (style.panel ? inflate(record, RING_ROOM) : record);
  const [records, sender] = [[...new Set(drawn)].map(ringed), ports.rectOf(place)];
  const legs: readonly Leg[] =
    previous && fork
      ? [{ path: [point(Math.max(previous.hub.x, ...fork.map(({ x }) => x)), ports.busY)] }]
      : [
          ...(kind === 'write' && records.length > 1 ? groupLegs(ports, records, obstacles, sender) : []),
          ...(lowest.length > 0 ? lowest.map(ringed) : [etcd])
            .flatMap((record) => recordLegs(ports, record, sender.x + 14))
            .map((path) => ({ path, penalty: PENALTIES.partial })),
        ];
  return legs.flatMap((leg): readonly Route[] => {
    const hub = leg.path.at(-1) as Point;
    const route = (rest: Path, label: Point) => ({
      ...leg,
      hub,
      path: simplified([...leg.path, ...rest]),
      label,
    });
    if (place === 'apiserver') return [route([], point(hub.x, bottomOf(etcd) - 16))];
    if (place === 'client') return [route([client], point((client.x + apiserver.x) / 2, hub.y))];
    const outlet = point(rightOf(apiserver) + (isBesidePanel(style) ? 24 : 7) + width / 2, hub.y);
    if (place === 'nodes') return [route([point(rightOf(apiserver), hub.y)], outlet)];
    return SHIFTS.map((shift) => ports.down(place, hub.x + shift)).map((rest) =>
      route(rest, point((rest[1] as Point).x, (rest[1] as Point).y - (style.panel ? 0 : 3))),
    );
  });
}

/** Whether kube-apiserver's title still has room between the trails that go up to etcd. */
function leavesRoom(apiserver: Rect, hubs: readonly number[], width: number): boolean {
  const edges = [apiserver.x + 4, ...hubs, rightOf(apiserver) - 4].toSorted((a, b) => a - b);
  return edges.some((edge, i) => edge - (edges[i - 1] ?? edge) >= width + 14);
}

/** A route for each of the pose's trails. They keep clear of the `links` between records. */
export function routesOf(ports: Ports, links: readonly Wire[]): readonly Route[] {
  const { pose, closeUp, scale, isLow } = ports.style;
  const { trails } = pose;
  if (closeUp) return trails.map((trail, i) => laneRoute(ports, trail, i));
  const obstacles = [...ports.items.values()]
    .filter(
      ({ id, parent, paint }) =>
        (isTopLevel(parent) && (id.startsWith(recordId('')) || paint?.kind === 'text')) ||
        // In a low picture, the title is beside the records.
        (isLow && parent === 'etcd-title'),
    )
    .map(({ rect }) => inflate(rect, -1));
  const margins = obstacles.map((one) => ({ ...one, x: one.x - 8, width: one.width + 16 }));
  const right = rightOf(ports.rectOf('control-plane')) + 8;
  const titleWidth = apiserverTitle(pose.apiserver, scale).width;
  const routes: Route[] = [];
  const labels: Rect[] = [];
  for (const [i, trail] of trails.entries()) {
    const size = trailLabel(i, trail.verb, trail.colour, scale, undefined);
    const labelOf = ({ label }: Route) => rectAround(label, size.width, size.height);
    const others = [...links.map(({ points }) => points), ...routes.map(({ path }) => path)].flatMap(
      segmentsOf,
    );
    const [solid, busy] = [
      [...obstacles, ...labels],
      [...others, ...labels],
    ];
    const route = cheapest(candidatesOf(ports, trail, size, obstacles, routes.at(-1)), (one) => {
      const [label, hubs] = [labelOf(one), [...routes, one].map(({ hub }) => hub.x)];
      const isCramped =
        !leavesRoom(ports.apiserver, hubs, titleWidth) || label.x < 0 || rightOf(label) > right;
      // The first of two trails keeps to the left, which leaves room for the second.
      const lean = trails[i + 1]?.place === trail.place ? label.x / 50 : 0;
      // A trail that runs along a record's edge seems to lead there.
      const grazed = countHits(
        segmentsOf(one.path).filter(({ width }) => width === 0),
        margins,
      );
      const cost = costOf(one.path, solid, others) + (one.penalty ?? 0) + 500 * grazed;
      return cost + 50_000 * (countHits([label], busy) + Number(isCramped)) + lean;
    });
    routes.push(route);
    labels.push(inflate(labelOf(route), 4));
  }
  return routes;
}
