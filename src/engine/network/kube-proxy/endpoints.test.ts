import { describe, expect, test } from 'vitest';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import {
  createTracker,
  hasChanges,
  takeChanges,
  withoutService,
  withService,
  withSlice,
} from './change-tracker.ts';
import { endpointsByPort } from './endpoints.ts';
import { servicePorts } from './service-ports.ts';
import { usableEndpoints } from './topology.ts';

interface Place {
  readonly ip: string;
  readonly node?: string;
  readonly conditions?: object;
  readonly zone?: string;
}

function slice(name: string, places: readonly Place[]): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name, namespace: 'ns', labels: { 'kubernetes.io/service-name': 'web' } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    endpoints: places.map(({ ip, node = 'a', conditions, zone }) => ({
      addresses: [ip],
      nodeName: node,
      conditions,
      ...(zone === undefined ? {} : { hints: { forZones: [{ name: zone }] } }),
    })),
  };
}

function service(spec: object): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'ns' },
    spec: {
      type: 'ClusterIP',
      clusterIP: '10.96.0.10',
      ports: [{ name: 'http', port: 80, protocol: 'TCP' }],
      ...spec,
    },
  };
}

const LEAVING = { ready: false, serving: true, terminating: true };

function used(spec: object, places: readonly Place[]): object {
  const [port] = servicePorts(service(spec), 'ipv4');
  if (port === undefined) throw new Error('the Service has no port');
  const endpoints = endpointsByPort([slice('x', places)]).get('http/TCP') ?? [];
  const { cluster, local, reachable, hasAny } = usableEndpoints(endpoints, port, {
    nodeName: 'a',
    zone: 'z1',
  });
  const ips = (list: typeof cluster) => list.map(({ ip }) => ip).join(' ');
  return { cluster: ips(cluster), local: ips(local), reachable: ips(reachable), hasAny };
}

describe('endpoints of a Service', () => {
  test('an address in two slices is one endpoint, and the Pod that stays is taken', () => {
    const merged = endpointsByPort([
      slice('x', [{ ip: '10.0.0.2', node: 'a' }, { ip: '10.0.0.10' }]),
      slice('y', [{ ip: '10.0.0.2', node: 'b', conditions: LEAVING }]),
    ]).get('http/TCP');
    expect(merged?.map(({ address, nodeName }) => `${address} ${nodeName}`)).toEqual([
      '10.0.0.10:8080 a',
      '10.0.0.2:8080 a',
    ]);
  });

  test('those that leave are used only when nobody else is there', () => {
    const leaving = { ip: '10.0.0.1', conditions: LEAVING };
    expect(used({}, [leaving, { ip: '10.0.0.2' }])).toMatchObject({ cluster: '10.0.0.2' });
    expect(used({}, [leaving])).toMatchObject({ cluster: '10.0.0.1', hasAny: true });
  });

  test('policy Local keeps to the node, and knows that others have some', () => {
    const spec = { internalTrafficPolicy: 'Local' };
    expect(used(spec, [{ ip: '10.0.0.1', node: 'b' }])).toEqual({
      cluster: '',
      local: '',
      reachable: '',
      hasAny: true,
    });
  });

  test('policy Local falls back only to terminating endpoints on the node', () => {
    const leaving = ['a', 'b'].map((node, i) => ({ ip: `10.0.0.${i + 1}`, node, conditions: LEAVING }));
    expect(used({ internalTrafficPolicy: 'Local' }, leaving)).toMatchObject({ local: '10.0.0.1' });
  });

  test('hints count when every endpoint has one and this zone has some', () => {
    const near = { ip: '10.0.0.1', zone: 'z1' };
    const far = { ip: '10.0.0.2', zone: 'z2' };
    expect(used({}, [near, far])).toMatchObject({ cluster: '10.0.0.1' });
    expect(used({}, [near, far, { ip: '10.0.0.3' }])).toMatchObject({
      cluster: '10.0.0.1 10.0.0.2 10.0.0.3',
    });
    expect(used({}, [far])).toMatchObject({ cluster: '10.0.0.2' });
  });
});

describe('the tracker', () => {
  test('says what has changed since the last time, once', () => {
    let tracker = withSlice(
      withService(createTracker('ipv4'), service({})),
      slice('x', [{ ip: '10.0.0.1' }]),
    );
    const first = takeChanges(tracker);
    expect([...first.changed]).toEqual(['ns/web']);
    tracker = first.tracker;
    expect(hasChanges(tracker)).toBe(false);
    expect(tracker.services.get('ns/web')?.endpoints.get('http/TCP')).toHaveLength(1);
  });

  test('a change taken back is none, and neither is what the other family alone would see', () => {
    const { tracker } = takeChanges(withService(createTracker('ipv4'), service({})));
    const gone = withoutService(tracker, service({}));
    expect(hasChanges(gone)).toBe(true);
    expect(hasChanges(withService(gone, service({})))).toBe(false);
    expect(withSlice(tracker, { ...slice('x', []), addressType: 'IPv6' })).toBe(tracker);
  });
});
