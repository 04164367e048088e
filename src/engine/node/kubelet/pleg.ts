/**
 * The Pod lifecycle event generator: every second the kubelet lists what the runtime has. A listing that could tell nothing new is not
 * made: the next tick after a container ended is the one that lists. Models pleg/generic.go.
 */
import { stateWith } from './draft.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { CriContainer, CriSandbox } from '../../wires/cri.ts';
import { call, withPod } from './cri-calls.ts';
import { noteContainer, syncPod } from './pod-worker.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';

const PERIOD_IN_US = 1_000_000;

/** Time until this kubelet's next tick; kubelets do not tick together. */
function untilTick({ config, context }: Env): number {
  let offset = 0;
  for (let i = 0; i < config.node.length; i += 1)
    offset = (offset * 31 + config.node.charCodeAt(i) * 7919) % PERIOD_IN_US;
  return PERIOD_IN_US - ((context.nowUs - offset + PERIOD_IN_US) % PERIOD_IN_US);
}

/** A container of this Pod ended by itself: the next tick will find it. */
export function containerStopped(state: KubeletState, uid: string, env: Env): KubeletState {
  if (state.dirty.size === 0) env.context.timer({ name: 'pleg', afterInUs: untilTick(env) });
  // The listing's causes lead only to the Pod that set the timer.
  const cause = state.dirty.get(uid) ?? (state.dirty.size === 0 ? 0 : env.context.cause);
  return stateWith(state, { dirty: state.dirty.with(uid, cause) });
}

/** The tick: lists sandboxes and containers. */
export function relist(state: KubeletState, env: Env): KubeletState {
  const next = call(
    stateWith(state, { listed: { sandboxes: null, containers: null } }),
    { method: 'ListPodSandbox' },
    { for: 'list-sandboxes' },
    env,
  );
  return call(next, { method: 'ListContainers' }, { for: 'list-containers' }, env);
}

/** The worker's running containers that have been removed behind its back, as with `crictl rm -f`. */
function vanishedContainers(
  worker: PodWorker,
  listed: readonly CriContainer[],
  { context }: Env,
): readonly CriContainer[] {
  return worker.containers.flatMap(({ live }) =>
    live?.state !== 'RUNNING' || listed.some(({ id }) => id === live.id)
      ? []
      : {
          ...live,
          state: 'EXITED' as const,
          finishedAtUs: context.nowUs,
          exitCode: 137,
          reason: 'ContainerStatusUnknown',
        },
  );
}

/** Notes that the sandbox of a running Pod has been stopped or removed, so that the next sync creates another. */
function withLostSandbox(worker: PodWorker, listed: readonly CriSandbox[]): PodWorker {
  const { sandbox, containers } = worker;
  if (sandbox?.state !== 'READY' || !containers.some(({ live }) => live?.state === 'RUNNING')) return worker;
  const isReady = listed.some(({ id, state }) => id === sandbox.id && state === 'READY');
  return isReady ? worker : { ...worker, sandbox: { ...sandbox, state: 'NOTREADY' } };
}

/** Syncs the Pods in which something has ended, once both lists have arrived. */
export function onRelisted(
  state: KubeletState,
  sandboxes: readonly CriSandbox[],
  containers: readonly CriContainer[],
  env: Env,
): KubeletState {
  let next: KubeletState = stateWith(state, { dirty: SortedMap.empty() });
  for (const [uid, cause] of state.dirty) {
    const worker = next.pods.get(uid);
    if (!worker) continue;
    env.context.withCause(cause, () => {
      const isEnding = worker.value.startsWith('Terminat');
      let now = isEnding ? worker : withLostSandbox(worker, sandboxes);
      for (const live of [...(isEnding ? [] : vanishedContainers(worker, containers, env)), ...containers]) {
        if (live.podUid !== uid) continue;
        const noted = noteContainer(next, now, live, env);
        next = noted.state;
        now = noted.worker;
      }
      next = syncPod(withPod(next, now), uid, env);
    });
  }
  return next;
}

/** After a start of the kubelet: what runs already, by Pod. */
export function recoverRunningPods(
  sandboxes: readonly CriSandbox[],
  containers: readonly CriContainer[],
): KubeletState['found'] {
  let found: KubeletState['found'] = SortedMap.empty();
  for (const sandbox of sandboxes) {
    const before = found.get(sandbox.podUid);
    if (before && before.sandbox.createdAtUs > sandbox.createdAtUs) continue;
    found = found.with(sandbox.podUid, {
      sandbox,
      containers: containers.filter((c) => c.sandbox === sandbox.id).sort((a, b) => a.attempt - b.attempt),
    });
  }
  return found;
}
