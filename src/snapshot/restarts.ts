/** Restarts of a machine or its container runtime, which end every container on the node at once. */
import { groupBy } from '../base/collections/group-by.ts';
import { secondsSince } from '../diagnosis/objects.ts';
import { perSnapshot, type Snapshot } from '../diagnosis/snapshot.ts';
import { isPodActive } from '../kube/pods/pod-status.ts';
import type { Event } from '../kube/types/event.ts';
import type { ContainerStatus, Pod } from '../kube/types/pod.ts';
import { workloadOf } from '../scheduling/owners.ts';

/** A shutdown gives each container its grace period. */
const SHUTDOWN_IN_SECONDS = 30;
/** Programs that start before the API server or the network may exit once more. */
const BOOT_IN_SECONDS = 180;
/** Two crash loops with shorter runs often end together by chance. */
const RUN_MIN_IN_SECONDS = 60;

/** In seconds before the snapshot. */
interface Restart {
  readonly stopped: number;
  readonly started: number;
}

export const containerStatusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

const rebootedNodesIn = perSnapshot(({ objects }) => {
  const reboots = objects.list<Event>('events').filter(({ object }) => object.reason === 'Rebooted');
  return new Set(reboots.map(({ object }) => object.involvedObject.name));
});

function restartOf(node: string, pods: readonly Pod[], snapshot: Snapshot): Restart | undefined {
  const ago = (time: string | null | undefined) => secondsSince(time, snapshot);
  const running = pods.flatMap((pod) =>
    containerStatusesOf(pod).flatMap(({ state, lastState }) =>
      state?.running ? { pod, started: ago(state.running.startedAt), exit: lastState?.terminated } : [],
    ),
  );
  // No container survives a restart, so the oldest one has started after it.
  const started = Math.max(...running.map((one) => one.started));
  const exits = running
    .flatMap(({ pod, exit }) =>
      exit && ago(exit.startedAt) - ago(exit.finishedAt) > RUN_MIN_IN_SECONDS && exit.reason !== 'OOMKilled'
        ? { pod, at: ago(exit.finishedAt) }
        : [],
    )
    .filter(({ at }) => at >= started);
  const last = Math.min(...exits.map(({ at }) => at));
  const together = exits.filter(({ at }) => at - last <= SHUTDOWN_IN_SECONDS);
  // The replicas of one workload may fail together for a reason of their own.
  const workloads = new Set(together.map(({ pod }) => workloadOf(snapshot.objects, pod)));
  const isRestart = workloads.size >= (rebootedNodesIn(snapshot).has(node) ? 1 : 2);
  return isRestart ? { stopped: last + SHUTDOWN_IN_SECONDS, started } : undefined;
}

/** The latest restart of each node that shows one. */
export const restartsIn = perSnapshot((snapshot): ReadonlyMap<string, Restart> => {
  const pods = snapshot.objects.list<Pod>('pods').map(({ object }) => object);
  const byNode = groupBy(pods.filter(isPodActive), ({ spec }) => spec.nodeName ?? '');
  return new Map(
    [...byNode].flatMap(([node, own]) => {
      const restart = restartOf(node, own, snapshot);
      return restart ? [[node, restart] as const] : [];
    }),
  );
});

/** The container last exited with its node, or while the node was starting, and has come back. */
export function isBackAfterRestart(pod: Pod, status: ContainerStatus, snapshot: Snapshot): boolean {
  const restart = restartsIn(snapshot).get(pod.spec.nodeName ?? '');
  const exit = status.lastState?.terminated;
  if (!restart || !exit || !status.state?.running || exit.reason === 'OOMKilled') return false;
  const at = secondsSince(exit.finishedAt, snapshot);
  return at <= restart.stopped && at >= restart.started - (status.ready ? BOOT_IN_SECONDS : 0);
}
