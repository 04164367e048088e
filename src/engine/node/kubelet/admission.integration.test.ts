import { expect, test } from 'vitest';
import type { Node } from '../../../kube/types/node.ts';
import { BY_HAND_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import { cluster, podManifest as pod } from './testing/cluster.ts';

const requests = (amounts: object) => ({ resources: { requests: amounts } });
const limits = (amounts: object) => ({ resources: { limits: amounts } });
const sysctl = (name: string) => ({ securityContext: { sysctls: [{ name, value: '1' }] } });
const runtimeClass = (name: string, handler: string) => ({
  apiVersion: 'node.k8s.io/v1',
  kind: 'RuntimeClass',
  metadata: { name },
  handler,
});

test('the kubelet rejects Pods that cannot run on its node, and warns about others', () => {
  const { create, type, wait, statuses, eventLog, pod: get } = cluster();
  const port = { ports: [{ containerPort: 80, hostPort: 8080 }] };
  const elsewhere = { matchExpressions: [{ key: 'disk', operator: 'Exists' }] };
  const required = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [elsewhere] } };
  type('kubectl taint node node-2 repair:NoExecute');
  type(
    `kubectl patch node node-1 --subresource=status -p '{"status":{"capacity":{"example.com/dongle":"1"}}}'`,
    11,
  );
  create(
    runtimeClass('sandboxed', 'runsc'),
    runtimeClass('plain', 'runc'),
    pod('port-first', {}, port),
    pod('port-second', {}, port),
    pod('disk', {}, requests({ 'ephemeral-storage': '1Ti' })),
    pod('dongles', {}, limits({ 'example.com/dongle': 2 })),
    pod('unadvertised', {}, limits({ 'example.com/licence': 2 })),
    pod('pod-level', { resources: { requests: { cpu: '64' } } }),
    pod('windows', { os: { name: 'windows' } }),
    pod('os-label', {}, {}, { labels: { 'kubernetes.io/os': 'windows' } }),
    pod('affinity', { affinity: { nodeAffinity: required } }),
    pod('unsafe-sysctl', sysctl('net.core.somaxconn')),
    pod('safe-sysctl', sysctl('net/ipv4/tcp_syncookies')),
    pod('pull-secret', { imagePullSecrets: [{ name: 'registry-login' }] }),
    pod('gvisor', { runtimeClassName: 'sandboxed' }),
    pod('runc', { runtimeClassName: 'plain' }),
    pod('long-name', { hostname: 'h'.repeat(50), subdomain: 'web', setHostnameAsFQDN: true }),
  );
  create(pod('tainted', { nodeName: 'node-2', tolerations: [] }, {}, { finalizers: ['example.com/keep'] }));
  wait(10);
  expect(statuses()).toMatchObject({
    'port-first': 'Running',
    'port-second': 'NodePorts',
    disk: 'OutOfephemeral-storage',
    dongles: 'OutOfexample.com/dongle',
    unadvertised: 'Running',
    'pod-level': 'OutOfcpu',
    windows: 'PodOSNotSupported',
    'os-label': 'PodOSSelectorNodeLabelDoesNotMatch',
    affinity: 'NodeAffinity',
    'unsafe-sysctl': 'SysctlForbidden',
    'safe-sysctl': 'Running',
    'pull-secret': 'Running',
    gvisor: 'ContainerCreating',
    runc: 'Running',
    'long-name': 'ContainerCreating',
  });
  expect(get('windows').status?.conditions).toBeUndefined();
  const events = eventLog();
  expect(events('tainted')).toContain('TaintToleration: Predicate TaintToleration failed');
  expect(events('pull-secret')).toContain(
    'FailedToRetrieveImagePullSecret: Unable to retrieve some image pull secrets (registry-login)',
  );
  expect(events('gvisor')).toContain('no runtime for "runsc" is configured');
  type('kubectl delete pod port-first --force --grace-period=0', 0.1);
  create(pod('port-third', {}, port));
  expect(get('port-third').status?.reason).toBeUndefined();
  expect(events('long-name')).toContain('Failed to create pod sandbox: failed to construct FQDN');
});

test('a critical Pod preempts the smallest Pod that makes room', () => {
  const { create, wait, get, statuses, pod: getPod } = cluster();
  const cpu = Number(get<Node>('node node-1').status?.allocatable?.['cpu']) * 1000;
  const share = (part: number) => requests({ cpu: `${cpu * part}m` });
  const critical = { priorityClassName: 'system-node-critical' };
  create(pod('large', {}, share(0.5)), pod('medium', {}, share(0.3)), pod('small', {}, share(0.1)));
  wait(5);
  create(pod('agent', critical, share(0.3)), pod('giant', critical, share(2)));
  wait(10);
  expect(statuses()).toMatchObject({
    large: 'Running',
    small: 'Running',
    agent: 'Running',
    giant: 'UnexpectedAdmissionError',
  });
  expect(getPod('medium').status).toMatchObject({ phase: 'Failed', reason: 'Preempting' });
});

test('a restarted kubelet rejects a Pod that no longer fits, and still serves the others', () => {
  const { create, type, wait, pod: get } = cluster();
  type('kubectl label node node-1 tier=web; kubectl create configmap settings --from-literal=A=1');
  const restarting = { command: ['sleep', '15'], envFrom: [{ configMapRef: { name: 'settings' } }] };
  create(pod('picky', { nodeSelector: { tier: 'web' } }), pod('restarting', {}, restarting));
  wait(6);
  type('kubectl label node node-1 tier-; ssh node-1 systemctl restart kubelet', 15);
  expect(type('kubectl get pod picky')).toMatch(/picky +0\/1 +NodeAffinity/);
  expect(type('ssh node-1 crictl ps')).not.toContain('picky');
  expect(get('restarting').status?.containerStatuses?.[0]).toMatchObject({ restartCount: 1, ready: true });
});

test('the kubelet records Events about its Node', () => {
  const { act, type, wait, get, eventLog } = cluster();
  const bootId = (name: string) => get<Node>(`node ${name}`).status?.nodeInfo?.bootID;
  const before = [bootId('node-1'), bootId('node-2')];
  act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } });
  act({ kind: 'fault', fault: { kind: 'stop', part: 'containerd/node-3' } });
  type('kubectl cordon node-2', 12);
  type('kubectl uncordon node-2', 12);
  type('ssh node-2 systemctl restart kubelet', 40);
  act({ kind: 'heal-all' });
  wait(30);
  const events = eventLog();
  expect(bootId('node-1')).not.toBe(before[0]);
  expect(bootId('node-2')).toBe(before[1]);
  expect(events('node-1')).toContain(`Rebooted: Node node-1 has been rebooted, boot id: ${bootId('node-1')}`);
  expect(events('node-1')).toContain('NodeReady: Node node-1 status is now: NodeReady');
  expect(events('node-2')).toMatch(/NodeNotSchedulable[^]*NodeSchedulable[^]*NodeHasSufficientMemory/);
  expect(events('node-2')).not.toMatch(/Rebooted|NodeReady/);
  expect(events('node-3')).toMatch(/NodeNotReady[^]*NodeReady/);
});

test('a Binding bypasses the scheduler, and the kubelet repeats only some of its checks', () => {
  const { create, type, statuses, eventLog } = cluster();
  const port = { ports: [{ containerPort: 80, hostPort: 8080 }] };
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'db' } } };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  const cases = [
    ['large', 'node-1', {}, requests({ cpu: '64' })],
    ['selector', 'node-1', { nodeSelector: { disk: 'ssd' } }, {}],
    ['port', 'node-1', {}, port],
    ['anti-affinity', 'node-1', { affinity }, {}],
    ['no-schedule', 'node-2', {}, {}],
    ['no-execute', 'node-3', {}, {}],
  ] as const;
  type(
    'kubectl cordon node-2; kubectl taint node node-2 gpu:NoSchedule; kubectl taint node node-3 repair:NoExecute',
  );
  create(
    pod('db', {}, port, { labels: { app: 'db' } }),
    ...cases.map(([name, , spec, container]) =>
      pod(name, { ...spec, nodeName: undefined, schedulerName: BY_HAND_SCHEDULER }, container),
    ),
  );
  expect(statuses()['anti-affinity']).toBe('Pending');
  const bindings = cases.map(
    ([name, node]) =>
      `apiVersion: v1\nkind: Binding\nmetadata: {name: ${name}}\ntarget: {kind: Node, name: ${node}}`,
  );
  expect(type('kubectl create -f binding.yaml', 8, { 'binding.yaml': bindings.join('\n---\n') })).toContain(
    'status/<unknown> created',
  );
  expect(statuses()).toEqual({
    db: 'Running',
    large: 'OutOfcpu',
    selector: 'NodeAffinity',
    port: 'NodePorts',
    'anti-affinity': 'Running',
    'no-schedule': 'Running',
  });
  // The taint eviction controller has deleted the rejected Pod.
  expect(eventLog()('no-execute')).toContain('Predicate TaintToleration failed');
});
