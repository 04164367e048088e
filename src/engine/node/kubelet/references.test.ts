import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { busybox, pod, S, world } from './testing/kubelet-world.ts';

const object = (kind: string, name: string, data: Record<string, string>): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default' },
  data,
});
const settings = (a: string) => object('ConfigMap', 'settings', { a, 'b.txt': 'two\n' });
const secret = object('Secret', 'keys', { token: 'czNjcmV0' });

function logOf(w: ReturnType<typeof world>): string {
  return w.simulator.trace
    .events()
    .flatMap((e) => (e.kind === 'log' ? [e.text] : []))
    .join('\n');
}

describe('variables', () => {
  it('come from ConfigMaps, Secrets, the Pod itself and each other', () => {
    const container = {
      ...busybox(['sh', '-c', 'echo $P_a $KEY $ME $BOTH $CPUS; echo $0 $(MISSING)']),
      args: ['$(ME)'],
      resources: { limits: { cpu: '1500m' } },
      envFrom: [
        { prefix: 'P_', configMapRef: { name: 'settings' } },
        { secretRef: { name: 'no', optional: true } },
      ],
      env: [
        { name: 'KEY', valueFrom: { secretKeyRef: { name: 'keys', key: 'token' } } },
        { name: 'ME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
        { name: 'BOTH', value: '$(ME)-$(KEY)-$(NOT)' },
        { name: 'CPUS', valueFrom: { resourceFieldRef: { resource: 'limits.cpu' } } },
      ],
    };
    const w = world([
      { atUs: S, object: settings('1') },
      { atUs: S, object: secret },
      { atUs: 2 * S, object: pod('v', container, { restartPolicy: 'Never' }) },
    ]);
    w.run(9 * S);
    expect(logOf(w)).toContain('1 s3cret v v-s3cret-$(NOT) 2');
  });

  it('say where Services are', () => {
    const service = (name: string, spec: Record<string, unknown>): KubeObject =>
      ({ apiVersion: 'v1', kind: 'Service', metadata: { name, namespace: 'default' }, spec }) as KubeObject;
    const web = service('my-web', { clusterIP: '10.96.0.9', ports: [{ name: 'http', port: 80 }] });
    const container = busybox(['sh', '-c', 'env | grep WEB; echo $KUBERNETES_SERVICE_HOST']);
    const script = [
      { atUs: 1.5 * S, object: service('kubernetes', { clusterIP: '10.96.0.1', ports: [{ port: 443 }] }) },
      { atUs: 1.5 * S, object: web },
      { atUs: 1.5 * S, object: service('headless', { clusterIP: 'None', ports: [{ port: 80 }] }) },
      { atUs: 2 * S, object: pod('v', container, { restartPolicy: 'Never' }) },
    ];
    const w = world(script);
    w.run(9 * S);
    expect(logOf(w).split('\n')).toEqual([
      'MY_WEB_SERVICE_HOST=10.96.0.9',
      'MY_WEB_SERVICE_PORT=80',
      'MY_WEB_SERVICE_PORT_HTTP=80',
      'MY_WEB_PORT=tcp://10.96.0.9:80',
      'MY_WEB_PORT_80_TCP=tcp://10.96.0.9:80',
      'MY_WEB_PORT_80_TCP_PROTO=tcp',
      'MY_WEB_PORT_80_TCP_PORT=80',
      'MY_WEB_PORT_80_TCP_ADDR=10.96.0.9',
      '10.96.0.1',
    ]);
  });

  it.each([
    [{ envFrom: [{ configMapRef: { name: 'settings' } }] }, 'configmap "settings" not found'],
    [{ envFrom: [{ secretRef: { name: 'keys' } }] }, 'secret "keys" not found'],
    [
      { env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'kube-root-ca.crt', key: 'nope' } } }] },
      "couldn't find key nope in ConfigMap default/kube-root-ca.crt",
    ],
  ])('that cannot be had keep a container from being made: %j', (more, message) => {
    const w = world([{ atUs: 2 * S, object: pod('v', { ...busybox(['sleep', '60']), ...more }) }]);
    w.run(9 * S);
    expect(w.last().status).toMatchObject({
      phase: 'Pending',
      containerStatuses: [{ state: { waiting: { reason: 'CreateContainerConfigError', message } } }],
    });
    expect(w.events().map((e) => e.message)).toContain(`Error: ${message}`);
  });

  it('are left out if an optional key is missing', () => {
    const env = [
      { name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'c', optional: true } } },
    ];
    const container = { ...busybox(['sh', '-c', 'echo ${A-unset}']), env };
    const w = world([
      { atUs: S, object: settings('1') },
      { atUs: 2 * S, object: pod('v', container, { restartPolicy: 'Never' }) },
    ]);
    w.run(9 * S);
    expect(logOf(w)).toBe('unset');
  });

  it('are there once the ConfigMap is', () => {
    const container = { ...busybox(['sleep', '60']), envFrom: [{ configMapRef: { name: 'settings' } }] };
    const w = world([
      { atUs: 2 * S, object: pod('v', container) },
      { atUs: 10 * S, object: settings('1') },
    ]);
    w.run(40 * S);
    expect(w.last().status?.phase).toBe('Running');
  });
});

describe('volumes', () => {
  const volumes = [
    { name: 'cfg', configMap: { name: 'settings' } },
    { name: 'tmp', emptyDir: {} },
    {
      name: 'all',
      projected: {
        sources: [
          { secret: { name: 'keys', items: [{ key: 'token', path: 'sub/token' }] } },
          { downwardAPI: { items: [{ path: 'name', fieldRef: { fieldPath: 'metadata.name' } }] } },
        ],
      },
    },
  ];
  const volumeMounts = [
    { name: 'cfg', mountPath: '/cfg' },
    { name: 'cfg', mountPath: '/one.txt', subPath: 'b.txt' },
    { name: 'tmp', mountPath: '/tmp' },
    { name: 'all', mountPath: '/all' },
  ];

  it('are waited for, with an Event, and follow changes; a part of one does not', () => {
    const text =
      'while true; do echo "$(cat /cfg/a) $(cat /one.txt) $(cat /all/sub/token) $(cat /all/name)"; sleep 5; done';
    const w = world([
      { atUs: S, object: secret },
      { atUs: 2 * S, object: pod('v', { ...busybox(['sh', '-c', text]), volumeMounts }, { volumes }) },
      { atUs: 6 * S, object: settings('1') },
      { atUs: 20 * S, object: object('ConfigMap', 'settings', { a: 'new', 'b.txt': 'three' }) },
    ]);
    w.run(5.5 * S);
    expect(w.last().status?.containerStatuses?.[0]?.state).toEqual({
      waiting: { reason: 'ContainerCreating' },
    });
    w.run(120 * S);
    expect(w.events().find((e) => e.reason === 'FailedMount')?.message).toBe(
      'MountVolume.SetUp failed for volume "cfg" : configmap "settings" not found',
    );
    expect([...new Set(logOf(w).split('\n'))]).toEqual(['1 two s3cret v', 'new two s3cret v']);
  });

  it('are shared by the containers of a Pod', () => {
    const mount = { volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] };
    const reader = { name: 'd', ...busybox(['sh', '-c', 'sleep 3; cat /tmp/f; sleep 60']), ...mount };
    const object = pod(
      'v',
      { ...busybox(['sh', '-c', 'echo shared > /tmp/f; sleep 60']), ...mount },
      { volumes },
    );
    const both = { ...object, spec: { ...object.spec, containers: [...object.spec.containers, reader] } };
    const w = world([
      { atUs: S, object: settings('1') },
      { atUs: S, object: secret },
      { atUs: 2 * S, object: both },
    ]);
    w.run(12 * S);
    expect(logOf(w)).toBe('shared');
  });
});
