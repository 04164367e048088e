/** The end of a Pod: TerminatingPod stops containers and sandbox, TerminatedPod cleans up. Models kubelet.go SyncTerminatingPod and SyncTerminatedPod. */
import { stateWith } from './draft.ts';
import type { CriResponse } from '../../wires/cri.ts';
import { countRequests } from './admission.ts';
import { advanceKill, beginKill, onEndingAnswer, shortenKill } from './container-kill.ts';
import { callFor, withContainerView, withPod } from './cri-calls.ts';
import { podStatus } from './pod-status.ts';
import { moveWorker } from './pod-worker.chart.ts';
import { expectFreeResources } from './resize.ts';
import { enqueue, setStatus } from './status-manager.ts';
import type { CriPurpose, Env, KubeletState, PodWorker } from './types.ts';

/** Unmounting and the removal of the cgroup are waited for. */
const CLEANUP_IN_US = 850_000;
const GC_PERIOD_IN_US = 60_000_000;

/** Whether the Pod is to go: deleted, or gone from the API already. */
export function shouldTerminate(worker: PodWorker): boolean {
  return worker.deleted || Boolean(worker.pod.metadata.deletionTimestamp);
}

/** Whether the worker has to end its containers, although the API may keep the Pod. */
export const mustEnd = (worker: PodWorker) => worker.evicted !== null || shouldTerminate(worker);

/** Steps that a kill need not wait for. */
const INTERRUPTIBLE: readonly PodWorker['step']['at'][] = [
  'idle',
  'volumes',
  'pull',
  'replace',
  'post-start',
];
const isInterruptible = (worker: PodWorker) => INTERRUPTIBLE.includes(worker.step.at);

/** Never less than a second: calculateEffectiveGracePeriod. */
function graceOf(worker: PodWorker): number {
  const { metadata, spec } = worker.pod;
  if (worker.evicted?.reason === 'Evicted') return 1;
  return Math.max(1, metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30);
}

/** Tells the worker to terminate. What it is doing with the runtime is let finish first. */
export function terminate(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  if (!isInterruptible(worker)) return withPod(state, { ...worker, again: true });
  const { context } = env;
  context.cancel(`mount/${worker.uid}`);
  context.cancel(`resync/${worker.uid}`);
  const ending = moveWorker(worker, 'terminate', env);
  const busy: PodWorker = { ...ending, step: { at: 'kill' }, graceInSeconds: graceOf(worker) };
  let next = setStatus(withPod(state, busy), busy, podStatus(busy, env), env);
  const running = busy.containers.filter((view) => view.live?.state === 'RUNNING');
  for (const { name, ending: begun } of running) {
    const now = next.pods.get(worker.uid) as PodWorker;
    if (!begun) next = beginKill(next, now, name, busy.graceInSeconds, `Stopping container ${name}`, env);
  }
  return running.length > 0
    ? advanceKill(next, worker.uid, env)
    : stopSandbox(next, next.pods.get(worker.uid) as PodWorker, env);
}

/** A second deletion may shorten the grace period of a kill that is under way. */
export function shortenGracePeriod(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  const graceInSeconds = graceOf(worker);
  if (worker.step.at !== 'kill' || graceInSeconds >= worker.graceInSeconds) return state;
  return shortenKill(withPod(state, { ...worker, graceInSeconds }), worker.uid, graceInSeconds, env);
}

function stopSandbox(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  if (worker.sandbox?.state !== 'READY') return sandboxStopped(state, worker, env);
  const busy = moveWorker({ ...worker, step: { at: 'stop-sandbox' } }, 'sandbox', env);
  return callFor(withPod(state, busy), busy, { method: 'StopPodSandbox', sandbox: worker.sandbox.id }, env);
}

/** Nothing runs any more: the last status, then the clean-up. */
function sandboxStopped(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  const sandbox = worker.sandbox ? { ...worker.sandbox, state: 'NOTREADY' as const } : null;
  const dead = moveWorker({ ...worker, sandbox, step: { at: 'cleanup' } }, 'terminated', env);
  // Its room is free from here on (pod_workers.go completeTerminating): the scheduler sees the last status and sends the next Pod at once.
  const freed = release(state, dead);
  expectFreeResources(freed, env);
  const told = setStatus(freed, freed.pods.get(worker.uid) ?? dead, podStatus(dead, env, true), env);
  env.context.timer({
    name: `cleanup/${worker.uid}`,
    afterInUs: env.context.work(env.context.random.jitterInUs(CLEANUP_IN_US, 0.15)),
    data: worker.uid,
  });
  return told;
}

/** Without the runtime, the containers keep running and the Pod stays Terminating. The first sync after its return tries again. */
function suspendKill(state: KubeletState, worker: PodWorker, { context }: Env): KubeletState {
  for (const { name } of worker.containers) context.cancel(`hook/${worker.uid}/${name}`);
  const containers = worker.containers.map((view) => ({ ...view, ending: null }));
  return withPod(state, { ...worker, containers, step: { at: 'idle' } });
}

export const isKillSuspended = ({ value, step }: PodWorker): boolean =>
  value.startsWith('TerminatingPod') && step.at === 'idle';

/** The answer to a call made while the Pod is being ended. */
export function onKillAnswer(
  state: KubeletState,
  worker: PodWorker,
  purpose: Extract<CriPurpose, { for: 'worker' }>,
  answer: CriResponse | { readonly method: 'lost' },
  env: Env,
): KubeletState {
  const { step } = worker;
  // cri-dockerd still answers while dockerd is down, with an error.
  if (answer.method === 'lost' || (answer.method === 'error' && !state.agent.runtimeReady))
    return suspendKill(state, worker, env);
  if (step.at === 'stop-sandbox')
    return purpose.what === 'StopPodSandbox' ? sandboxStopped(state, worker, env) : state;
  if (step.at !== 'kill') return state;
  const { state: told, over } = onEndingAnswer(state, worker, purpose, answer, env);
  if (!over) return told;
  const live = answer.method === 'ContainerStatus' ? answer.container : null;
  const next = withContainerView(worker, purpose.container, live ? { live, ending: null } : { ending: null });
  return next.containers.some((view) => view.ending)
    ? advanceKill(withPod(told, next), worker.uid, env)
    : stopSandbox(withPod(told, next), next, env);
}

/** TerminatedPod: volumes and cgroup are gone; the API server may forget the Pod. */
export function onCleanedUp(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker) return state;
  const done: PodWorker = { ...moveWorker(worker, 'finished', env), terminated: true, step: { at: 'idle' } };
  const freed = release(state, done);
  return worker.deleted ? forget(freed, uid, env) : enqueue(freed, uid, env);
}

/** Gives back what the Pod had of the node. */
export function release(state: KubeletState, worker: PodWorker): KubeletState {
  if (!worker.counted) return withPod(state, worker);
  const next = countRequests(state, worker.pod, -1);
  return withPod(next, { ...worker, counted: false });
}

/** The API object is gone and nothing runs: the worker ends, its remains wait for the garbage collector. */
export function forget(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker) return state;
  const freed = release(state, worker);
  const pods = freed.pods.without(uid);
  if (!worker.sandbox) return stateWith(freed, { pods });
  if (freed.garbage.length === 0) env.context.timer({ name: 'gc', afterInUs: GC_PERIOD_IN_US });
  return stateWith(freed, { pods, garbage: [...freed.garbage, worker.sandbox.id] });
}
