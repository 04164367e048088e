/** The wires of the portrait map. */
import type { GraphEdge } from './graph-edge.ts';
import { longestRun, type Route } from './lanes.ts';
import type { Layout } from './layout.ts';
import type { Graph } from './model.ts';
import type { Point } from './path.ts';
import { routeThrough } from './pod-routes.ts';
import { NODE_ROW_GAP, PORTRAIT_GAP, PORTRAIT_MARGIN } from './portrait-layout.ts';
import type { Rect } from './rect.ts';

/** The widest message that stays on the screen, and clear of the next wire. */
const PILL_ROOM = 120;
const PORT_INSET = 24;
const CORNER = 12;

const centreX = ({ x, width }: Rect): number => Math.round(x + width / 2);
const bottomOf = ({ y, height }: Rect): number => y + height;
const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

function sideways(left: Rect, right: Rect): readonly Point[] {
  const y = Math.round(left.y + left.height / 2);
  return [
    { x: left.x + left.width, y },
    { x: right.x, y },
  ];
}

/** From the middle of the narrower card; near the canvas's border, as far inside as that card allows. */
function downwards(upper: Rect, lower: Rect, widthInAll: number): readonly Point[] {
  const card = upper.width < lower.width ? upper : lower;
  const inset = PILL_ROOM / 2 - PORTRAIT_MARGIN;
  const inside = clamp(centreX(card), inset, widthInAll - inset);
  const x = clamp(inside, card.x + CORNER, card.x + card.width - CORNER);
  return [
    { x, y: bottomOf(upper) },
    { x, y: lower.y },
  ];
}

/** The Service is narrower than the row of nodes, so its ports are spread over its lower border. */
function fromService(service: Rect, node: Rect, index: number, count: number): readonly Point[] {
  const step = (service.width - PORT_INSET - PILL_ROOM / 2) / Math.max(1, count - 1);
  const port = Math.round(service.x + PORT_INSET + index * step);
  const isFacing = port >= node.x + CORNER && port <= node.x + node.width - CORNER;
  const from = { x: port, y: bottomOf(service) };
  if (isFacing) return [from, { x: port, y: node.y }];
  const x = clamp(port, node.x + node.width / 2, node.x + node.width - PORT_INSET);
  const y = Math.round((from.y + node.y) / 2);
  return [from, { x: port, y }, { x: Math.round(x), y }, { x: Math.round(x), y: node.y }];
}

/** To a node in the second row, through the gap on its left; the first column has the margin there. */
function throughGap(upper: Rect, node: Rect): readonly Point[] {
  const x = node.x - PORTRAIT_GAP / 2;
  const y = node.y - NODE_ROW_GAP / 2;
  const end = [
    { x, y },
    { x: centreX(node), y },
    { x: centreX(node), y: node.y },
  ];
  if (x > upper.x) return [{ x, y: bottomOf(upper) }, ...end];
  const start = { x: upper.x + PORT_INSET, y: bottomOf(upper) };
  const turn = start.y + NODE_ROW_GAP;
  return [start, { x: start.x, y: turn }, { x, y: turn }, ...end];
}

export function portraitRoutes(graph: Graph, layout: Layout): ReadonlyMap<string, Route> {
  const nodes = graph.nodes.flatMap(({ id, kind }) =>
    kind === 'machine' ? (layout.cards.get(id) ?? []) : [],
  );
  const pointsBetween = (first: Rect, second: Rect, { wire }: GraphEdge): readonly Point[] => {
    if (first.y === second.y) return sideways(first, second);
    if (wire === 'packet') return fromService(first, second, nodes.indexOf(second), nodes.length);
    const isInSecondRow = nodes.includes(second) && second.y !== nodes[0]?.y;
    return isInSecondRow ? throughGap(first, second) : downwards(first, second, layout.width);
  };
  const routes = new Map<string, Route>();
  for (const edge of graph.edges) {
    const [a, b] = [layout.cards.get(edge.a), layout.cards.get(edge.b)];
    if (a === undefined || b === undefined) continue;
    const isForward = a.y === b.y ? a.x < b.x : a.y < b.y;
    const points = isForward ? pointsBetween(a, b, edge) : pointsBetween(b, a, edge).toReversed();
    const run = longestRun(points);
    // In a gap between cards there is room only for a dot.
    const isInGap = edge.wire !== 'packet' && points.length > 2;
    const pillRoomInPx = a.y === b.y ? run.runInPx : isInGap ? 0 : PILL_ROOM;
    routes.set(edge.id, { ...routeThrough(edge, points), ...run, pillRoomInPx });
  }
  return routes;
}
