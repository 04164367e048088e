import { describe, expect, test } from 'vitest';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { crossesCard } from './orthogonal-route.ts';
import { routeEdges } from './lanes.ts';
import { layoutGraph } from './layout.ts';
import { buildGraph, type MapForm } from './model.ts';
import { cardOfAnchor, movableCards, movedLayout, cardOffsetsOf, withCardOffset } from './moved-cards.ts';
import { nearestFreeOffset, nudgedOffset } from '../../diagram/card-offsets.ts';
import { movedRoutes } from './moved-routes.ts';
import type { Point } from './path.ts';
import { podRoutes } from './pod-routes.ts';
import { inflateRect, overlap } from './rect.ts';

function sceneOf(form: MapForm, nodes: number) {
  const graph = buildGraph({ ...fixtureRoster(3, nodes), form, etcdEndpoints: ['etcd-1'] });
  const given = layoutGraph(graph);
  return { graph, given, routes: new Map([...routeEdges(graph, given), ...podRoutes(graph, given)]) };
}

const DRAGS: readonly Point[] = [
  { x: -420, y: 180 },
  { x: 330, y: -240 },
];

describe.each([
  ['story', 3],
  ['wide', 3],
  ['small', 3],
  ['road', 3],
  ['wide', 20],
] as const)('%s with %i nodes', (form, nodes) => {
  const { graph, given, routes } = sceneOf(form, nodes);

  test('wherever a card is dropped, it lies on no other, and every wire runs level and upright from card to card over none', () => {
    const wrong: string[] = [];
    for (const id of movableCards(graph, given))
      for (const drag of DRAGS) {
        const shifts = new Map([[id, nearestFreeOffset(given, new Map(), id, drag)]]);
        const layout = movedLayout(given, shifts);
        const cards = [...layout.cards.values()];
        const say = (what: string) => wrong.push(`${id} by ${drag.x} ${drag.y}: ${what}`);
        if (cards.some((one) => cards.some((two) => one !== two && overlap(one, two)))) say('on a card');
        for (const { edge, points } of movedRoutes(routes, given, layout, shifts).values()) {
          const [a, b] = [edge.a, edge.b].map(
            (end) => layout.cards.get(cardOfAnchor(given, end)) ?? layout.nodesFrame,
          );
          const isAt = (card: typeof a, point?: Point) =>
            card && point && overlap(inflateRect(card, 1), { ...point, width: 0, height: 0 });
          if (!isAt(a, points[0]) || !isAt(b, points.at(-1))) say(`${edge.id} is loose`);
          if (points.slice(1).some(({ x, y }, at) => x !== points[at]?.x && y !== points[at]?.y))
            say(`${edge.id} slants`);
          if (a !== b && !edge.isQuiet && cards.some((card) => crossesCard(points, card)))
            say(`${edge.id} is over a card`);
        }
      }
    expect(wrong).toEqual([]);
  });
});

test('a wire that a move does not concern keeps its lane, and tokens travel on the way that is drawn', () => {
  const { given, routes } = sceneOf('story', 3);
  const shifts = new Map([['kubectl', { x: 0, y: -120 }]]);
  const moved = movedRoutes(routes, given, movedLayout(given, shifts), shifts);
  const changed = [...moved].filter(([id, route]) => route !== routes.get(id));
  expect(changed.map(([, { edge }]) => [edge.a, edge.b].sort())).toEqual([['kube-apiserver', 'kubectl']]);
  for (const [id, route] of changed) expect(route.lut).not.toEqual(routes.get(id)?.lut);
});

test('a key moves a card over what is in its way, and back to where nothing is kept of it', () => {
  const { graph, given } = sceneOf('story', 3);
  const down = nudgedOffset(given, new Map(), 'machine/node-1', { x: 0, y: 1 });
  expect(down.y).toBeGreaterThan(given.cards.get('machine/node-3')?.y ?? Number.NaN);
  const moves = withCardOffset({}, 'story', 'machine/node-1', down);
  const back = nudgedOffset(given, cardOffsetsOf(graph, given, moves), 'machine/node-1', { x: 0, y: -1 });
  expect(withCardOffset(moves, 'story', 'machine/node-1', back)).toEqual({});
});

test('a move holds for its depth, on a screen of any size', () => {
  const moves = withCardOffset({}, 'wide', 'kubectl', { x: 0, y: -100 });
  const shiftIn = (form: MapForm) => {
    const { graph, given } = sceneOf(form, 3);
    return cardOffsetsOf(graph, given, moves).get('kubectl')?.y;
  };
  expect((['wide', 'compact', 'story', 'pair'] as const).map(shiftIn)).toEqual([
    -100,
    -72,
    undefined,
    undefined,
  ]);
});

test.each([
  [6, 6],
  [7, 0],
])('of %i nodes %i can be moved: those in a grid keep their order', (nodes, movable) => {
  const { graph, given } = sceneOf('wide', nodes);
  expect(movableCards(graph, given).filter((id) => id.startsWith('machine/'))).toHaveLength(movable);
});
