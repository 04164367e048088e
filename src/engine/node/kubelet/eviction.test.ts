import { describe, expect, it } from 'vitest';
import type { Node } from '../../../kube/types/node.ts';
import { busybox, pod, S, world } from './testing/kubelet-world.ts';

const stress = (bytes: string, more: Record<string, unknown> = {}) => ({
  image: 'polinux/stress',
  command: ['stress'],
  args: ['--vm', '1', '--vm-bytes', bytes, '--vm-hang', '1'],
  ...more,
});
const IMAGES = ['polinux/stress', 'local/busybox:1'];

describe('a node of 4 GiB', () => {
  it('evicts the Pod that takes most above its request, and says that memory is short', () => {
    const w = world(
      [
        { atUs: 2 * S, object: pod('fair', stress('2G', { resources: { requests: { memory: '2Gi' } } })) },
        { atUs: 2 * S, object: pod('greedy', stress('2G')) },
      ],
      IMAGES,
    );
    w.run(30 * S);
    const status = (name: string) => w.podHistory.filter((p) => p.metadata.name === name).at(-1)?.status;
    expect(status('fair')?.phase).toBe('Running');
    expect(status('greedy')).toMatchObject({
      phase: 'Failed',
      reason: 'Evicted',
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 0. Container c was using 2Gi, request is 0, has larger consumption of memory. ',
    });
    expect(status('greedy')?.conditions).toContainEqual(
      expect.objectContaining({ type: 'DisruptionTarget', reason: 'TerminationByKubelet' }),
    );
    const condition = (wanted: string) =>
      (w.objects.get('/api/v1/nodes/node-1') as unknown as Node).status?.conditions?.find(
        (c) => c.type === wanted,
      );
    expect(condition('MemoryPressure')?.status).toBe('True');
    const disk = condition('DiskPressure')?.lastTransitionTime;
    w.run(400 * S);
    expect(condition('MemoryPressure')?.status).toBe('False');
    expect(condition('MemoryPressure')?.lastTransitionTime).not.toBe(disk);
    expect(condition('DiskPressure')?.lastTransitionTime).toBe(disk);
  });

  it.each([
    ['the one with the lower priority, although it uses less', undefined, 'batch'],
    ['the one above its request, although it has the higher priority', '2Gi', 'web'],
  ])('evicts %s', (_name, memory, victim) => {
    const batch = pod('batch', stress('1500M', { resources: memory && { requests: { memory } } }), {
      priority: 10,
    });
    const web = pod('web', stress('2600M'), { priority: 1000 });
    const w = world(
      [batch, web].map((object) => ({ atUs: 2 * S, object })),
      IMAGES,
    );
    w.run(30 * S);
    const evicted = w.podHistory.filter(({ status }) => status?.reason === 'Evicted');
    expect([...new Set(evicted.map(({ metadata }) => metadata.name))]).toEqual([victim]);
  });

  it('lets a container have what its limit allows, and kills it above', () => {
    const limits = { resources: { limits: { memory: '200Mi' } } };
    const w = world(
      [
        { atUs: 2 * S, object: pod('within', stress('150M', limits)) },
        { atUs: 2 * S, object: pod('above', stress('250M', limits), { restartPolicy: 'Never' }) },
      ],
      IMAGES,
    );
    w.run(12 * S);
    const state = (name: string) =>
      w.podHistory.filter((p) => p.metadata.name === name).at(-1)?.status?.containerStatuses?.[0]?.state;
    expect(state('within')).toMatchObject({ running: {} });
    expect(state('above')).toMatchObject({ terminated: { reason: 'OOMKilled', exitCode: 137 } });
  });
});

it('ends a Pod that is past its deadline, and lets it be deleted', () => {
  const object = pod('late', busybox(['sleep', '600']), {
    activeDeadlineSeconds: 10,
    terminationGracePeriodSeconds: 1,
  });
  const w = world([
    { atUs: 2 * S, object },
    { atUs: 25 * S, delete: 'late' },
  ]);
  w.run(20 * S);
  expect(w.last().status).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' });
  w.run(35 * S);
  expect(w.objects.has('/api/v1/namespaces/default/pods/late')).toBe(false);
});
