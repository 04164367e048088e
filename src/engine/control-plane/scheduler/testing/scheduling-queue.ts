/** One case of `scheduling-queue`: the order of the active queue, or how long a Pod rests after it failed. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { podInfoOf } from '../../../../scheduling/framework/pod-info.ts';
import {
  backoffInUs,
  createQueue,
  enqueue,
  newQueuedPod,
  popPod,
  putInBackoff,
  type SchedulingQueue,
} from '../queue.ts';

interface Order {
  readonly op: 'order';
  readonly queued: readonly { readonly pod: Pod; readonly queuedAtSecond: number }[];
}

interface Backoff {
  readonly op: 'backoff';
  readonly rejectedByPlugin: boolean;
  readonly unschedulableCountBefore: number;
  readonly consecutiveErrorsBefore: number;
  readonly initialSeconds: number;
  readonly maxSeconds: number;
}

const SECOND = 1_000_000;

function drain(queue: SchedulingQueue): readonly string[] {
  const popped = popPod(queue);
  return popped === null ? [] : [popped.queued.info.pod.metadata.name ?? '', ...drain(popped.queue)];
}

const LONELY: Pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'p', namespace: 'default' },
  spec: { containers: [] },
};

export function playQueue(input: Order | Backoff): object {
  if (input.op === 'order') {
    const queue = input.queued.reduce((all, { pod, queuedAtSecond }) => {
      const atUs = queuedAtSecond * SECOND;
      return enqueue(all, newQueuedPod(podInfoOf(pod), atUs, 1), atUs);
    }, createQueue());
    return { order: drain(queue) };
  }
  const errors = input.rejectedByPlugin ? 0 : input.consecutiveErrorsBefore + 1;
  const failures = input.rejectedByPlugin ? input.unschedulableCountBefore + 1 : errors;
  const restInUs = backoffInUs(failures, input.initialSeconds * SECOND, input.maxSeconds * SECOND);
  const resting = { ...newQueuedPod(podInfoOf(LONELY), 0, 1), errors, untilUs: restInUs };
  const queue = putInBackoff(createQueue(), resting);
  return {
    inActive: queue.active.size,
    inBackoff: queue.backoff.size,
    unschedulable: queue.unschedulable.size,
    waitSeconds: (queue.backoff.get('default/p')?.untilUs ?? 0) / SECOND,
  };
}
