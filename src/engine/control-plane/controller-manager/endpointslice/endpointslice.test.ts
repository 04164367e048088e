import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import { keyOf } from '../../../../kube/json/value.ts';
import { aNode, aPod, aService } from '../testing/service-objects.ts';
import { SmallCluster } from '../testing/small-cluster.ts';
import { endpointSliceController, endpointSliceControllerWith } from './endpointslice.ts';

function addressesOf(slices: readonly EndpointSlice[]): readonly string[] {
  return slices.flatMap(({ endpoints }) => (endpoints ?? []).flatMap(({ addresses }) => addresses)).sort();
}

/** The slices of a Service have all its Pods once, in few enough slices, with the hints that it asks for. */
function expectRight(
  cluster: SmallCluster<unknown>,
  { metadata, spec }: Service,
  max: number,
  where: string,
): void {
  const slices = cluster
    .all<EndpointSlice>('endpointslices')
    .filter(({ metadata: { labels } }) => labels?.['kubernetes.io/service-name'] === metadata.name);
  const pods = cluster
    .all<Pod>('pods')
    .filter(({ metadata: { labels } }) =>
      Object.entries(spec.selector ?? {}).every(([key, value]) => labels?.[key] === value),
    );
  expect(addressesOf(slices), where).toEqual(pods.map(({ status }) => String(status?.podIP)).sort());
  expect(slices.length, where).toBeGreaterThan(0);
  for (const { endpoints } of slices) {
    expect(endpoints?.length ?? 0, where).toBeLessThanOrEqual(max);
    for (const { conditions, hints, zone } of endpoints ?? []) {
      const isHinted = conditions?.ready === true && spec['trafficDistribution'] !== undefined;
      expect(hints, where).toEqual(isHinted ? { forZones: [{ name: zone }] } : undefined);
    }
  }
}

describe('the EndpointSlice controller', () => {
  it('writes the ports of CoreDNS in upstream’s order', () => {
    const cluster = new SmallCluster(endpointSliceController);
    cluster.put('nodes', aNode('n1'));
    cluster.put('pods', aPod('a'));
    const ports = [
      { name: 'metrics', port: 9153, targetPort: 9153, protocol: 'TCP' },
      { name: 'dns-tcp', port: 53, targetPort: 53, protocol: 'TCP' },
      { name: 'dns', port: 53, targetPort: 53, protocol: 'UDP' },
    ];
    cluster.put('services', aService('kube-dns', { ports }));
    cluster.settle();
    const [slice] = cluster.all<EndpointSlice>('endpointslices');
    expect(slice?.ports?.map(({ name }) => name)).toEqual(['dns', 'dns-tcp', 'metrics']);
  });

  it('says since when an endpoint was to be changed, and only then', () => {
    const cluster = new SmallCluster(endpointSliceController);
    cluster.put('nodes', aNode('n1'));
    cluster.put('services', aService('web'));
    cluster.settle();
    const annotations = () => cluster.all('endpointslices')[0]?.metadata.annotations;
    expect(annotations()).toEqual({
      'endpoints.kubernetes.io/last-change-trigger-time': '2026-05-01T10:00:00Z',
    });
    cluster.put('pods', aPod('a'));
    cluster.settle();
    expect(annotations()).toEqual({
      'endpoints.kubernetes.io/last-change-trigger-time': '2026-05-01T11:00:00Z',
    });
    cluster.put('services', {
      ...aService('web'),
      metadata: { ...aService('web').metadata, labels: { x: 'y' } },
    });
    cluster.settle();
    expect(annotations()).toBeUndefined();
  });

  it('makes a deleted slice anew, and leaves those of others alone', () => {
    const cluster = new SmallCluster(endpointSliceController);
    cluster.put('nodes', aNode('n1'));
    cluster.put('pods', aPod('a'));
    cluster.put('services', aService('web'));
    const foreign = {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name: 'own', namespace: 'default', labels: { 'kubernetes.io/service-name': 'web' } },
      addressType: 'IPv4',
      endpoints: [{ addresses: ['192.0.2.1'] }],
    };
    cluster.put('endpointslices', foreign);
    cluster.settle();
    const made = cluster.all('endpointslices').find(({ metadata }) => metadata.name !== 'own');
    cluster.remove('endpointslices', `default/${made?.metadata.name}`);
    expect(cluster.settle()).toEqual(['POST endpointslices.discovery.k8s.io/default']);
    expect(cluster.all('endpointslices')).toHaveLength(2);
  });

  it('waits for a cache that is behind its own writes', () => {
    const cluster = new SmallCluster(endpointSliceController);
    cluster.put('nodes', aNode('n1'));
    cluster.put('services', aService('web'));
    cluster.settle();
    const [slice] = cluster.all<EndpointSlice>('endpointslices');
    const late = cluster.without('endpointslices', `default/${slice?.metadata.name}`);
    expect(late.look('default/web')).toEqual({
      error: 'EndpointSlice informer cache is out of date',
      writes: [],
    });
  });

  it('spreads endpoints over zones as their CPU is, and says when it cannot', () => {
    const cluster = new SmallCluster(endpointSliceController);
    for (const [node, zone] of [
      ['n1', 'a'],
      ['n2', 'a'],
      ['n3', 'b'],
      ['n4', 'b'],
    ] as const)
      cluster.put('nodes', aNode(node, zone));
    const service = aService('web');
    const annotations = { 'service.kubernetes.io/topology-mode': 'Auto' };
    for (let i = 0; i < 4; i += 1) cluster.put('pods', aPod(`p${i}`, { ip: `10.0.0.${i}` }));
    cluster.put('services', { ...service, metadata: { ...service.metadata, annotations } });
    cluster.settle();
    const zones = () =>
      cluster
        .all<EndpointSlice>('endpointslices')
        .flatMap(({ endpoints }) => (endpoints ?? []).map(({ hints }) => hints?.forZones?.[0]?.name));
    expect(new Set(zones())).toEqual(new Set(['a', 'b']));
    expect(zones().filter((zone) => zone === 'a')).toHaveLength(2);
    cluster.remove('nodes', 'n3');
    cluster.remove('nodes', 'n4');
    cluster.settle();
    expect(zones()).toEqual([undefined, undefined, undefined, undefined]);
    expect(cluster.events).toEqual([
      'Normal TopologyAwareHintsEnabled Topology Aware Hints has been enabled, addressType: IPv4',
      'Warning TopologyAwareHintsDisabled Insufficient Node information: allocatable CPU or zone not specified on one or more nodes, addressType: IPv4',
    ]);
  });

  it('has each endpoint once, in as few slices as will do, whatever happens', () => {
    for (let seed = 1; seed <= 40; seed += 1) {
      const random = new WordStream(Int32Array.from(streamSeed(seed, 'endpoints')), 0);
      const draw = (count: number) => Math.floor(random.next() * count);
      const max = 2 + draw(4);
      const cluster = new SmallCluster(endpointSliceControllerWith(max));
      for (let node = 0; node < 3; node += 1) cluster.put('nodes', aNode(`n${node}`, `z${node}`));
      for (let step = 0; step < 60; step += 1) {
        const n = draw(12);
        const service = `s${draw(3)}`;
        const action = draw(10);
        if (action < 6)
          cluster.put(
            'pods',
            aPod(`p${n}`, {
              ip: `10.0.0.${n}`,
              labels: { app: draw(2) === 0 ? 'web' : 'db', tier: String(draw(2)) },
              ready: draw(2) === 0,
              port: n % 2 === 0 ? 8080 : 9090,
              node: `n${n % 3}`,
            }),
          );
        else if (action < 8) cluster.remove('pods', `default/p${n}`);
        else if (action < 9)
          cluster.put(
            'services',
            aService(service, {
              selector: draw(2) === 0 ? { app: 'web' } : { app: 'db', tier: '1' },
              trafficDistribution: draw(2) === 0 ? 'PreferSameZone' : undefined,
            }),
          );
        else cluster.remove('endpointslices', `default/${cluster.all('endpointslices')[0]?.metadata.name}`);
        if (draw(3) === 0) cluster.settle();
      }
      cluster.settle();
      for (const service of cluster.all<Service>('services')) {
        expectRight(cluster, service, max, `seed ${seed}, Service ${service.metadata.name}`);
        expect(cluster.look(keyOf(service)).writes).toEqual([]);
      }
    }
  });
});
