/** The end of one container: its preStop hook, its turn among the others, SIGTERM. Models kuberuntime_container.go killContainer and kuberuntime_termination_order.go. */
import type { ProbeHandler } from '../../../kube/types/pod.ts';
import type { CriResponse } from '../../wires/cri.ts';
import { callFor, withContainerView, withPod } from './cri-calls.ts';
import { dial } from './dialer.ts';
import { podEvent } from './events.ts';
import { targetOf } from './handlers.ts';
import { containerSpec, isLongRunning } from './pod-status.ts';
import type { ContainerView, CriPurpose, Env, KubeletState, PodWorker } from './types.ts';

/** No container gets less than this between SIGTERM and SIGKILL. */
export const GRACE_MIN_IN_SECONDS = 2;
const SECOND = 1_000_000;

const viewOf = (worker: PodWorker, name: string) =>
  worker.containers.find((view) => view.name === name) as ContainerView;

function hookTimer(worker: PodWorker, name: string, afterInUs: number, { context }: Env): void {
  context.timer({ name: `hook/${worker.uid}/${name}`, afterInUs, data: `${worker.uid}/${name}` });
}

/** Runs a lifecycle hook. Null for one that only sleeps. */
export function callHook(
  state: KubeletState,
  worker: PodWorker,
  view: ContainerView,
  hook: ProbeHandler,
  env: Env,
): KubeletState | null {
  const given = targetOf(worker, view.name, hook, env);
  if (!given) return null;
  const target = given.by === 'http' ? { ...given, isHook: true as const } : given;
  if (target.by !== 'exec' && env.config.kernel !== undefined)
    return dial(
      state,
      target,
      30,
      { for: 'worker', uid: worker.uid, what: 'Probe', container: view.name },
      env,
    );
  const container = view.live?.id ?? '';
  const request =
    target.by === 'exec'
      ? {
          method: 'ExecSync' as const,
          container,
          command: target.command,
          stdin: '',
          timeoutInSeconds: 0,
          isHook: true as const,
        }
      : { method: 'Probe' as const, container, target, timeoutInSeconds: 30, follow: false };
  return callFor(state, worker, request, env, view.name);
}

/** Whether a hook did what it was asked. */
export function hookSucceeded(answer: CriResponse): boolean {
  if (answer.method === 'ExecSync') return answer.exitCode === 0;
  return answer.method === 'Probe' && answer.ok;
}

/** Begins to end a running container. `why` is the Event's text. */
export function beginKill(
  state: KubeletState,
  worker: PodWorker,
  name: string,
  graceInSeconds: number,
  why: string,
  env: Env,
): KubeletState {
  const view = viewOf(worker, name);
  const told = podEvent(state, worker, 'Normal', 'Killing', why, env, name);
  const hook = graceInSeconds > 0 ? containerSpec(worker, name).lifecycle?.preStop : undefined;
  const phase = hook ? 'hook' : 'turn';
  const ending = { phase, sinceUs: env.context.nowUs, graceInSeconds } as const;
  const now = withContainerView(worker, name, { ending });
  const next = withPod(told, now);
  if (!hook) return next;
  const called = callHook(next, now, view, hook, env);
  const limit = called ? graceInSeconds : Math.min(graceInSeconds, hook.sleep?.seconds ?? 0);
  hookTimer(worker, name, limit * SECOND, env);
  return called ?? next;
}

/** A sidecar ends after all main containers, and after the sidecars that were started later. */
function isItsTurn(worker: PodWorker, view: ContainerView): boolean {
  if (view.kind !== 'sidecar' || worker.step.at !== 'kill') return true;
  const at = worker.containers.indexOf(view);
  return worker.containers.every((other, i) => i <= at || !isLongRunning(other) || other.ending === null);
}

function remainingSeconds({ ending }: ContainerView, nowUs: number): number {
  if (!ending) return 0;
  return ending.graceInSeconds - Math.floor((nowUs - ending.sinceUs) / SECOND);
}

function stop(state: KubeletState, worker: PodWorker, view: ContainerView, env: Env): KubeletState {
  const timeoutInSeconds = Math.max(GRACE_MIN_IN_SECONDS, remainingSeconds(view, env.context.nowUs));
  env.context.cancel(`hook/${worker.uid}/${view.name}`);
  const ending = view.ending && { ...view.ending, phase: 'stop' as const };
  const now = withContainerView(worker, view.name, { ending });
  const request = { method: 'StopContainer' as const, container: view.live?.id ?? '', timeoutInSeconds };
  return callFor(withPod(state, now), now, request, env, view.name);
}

/** Tells those containers to stop whose turn has come. */
export function advanceKill(state: KubeletState, uid: string, env: Env): KubeletState {
  let next = state;
  const worker = state.pods.get(uid);
  for (const { name } of worker?.containers ?? []) {
    const now = next.pods.get(uid) as PodWorker;
    const view = viewOf(now, name);
    if (view.ending?.phase !== 'turn') continue;
    const left = remainingSeconds(view, env.context.nowUs);
    if (isItsTurn(now, view) || left <= 0) next = stop(next, now, view, env);
    else hookTimer(now, name, left * SECOND, env);
  }
  return next;
}

/** A hook slept long enough, or has used up the grace period, or a sidecar has waited for all of it. */
export function onHookTimer(state: KubeletState, key: string, env: Env): KubeletState {
  const [uid = '', name = ''] = key.split('/');
  const worker = state.pods.get(uid);
  const ending = worker?.containers.find((view) => view.name === name)?.ending;
  if (!worker || !ending || ending.phase === 'stop') return state;
  const now = withContainerView(worker, name, { ending: { ...ending, phase: 'turn' } });
  return advanceKill(withPod(state, now), uid, env);
}

/** A second deletion may leave less time. */
export function shortenKill(
  state: KubeletState,
  uid: string,
  graceInSeconds: number,
  env: Env,
): KubeletState {
  let next = state;
  for (const { name, ending } of state.pods.get(uid)?.containers ?? []) {
    if (!ending || ending.graceInSeconds <= graceInSeconds) continue;
    const worker = next.pods.get(uid) as PodWorker;
    // From the second deletion on, the shorter time counts anew.
    const shorter = { ...ending, sinceUs: env.context.nowUs, graceInSeconds };
    const now = withContainerView(worker, name, { ending: shorter });
    next = withPod(next, now);
    if (ending.phase === 'stop') next = stop(next, now, viewOf(now, name), env);
    else if (ending.phase === 'hook') hookTimer(now, name, graceInSeconds * SECOND, env);
  }
  return advanceKill(next, uid, env);
}

/** The answer to a call that ends a container: `over` once the container is known to have ended. */
export function onEndingAnswer(
  state: KubeletState,
  worker: PodWorker,
  purpose: Extract<CriPurpose, { for: 'worker' }>,
  answer: CriResponse,
  env: Env,
): { readonly state: KubeletState; readonly over: boolean } {
  const view = worker.containers.find(({ name }) => name === purpose.container);
  if (!view?.ending) return { state, over: false };
  if (purpose.what === 'StopContainer') {
    const request = { method: 'ContainerStatus' as const, container: view.live?.id ?? '' };
    return { state: callFor(state, worker, request, env, view.name), over: false };
  }
  if (purpose.what === 'ContainerStatus') return { state, over: true };
  if (view.ending.phase !== 'hook') return { state, over: false };
  const told = hookSucceeded(answer)
    ? state
    : podEvent(state, worker, 'Warning', 'FailedPreStopHook', 'PreStopHook failed', env, view.name);
  return { state: onHookTimer(told, `${worker.uid}/${view.name}`, env), over: false };
}
