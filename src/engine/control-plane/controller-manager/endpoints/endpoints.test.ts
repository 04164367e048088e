import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Endpoints } from '../../../../kube/types/service.ts';
import { aPod, aService } from '../testing/service-objects.ts';
import { SmallCluster } from '../testing/small-cluster.ts';
import { endpointsController } from './endpoints.ts';

const WEB = 'default/web';

function subsetsOf(cluster: SmallCluster<unknown>): unknown {
  return cluster
    .get<Endpoints>('endpoints', WEB)
    ?.subsets?.map(({ addresses = [], notReadyAddresses = [], ports = [] }) => [
      addresses.map(({ ip }) => ip),
      notReadyAddresses.map(({ ip }) => ip),
      ports.map(({ port }) => port),
    ]);
}

describe('the Endpoints controller', () => {
  it('puts ports together that the same addresses offer', () => {
    const cluster = new SmallCluster(endpointsController);
    cluster.put('pods', aPod('a', { ip: '10.0.0.9' }));
    cluster.put('pods', aPod('b', { ip: '10.0.0.10', ready: false }));
    cluster.put('pods', aPod('c', { ip: '10.0.0.11', port: 9090 }));
    cluster.put('pods', aPod('d', { ip: '10.0.0.12', isLeaving: true }));
    const ports = [
      { name: 'http', port: 80, targetPort: 'http', protocol: 'TCP' },
      { name: 'admin', port: 81, targetPort: 9000, protocol: 'TCP' },
    ];
    cluster.put('services', aService('web', { ports }));
    cluster.settle();
    expect(subsetsOf(cluster)).toEqual([
      [['10.0.0.11', '10.0.0.9'], ['10.0.0.10'], [9000]],
      [['10.0.0.9'], ['10.0.0.10'], [8080]],
      [['10.0.0.11'], [], [9090]],
    ]);
  });

  it('keeps a thousand addresses, the ready ones first, and says so', () => {
    const cluster = new SmallCluster(endpointsController);
    for (let i = 0; i < 1100; i += 1)
      cluster.put('pods', aPod(`p${i}`, { ip: `10.0.${i >> 8}.${i & 255}`, ready: i % 11 !== 0 }));
    cluster.put('services', aService('web'));
    cluster.settle();
    const endpoints = cluster.get<Endpoints>('endpoints', WEB);
    expect(endpoints?.subsets?.[0]?.addresses).toHaveLength(1000);
    expect(endpoints?.subsets?.[0]?.notReadyAddresses).toBeUndefined();
    expect(endpoints?.metadata.annotations).toMatchObject({
      'endpoints.kubernetes.io/over-capacity': 'truncated',
    });
  });

  it('deletes what a Service leaves behind, also from before its own time', () => {
    const cluster = new SmallCluster(endpointsController);
    cluster.put('services', aService('web'));
    cluster.put('endpoints', {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: { name: 'old', namespace: 'default' },
    });
    cluster.synced('endpoints');
    cluster.settle();
    expect(cluster.all('endpoints').map(({ metadata }) => metadata.name)).toEqual(['web']);
    cluster.remove('services', WEB);
    // Twice, since it hears of what it deleted.
    expect(new Set(cluster.settle())).toEqual(new Set(['DELETE endpoints/default/web']));
    expect(cluster.all('endpoints')).toEqual([]);
  });

  it('comes to the same after many small looks as after one at everything', () => {
    for (let seed = 1; seed <= 30; seed += 1) {
      const random = new WordStream(Int32Array.from(streamSeed(seed, 'endpoints')), 0);
      const draw = (count: number) => Math.floor(random.next() * count);
      const cluster = new SmallCluster(endpointsController);
      cluster.put('services', aService('web'));
      for (let step = 0; step < 50; step += 1) {
        const n = draw(10);
        if (draw(4) === 0) cluster.remove('pods', `default/p${n}`);
        else
          cluster.put(
            'pods',
            aPod(`p${n}`, {
              ip: `10.0.0.${draw(3) * 10 + n}`,
              labels: { app: draw(4) === 0 ? 'db' : 'web' },
              ready: draw(2) === 0,
              port: n % 2 === 0 ? 8080 : 9090,
              isLeaving: draw(6) === 0,
            }),
          );
        if (draw(2) === 0) cluster.settle();
      }
      cluster.settle();
      const fresh = new SmallCluster(endpointsController);
      for (const pod of cluster.all<Pod>('pods')) fresh.put('pods', pod);
      fresh.put('services', aService('web'));
      fresh.settle();
      expect(subsetsOf(cluster), `seed ${seed}`).toEqual(subsetsOf(fresh));
    }
  });
});
