import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { runUntil, testSimulator } from '../../sim/testing/harness.ts';
import { scriptedWriter, type ScriptedWrite } from '../../client-go/testing/scripted-writer.ts';
import { fakeApiserver, type FakeApiserverState } from '../../client-go/testing/fake-apiserver.ts';
import type { KubeProxyConfiguration } from './configuration.ts';
import { createKubeProxy } from './kube-proxy.ts';
import { syncChart } from './sync.chart.ts';
import { fakeKernel, type FakeKernelState } from './testing/fake-kernel.ts';
import type { KubeProxyState } from './types.ts';

const API = 'kube-apiserver/cp-1';
const SLICES = '/apis/discovery.k8s.io/v1/namespaces/ns/endpointslices';

const node = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'a', generation: 1, labels: { 'topology.kubernetes.io/zone': 'z' } },
  spec: { podCIDRs: ['10.244.0.0/24'] },
  status: { addresses: [{ type: 'InternalIP', address: '10.10.0.10' }] },
};

const service = (name: string, ip: string) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace: 'ns', generation: 1 },
  spec: { type: 'ClusterIP', clusterIP: ip, ports: [{ name: 'http', port: 80, protocol: 'TCP' }] },
});

const slice = (name: string, ips: readonly string[]) => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { name, namespace: 'ns', generation: 1, labels: { 'kubernetes.io/service-name': name } },
  addressType: 'IPv4',
  ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
  endpoints: ips.map((ip) => ({ addresses: [ip], nodeName: 'a' })),
});

const INITIAL = [
  ['/api/v1/nodes', node],
  ['/api/v1/services', service('web', '10.96.0.10')],
  ['/apis/discovery.k8s.io/v1/endpointslices', slice('web', ['10.244.0.1'])],
] as const;

interface Setting {
  readonly writes?: readonly ScriptedWrite[];
  readonly configuration?: KubeProxyConfiguration;
  readonly refuses?: readonly [number, number];
  readonly initial?: readonly (readonly [string, object])[];
}

function world({ writes = [], configuration = {}, refuses, initial = INITIAL }: Setting = {}) {
  const proxy = createKubeProxy({
    id: 'kube-proxy/a',
    machine: 'a',
    nodeName: 'a',
    apiserver: API,
    kernel: 'kernel/a',
    configuration,
    families: ['ipv4'],
  });
  const parts = [
    fakeApiserver(API, { initial }),
    fakeKernel('kernel/a', refuses),
    proxy,
    scriptedWriter(API, writes),
  ];
  const simulator = testSimulator(parts as never);
  const toy = () => simulator.states[1] as FakeKernelState;
  return {
    simulator,
    until: (seconds: number) => runUntil(simulator, seconds * 1_000_000),
    viewState: () => proxy.viewState(simulator.states[2] as KubeProxyState, simulator.nowUs),
    api: () => simulator.states[0] as FakeApiserverState,
    nat: () => [...toy().rules.ipv4.tables.nat.keys()],
    /** Seconds at which rules were restored, and how many lines there were. */
    restores: () =>
      toy().log.flatMap(({ atUs, request }) =>
        request.kind === 'iptables-restore' ? [[atUs / 1_000_000, request.lines.length] as const] : [],
      ),
    lastLines: () =>
      toy()
        .log.flatMap(({ request }) => (request.kind === 'iptables-restore' ? [request.lines] : []))
        .at(-1) ?? [],
  };
}

const put = (atSeconds: number, object: KubeObject | object): ScriptedWrite => {
  const { name } = (object as KubeObject).metadata;
  return { atUs: atSeconds * 1_000_000, method: 'PUT', path: `${SLICES}/${name}`, body: object };
};

describe('kube-proxy', () => {
  test('writes rules as soon as its lists are complete, and says that it has begun', () => {
    const { until, restores, nat, viewState, api } = world();
    until(2);
    expect(restores()).toHaveLength(1);
    expect(restores()[0]?.[0]).toBeLessThan(1);
    expect(nat().filter((name) => name.startsWith('KUBE-SEP-'))).toHaveLength(1);
    expect(viewState()).toMatchObject({ status: 'ready', charts: [{ chart: syncChart.id, value: 'idle' }] });
    expect(viewState().rows).toContainEqual({ name: 'rules nat ipv4', value: '9' });
    const event = api().log.find(({ line }) => line.includes('events'))?.body;
    expect(event).toMatchObject({ reason: 'Starting', action: 'StartKubeProxy', regarding: { name: 'a' } });
  });

  test('gathers changes for a second, and then writes only what has changed', () => {
    const writes = [10, 10.2, 10.4, 10.6].map((at, i) =>
      put(
        at,
        slice(
          'web',
          Array.from({ length: i + 2 }, (_, n) => `10.244.0.${n + 1}`),
        ),
      ),
    );
    const initial = [
      ...INITIAL,
      ['/api/v1/services', service('other', '10.96.0.11')],
      ['/apis/discovery.k8s.io/v1/endpointslices', slice('other', ['10.244.0.9'])],
    ] as const;
    const { until, restores, lastLines, nat } = world({ writes, initial });
    until(20);
    const times = restores().map(([at]) => Math.floor(at));
    expect(times).toEqual([0, 10, 11]);
    expect(nat().filter((name) => name.startsWith('KUBE-SEP-'))).toHaveLength(6);
    expect(lastLines().some((line) => line.includes('ns/web:http -> 10.244.0.5:8080'))).toBe(true);
    expect(lastLines().some((line) => line.includes('ns/other:http ->'))).toBe(false);
  });

  test('writes all anew when its Node moves to another zone, even while it writes', () => {
    const moved = { ...node, metadata: { ...node.metadata, labels: { 'topology.kubernetes.io/zone': 'y' } } };
    const toNode = { method: 'PUT', path: '/api/v1/nodes/a', body: moved } as const;
    const { until, restores, viewState } = world({
      writes: [put(10, slice('web', ['10.244.0.2'])), { ...toNode, atUs: 10_004_000 }],
    });
    until(15);
    const [, partial = [0, 0], full = [0, 0]] = restores();
    expect([partial[0] < 10.1, full[0] > 11, full[0] < 11.2]).toEqual([true, true, true]);
    expect(viewState().rows).toContainEqual({ name: 'zone', value: 'y' });
  });

  test('tries again half a minute after a failure, all of it', () => {
    const { until, restores, viewState } = world({
      writes: [put(10, slice('web', ['10.244.0.2']))],
      refuses: [9_000_000, 20_000_000],
    });
    until(30);
    expect(viewState()).toMatchObject({ status: 'warning' });
    until(60);
    expect(restores().map(([at]) => Math.floor(at))).toEqual([0, 40]);
    expect(viewState()).toMatchObject({ status: 'ready' });
  });

  test('finds out that its rules were flushed', () => {
    const { simulator, until, restores } = world();
    until(5);
    simulator.setTimer({
      kind: 'timer',
      dueUs: 6_000_000,
      sequence: simulator.nextSequence(),
      part: 1,
      name: 'flush',
      data: undefined,
      cause: 0,
      background: false,
      periodic: false,
    });
    until(29);
    expect(restores()).toHaveLength(1);
    until(31);
    expect(restores()).toHaveLength(2);
  });

  test('waits for the ranges of its Node’s Pods when it needs them', () => {
    const bare = { ...node, spec: {} };
    const { until, restores } = world({
      configuration: { detectLocalMode: 'NodeCIDR' },
      initial: [['/api/v1/nodes', bare], ...INITIAL.slice(1)],
      writes: [{ atUs: 40_000_000, method: 'PUT', path: '/api/v1/nodes/a', body: node }],
    });
    until(39);
    expect(restores()).toEqual([]);
    until(42);
    expect(restores()).toHaveLength(1);
  });

  test.each(['iptables', 'ipvs', 'nftables'])('mode %s gets its rules into the kernel', (mode) => {
    const { until, viewState, simulator, api } = world({ configuration: { mode } });
    until(5);
    const isOld = api().log.some(
      ({ body }) => (body as { readonly reason?: string }).reason === 'IPVSDeprecation',
    );
    expect(isOld).toBe(mode === 'ipvs');
    expect(viewState()).toMatchObject({ status: 'ready', charts: [{ value: 'idle' }] });
    expect(viewState().rows.filter(({ name }) => name.startsWith('error'))).toEqual([]);
    const { rules, nft, ipvs } = simulator.states[1] as FakeKernelState;
    expect([rules.ipv4.tables.nat.size > 4, ipvs.services.size, nft.tables.size]).toEqual(
      { iptables: [true, 0, 0], ipvs: [true, 1, 0], nftables: [false, 0, 1] }[mode],
    );
  });

  test('names the field of a configuration that cannot be used', () => {
    expect(() => world({ configuration: { iptables: { masqueradeBit: 40 } } })).toThrow(
      'KubeProxyConfiguration.iptables.masqueradeBit: 40 is not within the range [0, 31]',
    );
  });
});
