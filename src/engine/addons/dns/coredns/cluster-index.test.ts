import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import { type ClusterIndex, EMPTY_INDEX, withService, withSlice } from './cluster-index.ts';

const serviceWith = (name: string, ip: string): Service => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace: 'default' },
  spec: { clusterIP: ip, ports: [{ port: 80 }] },
});

const sliceWith = (name: string, service: string, ips: readonly string[]): EndpointSlice => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { name, namespace: 'default', labels: { 'kubernetes.io/service-name': service } },
  addressType: 'IPv4',
  ports: [{ port: 80 }],
  endpoints: ips.map((ip) => ({ addresses: [ip] })),
});

/** All that can be found in an index, in an order that does not depend on how it came about. */
const contentOf = (index: ClusterIndex) => ({
  services: [...index.services],
  slices: [...index.slices],
  lists: [index.servicesByIp, index.slicesByService, index.slicesByIp].map((lists) =>
    [...lists].map(([key, names]) => [key, [...names].sort()]),
  ),
});

describe('the index of Services and slices', () => {
  it('is the same whichever way it came about', () => {
    const stream = new WordStream(Int32Array.from(streamSeed(3, 'index')), 0);
    const ip = () => `10.0.0.${stream.between(1, 6)}`;
    let index = EMPTY_INDEX;
    const services = new Map<string, Service>();
    const slices = new Map<string, EndpointSlice>();
    for (let i = 0; i < 150; i += 1) {
      const name = stream.pick(['a', 'b', 'c', 'd']);
      const key = `default/${name}`;
      const isGone = stream.next() < 0.3;
      if (stream.next() < 0.5) {
        const object = serviceWith(name, stream.next() < 0.2 ? 'None' : ip());
        if (isGone) services.delete(key);
        else services.set(key, object);
        index = withService(index, key, isGone ? null : object, i);
      } else {
        const ips = Array.from({ length: stream.between(0, 4) }, ip);
        const object = sliceWith(name, stream.pick(['a', 'b']), ips);
        if (isGone) slices.delete(key);
        else slices.set(key, object);
        index = withSlice(index, key, isGone ? null : object, i);
      }
      let fresh = EMPTY_INDEX;
      for (const [each, object] of slices) fresh = withSlice(fresh, each, object, 0);
      for (const [each, object] of services) fresh = withService(fresh, each, object, 0);
      expect(contentOf(index)).toEqual(contentOf(fresh));
    }
  });

  it('changes its serial with what answers are made of, and with nothing else', () => {
    const service = serviceWith('web', '10.96.0.7');
    const slice = sliceWith('web-a', 'web', ['10.0.0.1']);
    let index = withSlice(withService(EMPTY_INDEX, 'default/web', service, 1), 'default/web-a', slice, 2);
    expect(index.serial).toBe(2);
    index = withService(index, 'default/web', { ...service, status: { loadBalancer: {} } }, 3);
    index = withSlice(index, 'default/web-a', { ...slice, addressType: 'IPv4' }, 4);
    expect(index.serial).toBe(2);
    index = withSlice(index, 'default/web-a', sliceWith('web-a', 'web', ['10.0.0.2']), 5);
    expect(index.serial).toBe(5);
  });
});
