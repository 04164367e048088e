import { describe, expect, it } from 'vitest';
import type { Service } from '../../../../kube/types/service.ts';
import { aNode, aService } from '../testing/service-objects.ts';
import { SmallCluster } from '../testing/small-cluster.ts';
import { serviceLbController, serviceLbMemory } from './service-lb.ts';

const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';

function withCloud(loadBalancerCidr = '203.0.113.0/29') {
  return new SmallCluster({ ...serviceLbController, initial: serviceLbMemory({ loadBalancerCidr }) });
}

function addressOf(cluster: SmallCluster<unknown>, name: string): string | undefined {
  return cluster.get<Service>('services', `default/${name}`)?.status?.loadBalancer?.ingress?.[0]?.ip;
}

describe('the Service controller', () => {
  it('does nothing without a cloud', () => {
    const cluster = new SmallCluster(serviceLbController);
    cluster.put('nodes', aNode('n1'));
    cluster.put('services', aService('web', { type: 'LoadBalancer' }));
    expect(cluster.settle()).toEqual([]);
  });

  it('gets an address for a Service, and holds on to it by a finalizer', () => {
    const cluster = withCloud();
    cluster.put('nodes', aNode('n1'));
    cluster.put('services', aService('plain'));
    cluster.put('services', aService('web', { type: 'LoadBalancer' }));
    cluster.settle();
    expect(addressOf(cluster, 'web')).toBe('203.0.113.1');
    expect(cluster.get('services', 'default/web')?.metadata.finalizers).toEqual([FINALIZER]);
    expect(cluster.events).toEqual([
      'Normal EnsuringLoadBalancer Ensuring load balancer',
      'Normal EnsuredLoadBalancer Ensured load balancer',
    ]);
    expect(cluster.get('services', 'default/plain')?.metadata.finalizers).toBeUndefined();
  });

  it('gives the address back when the Service wants none any more', () => {
    const cluster = withCloud();
    cluster.put('nodes', aNode('n1'));
    cluster.put('services', aService('web', { type: 'LoadBalancer' }));
    cluster.settle();
    const service = cluster.get<Service>('services', 'default/web') as Service;
    cluster.put('services', { ...service, spec: { ...service.spec, type: 'ClusterIP' } });
    cluster.settle();
    expect(addressOf(cluster, 'web')).toBeUndefined();
    expect(cluster.get('services', 'default/web')?.metadata.finalizers ?? []).toEqual([]);
    expect(cluster.events.slice(2)).toEqual([
      'Normal DeletingLoadBalancer Deleting load balancer',
      'Normal DeletedLoadBalancer Deleted load balancer',
    ]);
  });

  it('gives each Service an address of its own until there is none left, and says so', () => {
    const cluster = withCloud();
    cluster.put('nodes', aNode('n1'));
    for (let i = 0; i < 6; i += 1) cluster.put('services', aService(`s${i}`, { type: 'LoadBalancer' }));
    cluster.settle();
    const addresses = cluster.all('services').map(({ metadata }) => addressOf(cluster, metadata.name ?? ''));
    expect(new Set(addresses).size).toBe(6);
    cluster.put('services', aService('late', { type: 'LoadBalancer' }));
    cluster.settle();
    expect(cluster.events.at(-1)).toBe(
      'Warning SyncLoadBalancerFailed Error syncing load balancer: failed to ensure load balancer: every address of 203.0.113.0/29 is taken',
    );
  });

  it('names the range that it was given when that is none', () => {
    const cluster = withCloud('anything');
    cluster.put('services', aService('web', { type: 'LoadBalancer' }));
    cluster.settle();
    expect(cluster.events.at(-1)).toContain('loadBalancerCidr is "anything"');
  });

  it('tells load balancers of new nodes, once', () => {
    const cluster = withCloud();
    cluster.put('nodes', aNode('n1'));
    cluster.put('services', aService('web', { type: 'LoadBalancer' }));
    cluster.settle();
    const before = cluster.events.length;
    cluster.put('nodes', aNode('n2'));
    cluster.put('nodes', aNode('n3'));
    cluster.settle();
    cluster.put('nodes', aNode('n3'));
    cluster.settle();
    expect(cluster.events.slice(before)).toEqual([
      'Normal UpdatedLoadBalancer Updated load balancer with new hosts',
    ]);
  });
});
