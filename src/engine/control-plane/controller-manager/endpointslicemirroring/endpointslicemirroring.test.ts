import { describe, expect, it } from 'vitest';
import type { Endpoints, EndpointSlice } from '../../../../kube/types/service.ts';
import { aService } from '../testing/service-objects.ts';
import { SmallCluster } from '../testing/small-cluster.ts';
import { endpointSliceMirroringController } from './endpointslicemirroring.ts';

function byHand(...ips: readonly string[]): Endpoints {
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { name: 'db', namespace: 'default', labels: { own: 'yes' } },
    subsets: [{ addresses: ips.map((ip) => ({ ip })), ports: [{ port: 5432, protocol: 'TCP' }] }],
  };
}

function mirrored(cluster: SmallCluster<unknown>): unknown {
  return cluster
    .all<EndpointSlice>('endpointslices')
    .map(({ addressType, endpoints }) => [addressType, endpoints?.flatMap(({ addresses }) => addresses)]);
}

describe('the EndpointSlice mirroring controller', () => {
  it('copies Endpoints of a Service without a selector, one slice an address type', () => {
    const cluster = new SmallCluster(endpointSliceMirroringController);
    cluster.put('services', aService('db', { selector: undefined }));
    cluster.put('endpoints', byHand('192.0.2.1', '2001:db8::1', 'nonsense'));
    cluster.settle();
    expect(mirrored(cluster)).toEqual([
      ['IPv4', ['192.0.2.1']],
      ['IPv6', ['2001:db8::1']],
    ]);
    expect(cluster.events).toEqual([
      'Warning InvalidIPAddress Skipped 1 invalid IP addresses when mirroring to EndpointSlices',
    ]);
    expect(cluster.all('endpointslices')[0]?.metadata).toMatchObject({
      labels: {
        own: 'yes',
        'kubernetes.io/service-name': 'db',
        'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',
      },
      ownerReferences: [{ kind: 'Endpoints', name: 'db' }],
    });
  });

  it('writes a slice anew when an address changes, and nothing when none does', () => {
    const cluster = new SmallCluster(endpointSliceMirroringController);
    cluster.put('services', aService('db', { selector: undefined }));
    cluster.put('endpoints', byHand('192.0.2.1'));
    cluster.settle();
    cluster.put('endpoints', byHand('192.0.2.2'));
    expect(cluster.settle()).toEqual([expect.stringMatching(/^PUT endpointslices/)]);
    expect(mirrored(cluster)).toEqual([['IPv4', ['192.0.2.2']]]);
    cluster.put('endpoints', byHand('192.0.2.2'));
    expect(cluster.settle()).toEqual([]);
  });

  it('clears up when the Service gets a selector, and leaves alone what asks for it', () => {
    const cluster = new SmallCluster(endpointSliceMirroringController);
    cluster.put('services', aService('db', { selector: undefined }));
    cluster.put('endpoints', byHand('192.0.2.1'));
    cluster.settle();
    cluster.put('services', aService('db'));
    cluster.settle();
    expect(mirrored(cluster)).toEqual([]);
    const skipped = { ...byHand('192.0.2.1') };
    const labels = { 'endpointslice.kubernetes.io/skip-mirror': 'true' };
    cluster.put('services', aService('db', { selector: undefined }));
    cluster.put('endpoints', { ...skipped, metadata: { ...skipped.metadata, labels } });
    cluster.settle();
    expect(mirrored(cluster)).toEqual([]);
  });
});
