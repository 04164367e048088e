/** Routes on the Story map for requests between Pods. */
import type { GraphEdge } from './graph-edge.ts';
import type { Route } from './lanes.ts';
import type { Layout } from './layout.ts';
import { lutOfSegments } from './lut.ts';
import type { Graph } from './model.ts';
import { type Point, roundedPath, svgPath } from './path.ts';
import type { Rect } from './rect.ts';

/** What requests between Pods run on in a Story: from node to node along their left borders, and on one node beside its name. */
export interface PodRoute {
  readonly edge: string;
  /** From the edge's `a` to its `b`. */
  readonly forward: boolean;
}

/** Where a machine's Pods are, as a share of its height. */
const PODS_AT = 0.68;
/** Behind a node's name. */
const NAME_WIDTH = 0.46;
const NAME_MIDDLE = 30;
const RIGHT_PAD = 12;
const RAIL_RISE = 18;

/** The rail from one machine's card to another's, or to itself. */
export function podRouteBetween(graph: Graph, from: string, to: string): PodRoute {
  const order = (id: string): number => graph.nodes.findIndex((node) => node.id === id);
  const forward = order(from) <= order(to);
  return { edge: forward ? railId(from, to) : railId(to, from), forward };
}

const railId = (a: string, b: string): string => `rail:${a}~${b}`;

/** Rails take no room and are only drawn while a request is on them. */
export function podRoutes(graph: Graph, layout: Layout): ReadonlyMap<string, Route> {
  const routes = new Map<string, Route>();
  const isPortrait = layout.machineForm === 'portrait';
  if (layout.machineForm !== 'story' && !isPortrait) return routes;
  const machines = graph.nodes.flatMap(({ id, kind, parts }) => {
    const card = layout.cards.get(id);
    const kernel = parts.find((part) => part.startsWith('kernel/')) ?? '';
    return kind === 'machine' && card !== undefined ? [{ id, card, kernel }] : [];
  });
  machines.forEach((a, at) => {
    for (const b of machines.slice(at)) {
      const edge: GraphEdge = {
        id: railId(a.id, b.id),
        a: a.id,
        b: b.id,
        wire: 'packet',
        pattern: 'packet',
        pairs: [[a.kernel, b.kernel]],
        isQuiet: true,
      };
      const beside = a === b ? besideName(a.card) : alongBorders(a.card, b.card);
      routes.set(edge.id, routeThrough(edge, isPortrait ? aboveCards(a.card, b.card) : beside));
    }
  });
  return routes;
}

const portOf = ({ x, y, height }: Rect): Point => ({ x, y: Math.round(y + height * PODS_AT) });
const alongBorders = (a: Rect, b: Rect): readonly Point[] => [portOf(a), portOf(b)];

/** On the portrait map the nodes are side by side, and the rail runs above them. */
function aboveCards(a: Rect, b: Rect): readonly Point[] {
  const from = { x: Math.round(a.x + a.width * (a === b ? 0.15 : 0.75)), y: a.y };
  const to = { x: Math.round(b.x + b.width * (a === b ? 0.85 : 0.25)), y: b.y };
  const y = Math.min(a.y, b.y) - RAIL_RISE;
  return [from, { x: from.x, y }, { x: to.x, y }, to];
}

function besideName({ x, y, width, height }: Rect): readonly Point[] {
  const middle = y + Math.min(NAME_MIDDLE, Math.round(height / 2));
  return [
    { x: Math.round(x + width * NAME_WIDTH), y: middle },
    { x: x + width - RIGHT_PAD, y: middle },
  ];
}

/** A way of its own through these points. */
export function routeThrough(edge: GraphEdge, points: readonly Point[]): Route {
  const segments = roundedPath(points);
  const [from = { x: 0, y: 0 }, to = from] = points;
  return {
    edge,
    points,
    d: svgPath(segments),
    lut: lutOfSegments(segments),
    label: { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 },
    runInPx: Math.abs(to.x - from.x) + Math.abs(to.y - from.y),
    pillRoomInPx: Number.POSITIVE_INFINITY,
    trunkInPx: 0,
  };
}
