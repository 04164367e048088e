import { describe, expect, test } from 'vitest';
import { selectorChainOf, monitorsNamespace, prometheusSelects } from './chain.ts';
import type { Prometheus, ServiceMonitor } from './objects.ts';

const release = { matchLabels: { release: 'main' } };
const prometheus = (spec: Prometheus['spec']): Prometheus => ({
  apiVersion: 'monitoring.coreos.com/v1',
  kind: 'Prometheus',
  metadata: { name: 'main', namespace: 'monitoring' },
  ...(spec === undefined ? {} : { spec }),
});
const monitor = (
  labels: Readonly<Record<string, string>>,
  more: Partial<ServiceMonitor['spec']> = {},
): ServiceMonitor => ({
  apiVersion: 'monitoring.coreos.com/v1',
  kind: 'ServiceMonitor',
  metadata: { name: 'shop', namespace: 'default', labels },
  spec: { selector: { matchLabels: { app: 'shop' } }, endpoints: [{ port: 'web' }], ...more },
});

const around = {
  prometheuses: [prometheus({ serviceMonitorSelector: release, serviceMonitorNamespaceSelector: {} })],
  namespaces: new Map([['default', {}]]),
  services: [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'shop', namespace: 'default', labels: { app: 'shop' } },
      spec: { selector: { app: 'shop' }, ports: [{ name: 'web', port: 80 }] },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'other', namespace: 'other', labels: { app: 'shop' } },
    },
  ],
  slices: [
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name: 'shop-x', namespace: 'default', labels: { 'kubernetes.io/service-name': 'shop' } },
      endpoints: [{ addresses: ['10.0.0.1'], targetRef: { name: 'shop-1' } }, { addresses: ['10.0.0.2'] }],
      ports: [{ name: 'web', port: 80 }],
    },
  ],
  pods: [
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'shop-1', namespace: 'default' },
      spec: { containers: [{ ports: [{ name: 'http', containerPort: 8080 }] }] },
    },
  ],
};
const countsOf = (one: ServiceMonitor) =>
  selectorChainOf(one, around).gates.map(({ name, count }) => [name, count]);

describe('the way from a Prometheus to a target', () => {
  test('counts what comes through each gate', () => {
    expect(countsOf(monitor({ release: 'main' }))).toEqual([
      ['monitor', 1],
      ['service', 1],
      ['pods', 2],
      ['port', 2],
    ]);
    expect(selectorChainOf(monitor({ release: 'main' }), around).targets).toBe(2);
  });

  test.each([
    [8080, 1],
    ['http', 1],
    ['web', 0],
  ])('looks for the targetPort %s among the ports of the containers', (targetPort, count) => {
    const { gates } = selectorChainOf(monitor({ release: 'main' }, { endpoints: [{ targetPort }] }), around);
    expect(gates.at(-1)).toMatchObject({ name: 'port', count, there: ['http (8080)'] });
  });

  test('blames the namespace of a monitor whose labels match', () => {
    const prometheuses = [prometheus({ serviceMonitorSelector: release })];
    expect(selectorChainOf(monitor({ release: 'main' }), { ...around, prometheuses }).gates).toEqual([
      { name: 'monitor', count: 0, wanted: 'namespace: monitoring', there: ['namespace: default'] },
    ]);
  });

  test('ends at the gate that lets nothing through, with what it looked for and what there was', () => {
    const last = (one: ServiceMonitor) => selectorChainOf(one, around).gates.at(-1);
    expect(last(monitor({ team: 'shop' }))).toEqual({
      name: 'monitor',
      count: 0,
      wanted: 'release=main',
      there: ['team=shop'],
    });
    expect(last(monitor({ release: 'main' }, { selector: { matchLabels: { app: 'shpo' } } }))).toMatchObject({
      name: 'service',
      wanted: 'app=shpo',
      there: ['app=shop'],
    });
    expect(last(monitor({ release: 'main' }, { endpoints: [{ port: 'metrics' }] }))).toMatchObject({
      name: 'port',
      wanted: 'metrics',
      there: ['web'],
    });
  });
});

test('a selector that is left out takes nothing, an empty one all; without one for namespaces only its own counts', () => {
  const taken = (spec: Prometheus['spec']) =>
    prometheusSelects(prometheus(spec), 'serviceMonitor', monitor({ release: 'main' }), () => ({
      env: 'test',
    }));
  expect(taken(undefined)).toBe(false);
  expect(taken({ serviceMonitorSelector: {} })).toBe(false);
  expect(taken({ serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: {} })).toBe(true);
  expect(
    taken({ serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: { matchLabels: { env: 'prod' } } }),
  ).toBe(false);
});

test('a monitor looks into its own namespace unless it names others', () => {
  expect(monitorsNamespace('a', undefined, 'a')).toBe(true);
  expect(monitorsNamespace('a', { matchNames: ['b'] }, 'a')).toBe(false);
  expect(monitorsNamespace('a', { matchNames: ['b'] }, 'b')).toBe(true);
  expect(monitorsNamespace('a', { any: true }, 'c')).toBe(true);
});
