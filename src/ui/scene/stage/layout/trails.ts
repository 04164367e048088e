/** Routes each trail through the gutters, and gives its label a place of its own. */
import { arrange, type Box, carried, row } from '../../../diagram/box.ts';
import type { Item, Wire } from '../../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  type Point,
  point,
  type Rect,
  rectAround,
  rightOf,
} from '../../../diagram/geometry.ts';
import { cheapest, costOf, countHits, type Path, segmentsOf, simplified } from '../../../diagram/wiring.ts';
import type { Passage, Trail } from '../pose.ts';
import { gateId } from '../shapes/apiserver.ts';
import { SMALL, TONES } from '../shapes/basics.ts';
import { BOUNDARY } from '../shapes/etcd.ts';
import { trailLabel } from '../shapes/trail-label.ts';
import { recordId, sheetSurface } from '../things/record.ts';
import type { Ports } from './ports.ts';
import { spanOf } from './timing.ts';

export interface Drawn {
  readonly wires: readonly Wire[];
  readonly labels: readonly Item[];
}

const isTopLevel = (parent: string): boolean => parent === 'etcd' || parent === BOUNDARY;

const STYLE = { width: 3, hasArrow: true } as const;
const SHIFTS = [0, 40, -40, 80, -80, 130, -130, 180, -180];

/** The ways from a record to the bus: straight down, or out of a side and down the gutter. */
function recordLegs(ports: Ports, record: Rect, towardX: number): readonly Path[] {
  const etcd = ports.rectOf('etcd');
  const laneY = (bottomOf(etcd) + ports.rectOf('apiserver').y) / 2;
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
  return starts.flatMap((start) => {
    const own = (start.at(-1) as Point).x;
    const hubs = [own, 0, Number.POSITIVE_INFINITY].map((one) => ports.onBus(one));
    return hubs.map((hub) => [...start, point(own, laneY), point(hub.x, laneY), hub]);
  });
}

interface Route {
  /** From the record to the other end. */
  readonly path: Path;
  readonly hub: Point;
  readonly label: Rect;
}

function routesOf(
  ports: Ports,
  { place, keys }: Trail,
  { width, height }: Box,
  previous: Route | undefined,
): readonly Route[] {
  const apiserver = ports.rectOf('apiserver');
  // A sheet is reached through its row.
  const drawn = keys
    .flatMap((key) => ports.items.get(recordId(key)) ?? [])
    .map(({ parent, rect }) => (isTopLevel(parent) ? rect : ports.rectOf(parent)));
  const lowest = drawn.toSorted((a, b) => bottomOf(b) - bottomOf(a) || a.x - b.x).slice(0, 2);
  const etcd = ports.rectOf('etcd');
  // A watch event that follows its write branches off where the write passes kube-apiserver.
  const fork = place === 'nodes' ? previous?.path.filter(({ y }) => y === ports.busY) : undefined;
  const legs =
    previous && fork
      ? [[point(Math.max(previous.hub.x, ...fork.map(({ x }) => x)), ports.busY)]]
      : (lowest.length > 0 ? lowest : [etcd]).flatMap((record) =>
          recordLegs(ports, record, ports.rectOf(place).x + 14),
        );
  return legs.flatMap((leg): readonly Route[] => {
    const hub = leg.at(-1) as Point;
    const route = (rest: Path, at: Point) => ({
      hub,
      path: simplified([...leg, ...rest]),
      label: rectAround(at, width, height),
    });
    if (place === 'client') return [route([ports.client], point((ports.client.x + apiserver.x) / 2, hub.y))];
    if (place === 'nodes')
      return [route([point(rightOf(apiserver), hub.y)], point(rightOf(apiserver) + 7 + width / 2, hub.y))];
    return SHIFTS.map((shift) => ports.down(place, hub.x + shift)).map((rest) =>
      route(rest, point((rest[1] as Point).x, (rest[1] as Point).y - 3)),
    );
  });
}

/** Whether kube-apiserver's title still has room between the trails that go up to etcd. */
function leavesRoom(apiserver: Rect, hubs: readonly number[], width: number): boolean {
  const edges = [apiserver.x + 4, ...hubs, rightOf(apiserver) - 4].toSorted((a, b) => a - b);
  return edges.some((edge, i) => edge - (edges[i - 1] ?? edge) >= width + 14);
}

export function drawTrails(
  ports: Ports,
  trails: readonly Trail[],
  links: readonly Wire[],
  titleWidth: number,
): Drawn {
  const apiserver = ports.rectOf('apiserver');
  const obstacles = [...ports.items.values()]
    .filter(
      ({ id, parent, paint }) =>
        isTopLevel(parent) && (id.startsWith(recordId('')) || paint?.kind === 'text'),
    )
    .map(({ rect }) => inflate(rect, -1));
  const right = rightOf(ports.rectOf('control-plane')) + 8;
  const taken: Route[] = [];
  const drawn = trails.map((trail, i): Drawn => {
    const { kind, colour, place } = trail;
    const [id, span] = [`trail:${i}:${trail.hops[0]}:`, spanOf(i, trails.length)];
    const label = trailLabel(i, trail.verb, colour, ports.places.scale);
    const [others, labels] = [
      [...links.map(({ points }) => points), ...taken.map(({ path }) => path)].flatMap(segmentsOf),
      taken.map((one) => inflate(one.label, 4)),
    ];
    const [solid, busy] = [
      [...obstacles, ...labels],
      [...others, ...labels],
    ];
    const route = cheapest(routesOf(ports, trail, label, taken.at(-1)), (one) => {
      const isCramped =
        !leavesRoom(
          apiserver,
          [...taken, one].map(({ hub }) => hub.x),
          titleWidth,
        ) ||
        one.label.x < 0 ||
        rightOf(one.label) > right;
      // The first of two trails keeps to the left, which leaves room for the second.
      const lean = trails[i + 1]?.place === place ? one.label.x / 50 : 0;
      return (
        costOf(one.path, solid, others) + 50_000 * (countHits([one.label], busy) + Number(isCramped)) + lean
      );
    });
    taken.push(route);
    const branches = new Map(
      (place === 'nodes' ? trail.nodes.map((node) => ports.toNode(node)) : [[]]).map((rest) => [
        JSON.stringify(rest),
        rest,
      ]),
    );
    const wires = [...branches.values()].map((rest, n): Wire => {
      const path = simplified([...route.path, ...rest]);
      return {
        ...STYLE,
        id: `${id}${n}`,
        points: kind === 'watch' ? path : path.toReversed(),
        colour,
        isDotted: kind === 'watch',

        junction: route.hub,
        span,
      };
    });
    return { wires, labels: arrange({ ...label, id, cue: span[0] }, route.label) };
  });
  return { wires: drawn.flatMap(({ wires }) => wires), labels: drawn.flatMap(({ labels }) => labels) };
}

/** A request up to the gate that refuses it, and the refusal's way back. */
export function drawPassage(ports: Ports, { gates, request, response, isAllowed }: Passage): Drawn {
  const {
    client,
    busY,
    places: { scale },
  } = ports;
  const apiserver = ports.rectOf('apiserver');
  const failed = gates.find(({ tone }) => tone === 'bad');
  const gate = failed
    ? ports.rectOf(gateId(failed.id))
    : rectAround(point(rightOf(apiserver) - scale.padding / 2 - 2, busY), 0, 12);
  const [x, laneY] = [centreOf(gate).x, centreOf(ports.rectOf('response-lane')).y];
  const home = ports.places.client
    ? [point(client.x + 26, laneY), point(client.x + 26, busY + 24), point(client.x, busY + 24)]
    : [point(0, laneY)];
  const ways = [
    {
      verb: request,
      colour: 'var(--now)',
      y: busY,
      points: [
        client,
        point(gate.x, busY),
        ...(response === '' ? [point(gate.x, bottomOf(ports.rectOf('etcd')))] : []),
      ],
    },
    {
      verb: response,
      colour: isAllowed ? TONES.good : TONES.bad,
      y: laneY,
      points: [point(x, bottomOf(gate)), point(x, laneY), ...home],
    },
  ].filter(({ verb }) => verb !== '');
  return {
    wires: ways.map(({ points, colour }, i) => ({
      ...STYLE,
      id: `passage:${i}`,
      points,
      colour,
      span: spanOf(i, 2),
    })),
    labels: ways.flatMap(({ verb, colour, y }, i) => {
      const label = { ...trailLabel(i, verb, colour, scale), id: `passage:${i}`, cue: spanOf(i, 2)[0] };
      // On a phone, the gates leave no room for the request's label.
      return scale === SMALL && i === 0
        ? []
        : arrange(
            label,
            rectAround(
              point(i === 0 ? (client.x + apiserver.x) / 2 : apiserver.x + 10 + label.width / 2, y),
              label.width,
              label.height,
            ),
          );
    }),
  };
}

/** A sheet travels at the tip of each trail. */
export const sheetsOn = (wires: readonly Wire[]): readonly Item[] =>
  wires.flatMap(({ id, points, span, colour, junction, isDotted = false }) =>
    span && junction
      ? carried(
          row({
            id: `cargo:${id}`,
            width: 20,
            height: 25,
            paint: { ...sheetSurface(colour, 0.3), isDashed: isDotted },
          }),
          { points, span },
        )
      : [],
  );
