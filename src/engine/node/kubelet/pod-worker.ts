/** A Pod worker: one sync at a time, one call of the runtime at a time. Models pod_workers.go, kubelet.go SyncPod and kuberuntime_manager.go SyncPod. */
import { logSyncErrors } from './journal.ts';
import type { CriContainer, CriImage, CriResponse, CriSandbox } from '../../wires/cri.ts';
import {
  advanceKill,
  beginKill,
  callHook,
  hookSucceeded,
  onEndingAnswer,
  onHookTimer,
} from './container-kill.ts';
import { runtimeIdOf } from './container-id.ts';
import { backOff, criSpec, needsSandbox, nextContainer, reasonToReplace } from './container-start.ts';
import { leftRunning, stopChangedSandbox } from './changed-sandbox.ts';
import { call, callFor, withContainerView, withPod } from './cri-calls.ts';
import { atStep, draftOfWorker, stateWith } from './draft.ts';
import { podEvent } from './events.ts';
import {
  imageNameError,
  onImageStatus,
  onPulled,
  onPullFailed,
  pumpPulls,
  refuseName,
  retryInUs,
  warnOfPullSecrets,
} from './image-puller.ts';
import { NETWORK_NOT_READY } from './node-status.ts';
import { isKillSuspended, mustEnd, onKillAnswer, terminate } from './pod-kill.ts';
import { containerSpec, phaseOf, podStatus, terminatedState } from './pod-status.ts';
import { moveWorker } from './pod-worker.chart.ts';
import { armProbes, endProbes, fatalFailureOf, freshProbes } from './prober.ts';
import { completeResize, onContainerUpdated, updateNextContainer } from './resize.ts';
import { sandboxConfigOf } from './sandbox-config.ts';
import { setStatus } from './status-manager.ts';
import type { ContainerView, CriPurpose, Env, KubeletState, PodWorker } from './types.ts';
import { beginMounts, pollMounts, remount } from './volumes.ts';

type Answer = CriResponse | { readonly method: 'lost' };
/** After StartContainer the kubelet looks at the container as soon as its worker comes round. */
const INSPECT_IN_US = 12_000;

const IDLE: PodWorker['step'] = { at: 'idle' };

const isTerminal = (phase: string) => phase === 'Succeeded' || phase === 'Failed';

/** Begins a sync, or notes that one is wanted when one is under way. */
export function syncPod(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker || worker.terminated || worker.rejected) return state;
  if (isKillSuspended(worker) && state.agent.runtimeReady) return terminate(state, worker, env);
  if (worker.value.startsWith('Terminat') || worker.value === 'Admitting') return state;
  if (mustEnd(worker)) return terminate(state, worker, env);
  // Containers that were adopted keep running while a volume is stuck, so their status must not wait for it.
  if (worker.step.at === 'volumes' && worker.sandbox !== null)
    return setStatus(state, { ...worker, again: true }, podStatus(worker, env), env);
  if (worker.step.at !== 'idle') {
    if (worker.again) return state;
    const later = draftOfWorker(worker);
    later.again = true;
    return withPod(state, later);
  }
  return beginSync(worker.resizing === null ? state : completeResize(state, worker, env), uid, env);
}

function beginSync(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid) as PodWorker;
  env.context.cancel(`resync/${uid}`);
  const ip = worker.sandbox?.state === 'READY' ? worker.sandbox.ip : worker.ip;
  const fresh = draftOfWorker(worker);
  fresh.ip = ip;
  fresh.again = false;
  fresh.retryInUs = 0;
  fresh.tried = [];
  const status = podStatus(fresh, env);
  const told = setStatus(state, fresh, status, env);
  const now = told.pods.get(uid) as PodWorker;
  if (isTerminal(phaseOf(now, false)) || mainsAreDone(now)) return terminate(told, now, env);
  const remounted = remount(told, uid, env);
  return proceed(remounted, remounted.pods.get(uid) as PodWorker, env);
}

/** The main containers have ended for good; only sidecars may be left. */
function mainsAreDone(worker: PodWorker): boolean {
  const mains = worker.containers.filter((view) => view.kind === 'main');
  return mains.every((view) => view.live?.state === 'EXITED') && !needsSandbox(worker);
}

/** Takes the next step of the sync: volumes, sandbox, one container after the other, and at last the end. */
function proceed(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  if (mustEnd(worker)) return terminate(state, atStep(worker, IDLE), env);
  if (!worker.mounted) {
    const begun = beginMounts(state, moveWorker(worker, 'volumes', env), env);
    const after = begun.pods.get(worker.uid) as PodWorker;
    return after.mounted ? proceed(begun, after, env) : begun;
  }
  const left = leftRunning(worker);
  if (left) {
    const reason = { why: `Stopping container ${left.name}`, restart: false };
    const graceInSeconds = worker.pod.spec.terminationGracePeriodSeconds ?? 30;
    return replace(state, worker, left.name, { ...reason, graceInSeconds }, env);
  }
  if (worker.sandbox?.state !== 'READY' && needsSandbox(worker)) return runSandbox(state, worker, env);
  for (const view of worker.containers) {
    const reason = reasonToReplace(worker, view);
    if (reason) return replace(state, worker, view.name, reason, env);
  }
  const view = nextContainer(worker);
  if (!view) return updateNextContainer(state, worker, env) ?? finishSync(state, worker, env);
  const trying = draftOfWorker(worker);
  trying.tried = [...worker.tried, view.name];
  const tried = moveWorker(trying, 'containers', env);
  return beginContainer(withPod(state, tried), tried, view, env);
}

/** Ends a container that is to run no longer as it is; its next attempt follows in the same sync. */
function replace(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  { why, restart, graceInSeconds }: NonNullable<ReturnType<typeof reasonToReplace>>,
  env: Env,
): KubeletState {
  const busy = moveWorker(atStep(worker, { at: 'replace', container, restart }), 'containers', env);
  const text = restart ? `${why}, will be restarted` : why;
  return advanceKill(
    beginKill(withPod(state, busy), busy, container, graceInSeconds, text, env),
    worker.uid,
    env,
  );
}

function onReplaceAnswer(
  state: KubeletState,
  worker: PodWorker,
  step: Extract<PodWorker['step'], { at: 'replace' }>,
  purpose: Extract<CriPurpose, { for: 'worker' }>,
  answer: CriResponse,
  env: Env,
): KubeletState {
  const { state: told, over } = onEndingAnswer(state, worker, purpose, answer, env);
  if (!over) return told;
  const ended = withContainerView(worker, step.container, { ending: null, isReplaced: step.restart });
  const live = answer.method === 'ContainerStatus' ? answer.container : null;
  const noted = live ? noteContainer(told, ended, live, env) : { state: told, worker: ended };
  const now = draftOfWorker(noted.worker);
  now.step = IDLE;
  now.again = true;
  return proceed(withPod(noted.state, now), now, env);
}

function finishSync(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  const resting = draftOfWorker(worker);
  resting.step = IDLE;
  resting.again = false;
  const idle = moveWorker(resting, 'done', env);
  if (worker.again) return syncPod(withPod(state, idle), worker.uid, env);
  if (worker.retryInUs > 0) {
    logSyncErrors(worker, env);
    env.context.timer({ name: `resync/${worker.uid}`, afterInUs: worker.retryInUs, data: worker.uid });
  }
  return withPod(state, idle);
}

function runSandbox(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  if (!state.agent.networkReady && !worker.pod.spec.hostNetwork) {
    const waiting = moveWorker(worker, 'sandbox', env);
    const message = `network is not ready: ${NETWORK_NOT_READY}`;
    const told = podEvent(state, waiting, 'Warning', 'NetworkNotReady', message, env);
    return finishSync(told, { ...waiting, retryInUs: retryInUs(waiting, env) }, env);
  }
  const config = sandboxConfigOf(state, worker, env);
  if ('error' in config) return failSandbox(state, moveWorker(worker, 'sandbox', env), config.error, env);
  const starting = draftOfWorker(worker);
  starting.step = { at: 'sandbox' };
  starting.sandboxAttempt += 1;
  const busy = moveWorker(starting, 'sandbox', env);
  let told = stopChangedSandbox(withPod(state, busy), worker, env);
  for (const [reason, message] of config.warnings)
    told = podEvent(told, busy, 'Warning', reason, message, env);
  return callFor(told, busy, config.request, env);
}

function failSandbox(state: KubeletState, worker: PodWorker, why: string, env: Env): KubeletState {
  const message = `Failed to create pod sandbox: ${why}`;
  const told = podEvent(state, worker, 'Warning', 'FailedCreatePodSandBox', message, env);
  return finishSync(told, { ...worker, retryInUs: retryInUs(worker, env) }, env);
}

function beginContainer(state: KubeletState, worker: PodWorker, view: ContainerView, env: Env): KubeletState {
  const { state: known, isWaiting } = backOff(warnOfPullSecrets(state, worker, env), worker, view, env);
  const now = known.pods.get(worker.uid) as PodWorker;
  if (isWaiting) return proceed(known, now, env);
  const { image = '', imagePullPolicy } = containerSpec(worker, view.name);
  const wrong = imageNameError(image, env);
  if (wrong !== '') {
    const { state: told } = refuseName(known, now, view.name, image, wrong, env);
    return proceed(told, told.pods.get(worker.uid) as PodWorker, env);
  }
  const busy = atStep(now, { at: 'image', container: view.name });
  // Whoever always pulls need not look before.
  if (imagePullPolicy === 'Always') return onImage(withPod(known, busy), busy, view.name, null, env);
  return callFor(withPod(known, busy), busy, { method: 'ImageStatus', image }, env, view.name);
}

function createContainer(
  state: KubeletState,
  worker: PodWorker,
  name: string,
  image: CriImage | null,
  env: Env,
): KubeletState {
  const view = worker.containers.find((c) => c.name === name) as ContainerView;
  const busy = moveWorker(atStep(worker, { at: 'create', container: name }), 'containers', env);
  const sandbox = worker.sandbox?.id ?? '';
  const spec = criSpec(state, busy, view, image, env);
  if ('error' in spec) return failStart(state, busy, name, 'CreateContainerConfigError', spec.error, env);
  return callFor(withPod(state, busy), busy, { method: 'CreateContainer', sandbox, spec }, env, name);
}

/** The answer to a call that a worker made. */
export function onWorkerAnswer(
  state: KubeletState,
  purpose: Extract<CriPurpose, { for: 'worker' }>,
  answer: Answer,
  env: Env,
): KubeletState {
  const worker = state.pods.get(purpose.uid);
  if (purpose.what === 'PullImage') return onPullAnswer(state, worker, answer, env);
  if (!worker) return state;
  if (worker.value.startsWith('TerminatingPod')) return onKillAnswer(state, worker, purpose, answer, env);
  if (answer.method === 'lost') return interrupted(state, worker, env);
  return onStep(state, worker, purpose, answer, env);
}

/** The runtime went away in the middle: the sync ends and is tried again. */
function interrupted(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  if (worker.step.at === 'idle' || worker.step.at === 'volumes') return state;
  const containers = worker.containers.map((view) => (view.ending ? { ...view, ending: null } : view));
  return finishSync(state, { ...worker, containers, again: false, retryInUs: retryInUs(worker, env) }, env);
}

function onStep(
  state: KubeletState,
  worker: PodWorker,
  purpose: Extract<CriPurpose, { for: 'worker' }>,
  answer: CriResponse,
  env: Env,
): KubeletState {
  switch (worker.step.at) {
    case 'sandbox':
      return onSandbox(state, worker, answer, env);
    case 'sandbox-status':
      return onSandboxStatus(state, worker, answer, env);
    case 'image':
      return answer.method === 'ImageStatus'
        ? onImage(state, worker, purpose.container, answer.image, env)
        : onFailure(state, worker, purpose.container, 'ImageInspectError', answer, env);
    case 'create':
      return answer.method === 'CreateContainer'
        ? onCreated(state, worker, purpose.container, answer.container, env)
        : onFailure(state, worker, purpose.container, 'CreateContainerError', answer, env);
    case 'resize': {
      const next = onContainerUpdated(state, worker, purpose.container, answer, env);
      return proceed(next, next.pods.get(worker.uid) as PodWorker, env);
    }
    case 'measure':
      return onMeasured(state, worker, worker.step, answer, env);
    case 'post-start':
      return onPostStart(state, worker, worker.step, hookSucceeded(answer), env);
    case 'replace':
      return onReplaceAnswer(state, worker, worker.step, purpose, answer, env);
    case 'start':
      return onStarted(state, worker, purpose.container, worker.step.id, answer, env);
    case 'inspect':
      if (answer.method === 'ContainerStatus')
        return onInspected(state, worker, purpose.container, answer.container, env);
      return purpose.what === 'StopContainer'
        ? inspect(state, worker, purpose.container, worker.step.id, env)
        : finishSync(state, worker, env);
    default:
      return state;
  }
}

function onSandbox(state: KubeletState, worker: PodWorker, answer: CriResponse, env: Env): KubeletState {
  if (answer.method !== 'RunPodSandbox') {
    const why = answer.method === 'error' ? `rpc error: code = ${answer.code} desc = ${answer.message}` : '';
    return failSandbox(state, worker, why, env);
  }
  const busy = draftOfWorker(worker);
  busy.sandbox = answer.sandbox;
  busy.step = { at: 'sandbox-status' };
  busy.again = true;
  return callFor(withPod(state, busy), busy, { method: 'PodSandboxStatus', sandbox: answer.sandbox.id }, env);
}

/** The sandbox has its address. That is told at once, the address itself only with the next sync. */
function onSandboxStatus(
  state: KubeletState,
  worker: PodWorker,
  answer: CriResponse,
  env: Env,
): KubeletState {
  const sandbox: CriSandbox | null = answer.method === 'PodSandboxStatus' ? answer.sandbox : worker.sandbox;
  const attached = draftOfWorker(worker);
  attached.sandbox = sandbox;
  attached.step = IDLE;
  const ready = moveWorker(attached, 'containers', env);
  const told = setStatus(state, ready, podStatus(ready, env), env);
  return proceed(told, told.pods.get(worker.uid) as PodWorker, env);
}

function onImage(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  image: CriImage | null,
  env: Env,
): KubeletState {
  const { state: told, next } = onImageStatus(state, worker, container, image, env);
  const now = told.pods.get(worker.uid) as PodWorker;
  if (next === 'pulling') return told;
  return next === 'create' ? createContainer(told, now, container, image, env) : proceed(told, now, env);
}

/** The pull that was under way is over, well or badly; the next in the queue begins. */
function onPullAnswer(
  state: KubeletState,
  worker: PodWorker | undefined,
  answer: Answer,
  env: Env,
): KubeletState {
  const { pulling } = state;
  if (pulling === null) return state;
  const free = stateWith(state, { pulling: null });
  if (!worker || worker.step.at !== 'pull') return pumpPulls(free, env);
  if (answer.method === 'PullImage') {
    const { container, image } = pulling;
    const busy = atStep(worker, { at: 'measure', container, request: pulling, tookInUs: answer.tookInUs });
    return pumpPulls(
      callFor(withPod(free, busy), busy, { method: 'ImageStatus', image }, env, container),
      env,
    );
  }
  if (answer.method !== 'error') return pumpPulls(interrupted(free, worker, env), env);
  const told = onPullFailed(free, worker, pulling, answer, env);
  return pumpPulls(
    proceed(told, { ...(told.pods.get(worker.uid) as PodWorker), step: { at: 'idle' } }, env),
    env,
  );
}

/** The runtime has said how large the pulled image is: only then is the pull told. */
function onMeasured(
  state: KubeletState,
  worker: PodWorker,
  { container, request, tookInUs }: Extract<PodWorker['step'], { at: 'measure' }>,
  answer: CriResponse,
  env: Env,
): KubeletState {
  const image = answer.method === 'ImageStatus' ? answer.image : null;
  const told = image ? onPulled(state, worker, request, image, tookInUs, env) : state;
  return createContainer(told, worker, container, image, env);
}

function onFailure(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  reason: string,
  answer: CriResponse,
  env: Env,
): KubeletState {
  return failStart(state, worker, container, reason, answer.method === 'error' ? answer.message : '', env);
}

/** The container cannot be had this time; the others are tried, and the worker comes back. */
function failStart(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  reason: string,
  message: string,
  env: Env,
): KubeletState {
  const told = podEvent(state, worker, 'Warning', 'Failed', `Error: ${message}`, env, container);
  const failed = {
    ...withContainerView(worker, container, { waiting: { reason, message } }),
    retryInUs: retryInUs(worker, env),
  };
  return proceed(withPod(told, failed), failed, env);
}

function onCreated(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  id: string,
  env: Env,
): KubeletState {
  const told = podEvent(state, worker, 'Normal', 'Created', 'Container created', env, container);
  const image = containerSpec(worker, container).image ?? '';
  const busy = atStep(withContainerView(worker, container, { image, actuated: null }), {
    at: 'start',
    container,
    id,
  });
  return callFor(withPod(told, busy), busy, { method: 'StartContainer', container: id }, env, container);
}

/** runc has answered; the container is looked at, whatever came of it. */
function onStarted(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  id: string,
  answer: CriResponse,
  env: Env,
): KubeletState {
  const ok = answer.method === 'done';
  const message = answer.method === 'error' ? answer.message : '';
  const told = ok
    ? podEvent(state, worker, 'Normal', 'Started', 'Container started', env, container)
    : podEvent(state, worker, 'Warning', 'Failed', `Error: ${message}`, env, container);
  const waiting = ok ? null : { reason: 'RunContainerError', message };
  const retry = ok ? worker.retryInUs : retryInUs(worker, env);
  const busy = draftOfWorker(withContainerView(worker, container, { waiting }));
  busy.retryInUs = retry;
  const hook = ok ? containerSpec(worker, container).lifecycle?.postStart : undefined;
  if (!hook) return inspect(withPod(told, busy), busy, container, id, env);
  busy.step = { at: 'post-start', container, id };
  const view = busy.containers.find(({ name }) => name === container) as ContainerView;
  const running = { ...view, live: { ...(view.live as CriContainer), id } };
  const called = callHook(withPod(told, busy), busy, running, hook, env);
  if (called) return called;
  const afterInUs = (hook.sleep?.seconds ?? 0) * 1_000_000;
  env.context.timer({
    name: `hook/${worker.uid}/${container}`,
    afterInUs,
    data: `${worker.uid}/${container}`,
  });
  return withPod(told, busy);
}

function inspect(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  id: string,
  env: Env,
): KubeletState {
  const busy = atStep(worker, { at: 'inspect', container, id });
  return callFor(
    withPod(state, busy),
    busy,
    { method: 'ContainerStatus', container: id },
    env,
    container,
    env.context.random.between(1_000, INSPECT_IN_US),
  );
}

/** A container whose postStart hook fails is killed, and tried again later. */
function onPostStart(
  state: KubeletState,
  worker: PodWorker,
  { container, id }: Extract<PodWorker['step'], { at: 'post-start' }>,
  ok: boolean,
  env: Env,
): KubeletState {
  if (ok) return inspect(state, worker, container, id, env);
  const told = podEvent(
    state,
    worker,
    'Warning',
    'FailedPostStartHook',
    'PostStartHook failed',
    env,
    container,
  );
  const killing = podEvent(told, worker, 'Normal', 'Killing', 'FailedPostStartHook', env, container);
  const waiting = { reason: 'PostStartHookError', message: 'PostStartHook failed' };
  const failed = draftOfWorker(withContainerView(worker, container, { waiting }));
  failed.retryInUs = retryInUs(worker, env);
  failed.step = { at: 'inspect', container, id };
  const timeoutInSeconds = worker.pod.spec.terminationGracePeriodSeconds ?? 30;
  const stopping = callFor(
    withPod(killing, failed),
    failed,
    { method: 'StopContainer', container: id, timeoutInSeconds },
    env,
    container,
  );
  return stopping;
}

/** A hook that only sleeps is over, or has used up its time. */
export function onHook(state: KubeletState, key: string, env: Env): KubeletState {
  const worker = state.pods.get(key.split('/', 1)[0] ?? '');
  return worker?.step.at === 'post-start'
    ? onPostStart(state, worker, worker.step, true, env)
    : onHookTimer(state, key, env);
}

/** A static Pod whose manifest was moved away and back keeps its UID, and counts its attempts from 0 again. */
const isOlder = (one: CriContainer, other: CriContainer): boolean =>
  one.attempt < other.attempt || (one.id !== other.id && one.createdAtUs < other.createdAtUs);

/** A container as the runtime has it now, in the worker's books: a new attempt, or an end. */
export function noteContainer(
  state: KubeletState,
  worker: PodWorker,
  live: CriContainer,
  env: Env,
): { readonly state: KubeletState; readonly worker: PodWorker } {
  const view = worker.containers.find((c) => c.name === live.name);
  if (!view || (view.live !== null && isOlder(live, view.live))) return { state, worker };
  const isNew = view.live?.id !== live.id;
  const begun = isNew ? noteAttempt(state, worker, view, live, env) : { state, change: {} };
  const isOver = live.state === 'EXITED' && (isNew || view.live?.state !== 'EXITED');
  const next = isOver ? endProbes(begun.state, worker, view, env) : begun.state;
  // The back-off of a container that was replaced counts from the end of the attempt before.
  const exitedAtUs = isOver && (isNew || !view.isReplaced) ? { exitedAtUs: live.finishedAtUs } : {};
  const over = isOver ? { probes: [], killedBy: fatalFailureOf(view, live.id), ...exitedAtUs } : {};
  const noted = withContainerView(worker, live.name, { live, ...begun.change, ...over });
  const now = noted.containers.find((c) => c.name === live.name) as ContainerView;
  if (live.state === 'RUNNING' && isNew) armProbes(noted, now, env);
  return { state: next, worker: noted };
}

/** What a new attempt changes in the books: the one before becomes the last state, and its own forerunner is removed. */
function noteAttempt(
  state: KubeletState,
  worker: PodWorker,
  view: ContainerView,
  live: CriContainer,
  env: Env,
): { readonly state: KubeletState; readonly change: Partial<ContainerView> } {
  const probes = live.state === 'RUNNING' ? freshProbes(worker, view, live.id, env) : [];
  if (view.live === null) return { state, change: { probes } };
  const change = {
    probes,
    killedBy: view.live.state === 'EXITED' ? view.killedBy : fatalFailureOf(view, view.live.id),
    restarts: live.attempt,
    last: terminatedState(view.live, env),
    exitedAtUs: view.live.finishedAtUs,
    isReplaced: false,
  };
  const stale = runtimeIdOf(view.last?.containerID);
  if (!stale) return { state, change };
  const request = { method: 'RemoveContainer' as const, container: stale };
  return { state: call(state, request, { for: 'remove' }, env, { pod: worker.key }), change };
}

function onInspected(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  live: CriContainer | null,
  env: Env,
): KubeletState {
  if (live === null) return proceed(state, worker, env);
  const noted = noteContainer(state, worker, live, env);
  const now = draftOfWorker(noted.worker);
  now.step = IDLE;
  now.again = true;
  return proceed(withPod(noted.state, now), now, env);
}

/** The poll of the volume manager's waiters. */
export function onMountPoll(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker || worker.step.at !== 'volumes') return state;
  const next = pollMounts(state, worker, env);
  const now = next.pods.get(uid) as PodWorker;
  if (!now.mounted) return next;
  const mounted = atStep(now, IDLE);
  return proceed(withPod(next, mounted), mounted, env);
}
