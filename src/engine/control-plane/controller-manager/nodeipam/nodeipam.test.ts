import { describe, expect, it } from 'vitest';
import type { Node } from '../../../../kube/types/node.ts';
import { aNode } from '../testing/service-objects.ts';
import { SmallCluster } from '../testing/small-cluster.ts';
import { nodeIpamController, nodeIpamMemory } from './nodeipam.ts';

function clusterWith(clusterCidr: string | undefined) {
  return new SmallCluster({ ...nodeIpamController, initial: nodeIpamMemory(clusterCidr) });
}

function rangesIn(cluster: SmallCluster<unknown>): readonly unknown[] {
  return cluster.all<Node>('nodes').map(({ metadata, spec }) => [metadata.name, spec.podCIDR]);
}

describe('the node IPAM controller', () => {
  it('leaves nodes alone where the cluster has no range', () => {
    const cluster = clusterWith(undefined);
    cluster.put('nodes', aNode('a'));
    expect(cluster.settle()).toEqual([]);
  });

  it('gives out ranges that nobody has, and takes those of deleted nodes last', () => {
    const cluster = clusterWith('10.244.0.0/22');
    cluster.put('nodes', {
      ...aNode('own'),
      spec: { podCIDR: '10.244.1.0/24', podCIDRs: ['10.244.1.0/24'] },
    });
    cluster.put('nodes', {
      ...aNode('strange'),
      spec: { podCIDR: '10.1.0.0/24', podCIDRs: ['10.1.0.0/24'] },
    });
    cluster.put('nodes', aNode('a'));
    cluster.settle();
    cluster.remove('nodes', 'a');
    cluster.put('nodes', aNode('b'));
    cluster.put('nodes', aNode('c'));
    cluster.put('nodes', aNode('d'));
    cluster.settle();
    expect(rangesIn(cluster)).toEqual([
      ['b', '10.244.2.0/24'],
      ['c', '10.244.3.0/24'],
      ['d', '10.244.0.0/24'],
      ['own', '10.244.1.0/24'],
      ['strange', '10.1.0.0/24'],
    ]);
  });

  it('says so when there is none left', () => {
    const cluster = clusterWith('10.244.0.0/24');
    cluster.put('nodes', aNode('a'));
    cluster.put('nodes', aNode('b'));
    cluster.settle();
    expect(cluster.events).toEqual(['Normal CIDRNotAvailable Node b status is now: CIDRNotAvailable']);
  });

  it('refuses a range that is none', () => {
    expect(() => clusterWith('10.244.0.0')).toThrow('clusterCidr is "10.244.0.0"');
  });
});
