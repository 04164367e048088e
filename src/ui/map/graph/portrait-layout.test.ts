import { describe, expect, test } from 'vitest';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { layoutGraph } from './layout.ts';
import { buildGraph } from './model.ts';
import { crossesCard } from './orthogonal-route.ts';
import { PORTRAIT_MARGIN } from './portrait-layout.ts';
import { portraitRoutes } from './portrait-routes.ts';
import { inflateRect, overlap } from './rect.ts';

const CANVASES = [
  { width: 390, height: 480 },
  { width: 390, height: 340 },
  { width: 360, height: 330 },
];

const CASES = (['story', 'story-road'] as const).flatMap((form) =>
  CANVASES.flatMap((portrait) => [1, 2, 3, 4, 5, 6, 50].map((nodes) => ({ form, portrait, nodes }))),
);

describe.each(CASES)('$form with $nodes nodes on $portrait', ({ form, portrait, nodes }) => {
  const graph = buildGraph({ ...fixtureRoster(3, nodes), form, portrait, etcdEndpoints: [] });
  const layout = layoutGraph(graph);
  const cards = [...layout.cards.values()];

  test('the cards fill the canvas and do not overlap', () => {
    expect(layout.cards.size).toBe(graph.nodes.length);
    for (const side of ['width', 'height'] as const) {
      const unused = portrait[side] - 2 * PORTRAIT_MARGIN - layout[side];
      expect(unused).toBeGreaterThanOrEqual(0);
      expect(unused).toBeLessThan(8);
    }
    for (const card of cards) expect(cards.filter((other) => overlap(card, other))).toEqual([card]);
  });

  test('each wire runs from its first card to its second, and crosses none', () => {
    const routes = [...portraitRoutes(graph, layout).values()];
    expect(routes).toHaveLength(graph.edges.length);
    for (const { edge, points } of routes) {
      for (const [id, port] of [
        [edge.a, points[0]!],
        [edge.b, points.at(-1)!],
      ] as const)
        expect(overlap(inflateRect(layout.cards.get(id)!, 1), { ...port, width: 0, height: 0 })).toBe(true);
      expect(cards.filter((card) => crossesCard(points, card))).toEqual([]);
    }
  });
});
