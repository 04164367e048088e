import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import { podInfoOf } from '../../../scheduling/framework/pod-info.ts';
import {
  backoffInUs,
  createQueue,
  enqueue,
  newQueuedPod,
  popPod,
  putInBackoff,
  backoffUntilUs,
} from './queue.ts';

function pod(name: string, priority = 0, gates: readonly string[] = []): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default' },
    spec: { priority, containers: [], schedulingGates: gates.map((gate) => ({ name: gate })) },
  };
}

function drain(queue: ReturnType<typeof createQueue>): string[] {
  const names: string[] = [];
  for (let popped = popPod(queue); popped; popped = popPod(popped.queue))
    names.push(popped.queued.info.pod.metadata.name ?? '');
  return names;
}

describe('the scheduling queue', () => {
  it('gives the highest priority first, then the Pod that waits longest', () => {
    let queue = createQueue();
    for (const [name, priority, atUs] of [
      ['a', 0, 10],
      ['b', 5, 20],
      ['c', 5, 15],
      ['d', -3, 1],
    ] as const) {
      queue = enqueue(queue, newQueuedPod(podInfoOf(pod(name, priority)), atUs, 1), atUs);
    }
    expect(drain(queue)).toEqual(['c', 'b', 'a', 'd']);
  });

  it('holds a Pod with scheduling gates', () => {
    const queue = enqueue(createQueue(), newQueuedPod(podInfoOf(pod('a', 0, ['example.com/wait'])), 0, 1), 0);
    expect(popPod(queue)).toBeNull();
    expect(queue.unschedulable.get('default/a')?.reasons).toEqual(['example.com/wait']);
  });

  it('does not let a Pod rest when nothing else is to be done, unless its binding failed', () => {
    const rested = { ...newQueuedPod(podInfoOf(pod('a')), 0, 1), untilUs: 5_000_000 };
    expect(popPod(putInBackoff(createQueue(), rested))?.queued.info.key).toBe('default/a');
    expect(popPod(putInBackoff(createQueue(), { ...rested, errors: 1 }))).toBeNull();
  });

  it('doubles the back-off from 1 s to 10 s', () => {
    expect([1, 2, 3, 4, 5, 6].map((failures) => backoffInUs(failures) / 1e6)).toEqual([1, 2, 4, 8, 10, 10]);
  });

  it('reckons rests in whole seconds: what ends within one is over with the next', () => {
    expect([4_000_000, 4_600_000, 4_999_999].map((sinceUs) => backoffUntilUs(sinceUs, 1))).toEqual([
      6_000_000, 6_000_000, 6_000_000,
    ]);
  });

  it('takes the more important of two Pods whose rests end in the same second', () => {
    const rested = (name: string, priority: number, sinceUs: number) => ({
      ...newQueuedPod(podInfoOf(pod(name, priority)), sinceUs, 1),
      untilUs: 6_000_000,
    });
    expect(
      drain([rested('a', 0, 1), rested('b', 5, 3), rested('c', 5, 2)].reduce(putInBackoff, createQueue())),
    ).toEqual(['c', 'b', 'a']);
  });
});
