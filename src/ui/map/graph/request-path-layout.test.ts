import { expect, test } from 'vitest';
import type { HopEvent } from '../../../protocol/trace.ts';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { routeEdges } from './lanes.ts';
import { layoutGraph } from './layout.ts';
import { buildGraph, type MapForm } from './model.ts';
import { legOf } from './request-path-layout.ts';

const ENTRY = 'kernel/node-1';
const graphOf = (form: MapForm, nodes = 3) =>
  buildGraph({ ...fixtureRoster(3, nodes), form, etcdEndpoints: [], entry: ENTRY });

const hop = (from: string, to: string, wire: 'packet' | 'syscall'): HopEvent => ({
  kind: 'hop',
  id: 2,
  atUs: 0,
  dueAtUs: 1,
  cause: 1,
  background: false,
  from,
  to,
  wire,
  verb: 'GET',
  label: '/',
  role: 'event',
  exchange: 1,
  subject: '',
  sizeInBytes: 0,
});

test('a request goes from the people to the Service, on to its node, and stands there while it is inside', () => {
  const graph = graphOf('road');
  const leg = (from: string, to: string, wire: 'packet' | 'syscall') =>
    legOf(graph, hop(from, to, wire), ENTRY);
  expect(leg('clients', ENTRY, 'packet')).toEqual({
    edge: 'packet:clients~service',
    forward: true,
    isInside: false,
  });
  const toNode2 = 'packet:service~machine/node-2';
  expect(leg(ENTRY, 'kernel/node-2', 'packet')).toEqual({ edge: toNode2, forward: true, isInside: false });
  expect(leg('kernel/node-2', 'process/node-2/a/b/c', 'syscall')).toEqual({
    edge: toNode2,
    forward: true,
    isInside: true,
  });
  expect(leg('kernel/node-2', ENTRY, 'packet')).toEqual({ edge: toNode2, forward: false, isInside: false });
  expect(leg(ENTRY, 'clients', 'packet')).toMatchObject({ edge: 'packet:clients~service', forward: false });
});

test('on the node that it came to, the way to the container is the last piece of the road', () => {
  const leg = legOf(graphOf('road'), hop(ENTRY, 'process/node-1/a/b/c', 'syscall'), ENTRY);
  expect(leg).toEqual({ edge: 'packet:service~machine/node-1', forward: true, isInside: false });
});

test('without requests there are neither clients nor a Service on the map', () => {
  for (const form of ['wide', 'compact', 'story', 'small', 'pair'] as const)
    expect([...layoutGraph(graphOf(form)).cards.keys()].filter((id) => /clients|service/.test(id))).toEqual(
      [],
    );
});

test('of many nodes a road shows three', () => {
  expect(graphOf('road', 50).nodes.filter(({ kind }) => kind === 'machine')).toHaveLength(3);
});

test.each(['road', 'story-road', 'small-road'] as const)(
  'in the form %s all ports are on the cards',
  (form) => {
    const graph = graphOf(form);
    const layout = layoutGraph(graph);
    const routes = routeEdges(graph, layout);
    const service = layout.cards.get('service');
    if (service === undefined) throw new Error('a road has a Service');
    for (const machine of ['node-1', 'node-2', 'node-3']) {
      const [port] = routes.get(`packet:service~machine/${machine}`)?.points ?? [];
      expect(port?.y).toBeGreaterThan(service.y + 8);
      expect(port?.y).toBeLessThan(service.y + service.height - 8);
    }
  },
);
