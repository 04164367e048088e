import { expect, test } from 'vitest';
import { sampleUpdates } from '../../session/testing/sample-trace.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { entryPointFor, externalAccessTo } from './external-access.ts';

const AT = 50_000_000;

const service = (name: string, nodePort: number) => ({
  atUs: AT,
  key: `services/default/${name}`,
  object: {
    metadata: { name, namespace: 'default' },
    spec: {
      type: nodePort > 0 ? 'NodePort' : 'ClusterIP',
      clusterIP: '10.96.0.10',
      ports: [{ port: 80, ...(nodePort > 0 ? { nodePort } : {}) }],
    },
  },
});

const slice = (name: string, pod: string) => ({
  atUs: AT,
  key: `endpointslices.discovery.k8s.io/default/${name}-abcde`,
  object: {
    metadata: { labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    endpoints: [
      {
        addresses: ['10.244.1.2'],
        targetRef: { kind: 'Pod', namespace: 'default', name: pod },
        nodeName: 'node-1',
      },
    ],
  },
});

function traceWith(...objects: readonly { atUs: number; key: string; object: unknown }[]): TraceWindow {
  const trace = new TraceWindow();
  const base = sampleUpdates()[1];
  trace.apply(base);
  trace.apply({
    ...base,
    rewindToUs: -1,
    events: [],
    viewStates: [],
    faults: [],
    objects,
    frontierUs: AT + 1,
  });
  return trace;
}

const pod = (name: string) => ({ kind: 'pod', id: `pods/default/${name}` }) as const;

test('a Pod is reached through the Service before it', () => {
  const trace = traceWith(service('web', 30_080), slice('web', 'web-1'));
  expect(externalAccessTo(trace, AT, pod('web-1'))).toMatchObject({ kind: 'open', nodePort: 30_080 });
  expect(externalAccessTo(trace, AT, pod('lone'))).toEqual({
    kind: 'closed',
    name: 'Pod lone',
    remedy: 'kubectl expose pod lone --port=80 --type=NodePort',
  });
});

test('a Pod is exposed at the port that it declares', () => {
  const object = { metadata: { name: 'api' }, spec: { containers: [{ ports: [{ containerPort: 8080 }] }] } };
  const trace = traceWith({ atUs: AT, key: 'pods/default/api', object });
  expect(externalAccessTo(trace, AT, pod('api'))).toMatchObject({
    remedy: 'kubectl expose pod api --port=8080 --type=NodePort',
  });
});

test('nobody outside reaches a ClusterIP, and a command changes that', () => {
  const trace = traceWith(service('inner', 0), service('web', 30_080));
  const inner = { kind: 'object', id: 'services/default/inner' } as const;
  expect(externalAccessTo(trace, AT, inner)).toMatchObject({
    kind: 'closed',
    remedy: `kubectl patch service inner -p '{"spec":{"type":"NodePort"}}'`,
  });
  expect(externalAccessTo(trace, AT, null)).toMatchObject({ kind: 'open', service: { name: 'web' } });
  expect(externalAccessTo(traceWith(), AT, null)).toEqual({ kind: 'nothing' });
});

test('a selected node is the door', () => {
  const entryPoints = [
    { node: 'node-1', address: '192.0.2.10' },
    { node: 'node-2', address: '192.0.2.11' },
  ];
  expect(entryPointFor(entryPoints, { kind: 'object', id: 'nodes/node-2' })?.address).toBe('192.0.2.11');
  expect(entryPointFor(entryPoints, null)?.node).toBe('node-1');
});

test('a Service without a cluster IP is not patched to NodePort', () => {
  const withSpec = (name: string, spec: object) => {
    const plain = service(name, 0);
    return { ...plain, object: { ...plain.object, spec } };
  };
  const accessTo = (...all: readonly ReturnType<typeof withSpec>[]) =>
    externalAccessTo(traceWith(...all), AT, { kind: 'object', id: 'services/default/db' });
  const selector = { app: 'db' };
  const headless = withSpec('db', { clusterIP: 'None', selector, ports: [{ port: 80, targetPort: 8080 }] });
  expect(accessTo(headless)).toMatchObject({
    remedy: 'kubectl expose service db --name=db-nodeport --port=80 --target-port=8080 --type=NodePort',
  });
  const twin = withSpec('db-nodeport', { ...service('', 30_080).object.spec, selector });
  expect(accessTo(headless, twin)).toMatchObject({ kind: 'open', service: { name: 'db-nodeport' } });
  expect(accessTo(withSpec('db', { clusterIP: 'None' })).kind).toBe('dns-only');
  expect(accessTo(withSpec('db', { type: 'ExternalName', selector })).kind).toBe('dns-only');
});
