import { expect, test } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import { cluster, podManifest as pod } from './testing/cluster.ts';

const resizeLine = (name: string, resources: object) =>
  `kubectl patch pod ${name} --subresource resize -p '${JSON.stringify({ spec: { containers: [{ name: 'app', resources }] } })}'`;
const containerOf = ({ status }: Pod) => status?.containerStatuses?.[0];
const resizeConditions = ({ status }: Pod) =>
  status?.conditions?.filter(({ type }) => type.startsWith('PodResize'));

test('a resize changes a running container, or restarts it if its policy says so', () => {
  const { create, type, wait, eventLog, pod: get } = cluster();
  const resources = { requests: { cpu: '100m', memory: '16Mi' }, limits: { memory: '200Mi' } };
  const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
  const stress = { image: 'polinux/stress', command: ['stress', '--vm', '1', '--vm-bytes', '100M'] };
  create(pod('web', {}, { resources, resizePolicy }), pod('busy', {}, { resources, ...stress }));
  wait(10);
  expect(type(resizeLine('web', { requests: { cpu: '300m' } }))).toBe('pod/web patched');
  expect(containerOf(get('web'))).toMatchObject({
    restartCount: 0,
    allocatedResources: { cpu: '300m' },
    resources: { requests: { cpu: '300m' } },
  });
  expect(eventLog()('web')).toMatch(/ResizeStarted[^]*ResizeCompleted/);
  type(resizeLine('web', { limits: { memory: '300Mi' } }), 6);
  expect(containerOf(get('web'))).toMatchObject({
    restartCount: 1,
    resources: { limits: { memory: '300Mi' } },
  });
  expect(resizeConditions(get('web'))).toEqual([]);

  type(resizeLine('busy', { limits: { memory: '50Mi' } }), 20);
  expect(containerOf(get('busy'))).toMatchObject({
    restartCount: 0,
    resources: { limits: { memory: '200Mi' } },
  });
  expect(resizeConditions(get('busy'))).toMatchObject([
    { type: 'PodResizeInProgress', reason: 'Error', message: expect.stringContaining('below current usage') },
  ]);
  type(resizeLine('busy', { limits: { memory: '150Mi' } }), 2);
  expect(resizeConditions(get('busy'))).toEqual([]);

  expect(type(resizeLine('web', { requests: { cpu: '100' } }))).toContain(
    "node didn't have enough allocatable",
  );
  expect(type(resizeLine('web', { requests: { memory: '1Gi' } }))).toContain(
    'must be less than or equal to memory limit',
  );
  expect(type(resizeLine('web', { limits: { 'ephemeral-storage': '1Gi' } }))).toContain(
    'only cpu and memory',
  );
});

test('a resize that does not fit is deferred until there is room, even across a kubelet restart', () => {
  const { create, type, wait, pod: get } = cluster();
  const memory = (amount: string) => ({ requests: { memory: amount } });
  create(pod('web', {}, { resources: memory('1Gi') }), pod('neighbour', {}, { resources: memory('5Gi') }));
  wait(6);
  type(resizeLine('web', memory('4Gi')));
  type('ssh node-1 systemctl restart kubelet', 10);
  expect(resizeConditions(get('web'))).toMatchObject([{ type: 'PodResizePending', reason: 'Deferred' }]);
  expect(containerOf(get('web'))).toMatchObject({ ready: true, allocatedResources: { memory: '1Gi' } });
  type('kubectl delete pod neighbour', 8);
  expect(resizeConditions(get('web'))).toEqual([]);
  expect(containerOf(get('web'))).toMatchObject({ restartCount: 0, resources: memory('4Gi') });
});
