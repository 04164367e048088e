import { expect, it } from 'vitest';
import type { Node } from '../../../../kube/types/node.ts';
import { aNode } from '../testing/service-objects.ts';
import { SmallCluster } from '../testing/small-cluster.ts';
import { routeController } from './route.ts';

it('tells a node with a range that there is a route to it, where there is a cloud', () => {
  const ranged = { ...aNode('a'), spec: { podCIDR: '10.244.1.0/24', podCIDRs: ['10.244.1.0/24'] } };
  const without = new SmallCluster(routeController);
  without.put('nodes', ranged);
  expect(without.settle()).toEqual([]);
  const cluster = new SmallCluster({ ...routeController, initial: { hasCloud: true } });
  cluster.put('nodes', ranged);
  cluster.put('nodes', aNode('b'));
  expect(cluster.settle()).toEqual(['PATCH nodes/a']);
  expect(cluster.get<Node>('nodes', 'a')?.status?.conditions).toMatchObject([
    { type: 'NetworkUnavailable', status: 'False', reason: 'RouteCreated' },
    { type: 'Ready', status: 'True' },
  ]);
});
