/** A Pod's sandbox is not ready any more: its containers end, and the next sync makes another one. Models kuberuntime_manager.go computePodActions and killPod. */
import type { CriSandbox } from '../../wires/cri.ts';
import { call, withPod } from './cri-calls.ts';
import { draftOfWorker } from './draft.ts';
import { podEvent } from './events.ts';
import type { ContainerView, Env, KubeletState, PodWorker } from './types.ts';

/** What a listing says of the sandboxes of Pods in which something ended. */
export function noteSandboxes(state: KubeletState, sandboxes: readonly CriSandbox[], env: Env): KubeletState {
  let next = state;
  for (const sandbox of sandboxes) {
    if (sandbox.hasNetwork !== true || !state.dirty.has(sandbox.podUid)) continue;
    const worker = next.pods.get(sandbox.podUid);
    if (worker?.sandbox?.id !== sandbox.id || worker.sandbox.state !== 'READY') continue;
    const changed = draftOfWorker(worker);
    changed.sandbox = sandbox;
    const message = 'Pod sandbox changed, it will be killed and re-created.';
    next = podEvent(withPod(next, changed), changed, 'Normal', 'SandboxChanged', message, env);
  }
  return next;
}

/** A container that still runs in a sandbox which is not ready. */
export function leftRunning({ sandbox, containers }: PodWorker): ContainerView | undefined {
  if (sandbox?.hasNetwork !== true) return undefined;
  return containers.find(({ live, ending }) => live?.state === 'RUNNING' && ending === null);
}

/** Takes the old sandbox's network away before there is another one. */
export function stopChangedSandbox(state: KubeletState, { sandbox, key }: PodWorker, env: Env): KubeletState {
  if (sandbox?.hasNetwork !== true) return state;
  return call(state, { method: 'StopPodSandbox', sandbox: sandbox.id }, { for: 'remove' }, env, { pod: key });
}
