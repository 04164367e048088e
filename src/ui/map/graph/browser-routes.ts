/** Routes on the map for the dashboard's requests: from the browser to a node, and between nodes. */
import type { GraphEdge } from './graph-edge.ts';
import type { Route } from './lanes.ts';
import { type Layout, passageY } from './layout.ts';
import type { Graph } from './model.ts';
import type { Point } from './path.ts';
import { routeThrough } from './pod-routes.ts';
import type { Rect } from './rect.ts';

/** So far before the nodes the way turns up or down to one of them. */
const TURN = 14;
/** Below the port of the kubelet's wire. */
const PORT_AT = 0.68;

export const browserRouteId = (browser: string, machine: string): string => `browser:${browser}~${machine}`;
const nodeToNodeRouteId = (from: string, to: string): string => `browser-hop:${from}~${to}`;

/** The way between two nodes' cards, and whether it runs from the first to the second. */
export const routeBetweenNodes = (
  graph: Graph,
  from: string,
  to: string,
): { readonly edge: string; readonly forward: boolean } => {
  const order = (id: string): number => graph.nodes.findIndex((node) => node.id === id);
  const forward = order(from) <= order(to);
  return { edge: forward ? nodeToNodeRouteId(from, to) : nodeToNodeRouteId(to, from), forward };
};

/**
 * What the page in the browser asks runs past kube-apiserver to a node, and on to the node of the dashboard's Pod. These ways take no room and are only drawn while something is on them.
 */
export function browserRoutes(graph: Graph, layout: Layout): ReadonlyMap<string, Route> {
  const routes = new Map<string, Route>();
  const browser = graph.nodes.find(({ kind }) => kind === 'browser');
  const from = layout.cards.get(browser?.id ?? '');
  if (browser === undefined || from === undefined) return routes;
  const machines = graph.nodes.flatMap(({ id, kind, parts }) => {
    const card = layout.cards.get(id);
    const kernel = parts.find((part) => part.startsWith('kernel/')) ?? '';
    return kind === 'machine' && card !== undefined ? [{ id, card, kernel }] : [];
  });
  const add = (
    id: string,
    a: string,
    b: string,
    pair: GraphEdge['pairs'][number],
    points: readonly Point[],
  ) => {
    const edge: GraphEdge = { id, a, b, wire: 'packet', pattern: 'packet', pairs: [pair], isQuiet: true };
    routes.set(id, routeThrough(edge, points));
  };
  const y = Math.round(from.y + from.height / 2);
  const passage = passageY(layout.cards);
  const right = from.x + from.width;
  const leave =
    passage === y
      ? []
      : [
          { x: right + TURN, y },
          { x: right + TURN, y: passage },
        ];
  const turn = Math.min(...machines.map(({ card }) => card.x)) - TURN;
  for (const { id, card, kernel } of machines) {
    const door = portOf(card);
    add(
      browserRouteId(browser.id, id),
      browser.id,
      id,
      [browser.id, kernel],
      [{ x: right, y }, ...leave, { x: turn, y: passage }, { x: turn, y: door.y }, door],
    );
  }
  // In a grid the nodes' kernels have no line beside them.
  if (layout.nodesFrame !== null) return routes;
  machines.forEach((a, at) => {
    for (const b of machines.slice(at + 1))
      add(nodeToNodeRouteId(a.id, b.id), a.id, b.id, [a.kernel, b.kernel], [portOf(a.card), portOf(b.card)]);
  });
  return routes;
}

const portOf = ({ x, y, height }: Rect): Point => ({ x, y: Math.round(y + height * PORT_AT) });
