import { expect, test } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import { cluster, podManifest as pod, podWithVolume } from './testing/cluster.ts';

const limits = (amounts: object) => ({ resources: { limits: amounts } });
const stress = (size: string) => ({
  image: 'polinux/stress',
  command: ['stress', '--vm', '1', '--vm-bytes', size],
});
const sleeper = { name: 'sleeper', image: 'busybox:1.36', command: ['sleep', '9999'] };
const NEVER = { restartPolicy: 'Never' };
const exits = ({ status }: Pod) => status?.containerStatuses?.map(({ state }) => state?.terminated?.reason);

test('memory limits apply to the container and to the Pod', () => {
  const { create, wait, statuses, eventLog, pod: get } = cluster();
  const pair = [
    { name: 'first', ...stress('60M') },
    { name: 'second', ...stress('60M') },
  ];
  create(
    pod('millibytes', {}, limits({ memory: '100m' })),
    pod('one-tiny', {
      ...NEVER,
      containers: [{ ...sleeper, name: 'tiny', ...limits({ memory: '512Ki' }) }, sleeper],
    }),
    pod('pod-limit', { ...NEVER, ...limits({ memory: '100Mi' }) }, stress('300M')),
    pod('shared', { ...NEVER, ...limits({ memory: '100Mi' }), containers: pair }),
    pod('roomy', { ...limits({ memory: '200Mi' }), containers: pair }),
  );
  wait(15);
  expect(statuses()).toMatchObject({
    millibytes: 'ContainerCreating',
    'pod-limit': 'OOMKilled',
    roomy: 'Running',
  });
  expect(eventLog()('millibytes')).toMatch(
    /FailedCreatePodSandBox.*container init was OOM-killed \(memory limit too low\?\)/,
  );
  expect(exits(get('one-tiny'))).toEqual(['StartError', undefined]);
  expect(exits(get('shared'))).toEqual([undefined, 'OOMKilled']);
});

test('storage limits evict a Pod, and a tmpfs fills up', () => {
  const { create, wait, type, statuses, pod: get } = cluster();
  const write = (path: string, then = '') => ({
    command: ['sh', '-c', `seq 1 900 > ${path}; ${then} sleep 9999`],
  });
  const storage = (amount: string) => limits({ 'ephemeral-storage': amount });
  const containers = [
    { ...sleeper, name: 'writer', ...write('/tmp/out'), ...storage('1Ki') },
    { ...sleeper, ...storage('1Gi') },
  ];
  create(
    podWithVolume('empty-dir', { emptyDir: { sizeLimit: '1Ki' } }, write('/data/out')),
    podWithVolume('cleaned-up', { emptyDir: { sizeLimit: '1Ki' } }, write('/data/out', 'rm /data/out;')),
    podWithVolume('pod-total', { emptyDir: {} }, { ...write('/data/out'), ...storage('2Ki') }),
    podWithVolume('tmpfs', { emptyDir: { medium: 'Memory', sizeLimit: '1Ki' } }, write('/data/out')),
    podWithVolume(
      'in-memory',
      { emptyDir: { medium: 'Memory' } },
      { ...write('/data/out'), ...storage('2Ki') },
    ),
    pod('container', { containers }),
    pod('within', {}, { ...write('/tmp/out'), ...storage('1Mi') }),
  );
  wait(25);
  expect(statuses()).toMatchObject({
    'cleaned-up': 'Running',
    tmpfs: 'Running',
    'in-memory': 'Running',
    within: 'Running',
  });
  expect(type('kubectl logs tmpfs')).toContain('No space left on device');
  expect(['empty-dir', 'pod-total', 'container'].map((name) => get(name).status?.message)).toEqual([
    'Usage of EmptyDir volume "data" exceeds the limit "1Ki". ',
    'Pod ephemeral local storage usage exceeds the total limit of containers 2Ki. ',
    'Container writer exceeded its local ephemeral storage limit "1Ki". ',
  ]);
});

test('large files count against memory in a tmpfs, and against storage when written with kubectl exec', () => {
  const { create, wait, type, statuses, pod: get } = cluster();
  const fill = (megabytes: number) => `dd if=/dev/zero of=/data/fill bs=1M count=${megabytes}`;
  const inMemory = (name: string, megabytes: number) =>
    podWithVolume(
      name,
      { emptyDir: { medium: 'Memory' } },
      { command: ['sh', '-c', `${fill(megabytes)}; sleep 9999`], ...limits({ memory: '64Mi' }) },
      NEVER,
    );
  create(
    inMemory('fits', 32),
    inMemory('too-large', 100),
    podWithVolume('disk', { emptyDir: { sizeLimit: '50Mi' } }),
  );
  wait(8);
  expect(statuses()).toEqual({ fits: 'Running', 'too-large': 'OOMKilled', disk: 'Running' });
  type(`kubectl exec disk -- ${fill(100)}`, 15);
  expect(get('disk').status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
});

test('memory pressure spares a critical Pod and evicts the others', () => {
  const { create, wait, eventLog, pod: get } = cluster();
  create(pod('bystander'), pod('critical', { priorityClassName: 'system-node-critical' }, stress('8150M')));
  wait(40);
  expect(get('critical').status?.phase).toBe('Running');
  expect(get('bystander').status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
  expect(eventLog()('node-1')).toMatch(
    /EvictionThresholdMet: Attempting to reclaim memory[^]*NodeHasInsufficientMemory/,
  );
});
