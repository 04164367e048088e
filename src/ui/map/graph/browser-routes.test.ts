import { expect, test } from 'vitest';
import type { RosterEntry } from '../../../protocol/update.ts';
import { browserRoutes, browserRouteId, routeBetweenNodes } from './browser-routes.ts';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { layoutGraph } from './layout.ts';
import { buildGraph, type MapForm } from './model.ts';
import type { Rect } from './rect.ts';

const BROWSER: RosterEntry = { id: 'browser', kind: 'browser', title: 'Browser', machine: '' };

function drawn(form: MapForm, nodes: number) {
  const { roster, links } = fixtureRoster(3, nodes);
  const graph = buildGraph({ roster: [...roster, BROWSER], links, form, etcdEndpoints: ['etcd-1'] });
  return { graph, layout: layoutGraph(graph) };
}

const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

test.each(['wide', 'compact', 'small', 'story'] as const)(
  'in the form %s the browser covers nothing',
  (form) => {
    const { layout } = drawn(form, 3);
    const browser = layout.cards.get('browser') as Rect;
    const others = [...layout.cards].filter(([id]) => id !== 'browser').map(([, rect]) => rect);
    for (const rect of [...others, ...(layout.waiting ? [layout.waiting] : [])])
      expect(overlap(browser, rect)).toBe(false);
  },
);

test.each([1, 3, 6, 12])('it has a way to each of %d nodes, which meets no card before', (nodes) => {
  const { graph, layout } = drawn('wide', nodes);
  const routes = browserRoutes(graph, layout);
  const machines = graph.nodes.filter(({ kind }) => kind === 'machine');
  for (const { id } of machines) {
    const points = routes.get(browserRouteId('browser', id))?.points ?? [];
    expect(points.at(-1)?.x).toBe(layout.cards.get(id)?.x);
    points.slice(1, -1).forEach((to, i) => {
      const from = points[i] as typeof to;
      const [x, y] = [Math.min(from.x, to.x), Math.min(from.y, to.y)];
      const piece = { x, y, width: Math.abs(to.x - from.x) || 1, height: Math.abs(to.y - from.y) || 1 };
      for (const [card, rect] of layout.cards)
        if (card !== 'browser') expect(overlap(piece, rect)).toBe(false);
    });
  }
});

test('the way between two nodes is one, in both directions', () => {
  const { graph, layout } = drawn('story', 3);
  const [a, b] = graph.nodes.filter(({ kind }) => kind === 'machine').map(({ id }) => id) as [string, string];
  const there = routeBetweenNodes(graph, a, b);
  expect(routeBetweenNodes(graph, b, a)).toEqual({ edge: there.edge, forward: false });
  expect(browserRoutes(graph, layout).has(there.edge)).toBe(true);
});

test('a world without a browser has no such ways, and neither has a comparison', () => {
  const { roster, links } = fixtureRoster(3, 3);
  const graph = buildGraph({ roster, links, form: 'wide', etcdEndpoints: [] });
  expect(browserRoutes(graph, layoutGraph(graph)).size).toBe(0);
  expect(drawn('pair', 3).graph.nodes.some(({ kind }) => kind === 'browser')).toBe(false);
});
