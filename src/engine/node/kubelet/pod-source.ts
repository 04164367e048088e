/** What the watch of the node's own Pods brings. Models config/apiserver.go and kubelet.go HandlePodAdditions, -Updates, -Removes, -Cleanups. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { timeText } from '../../../kube/notation/time.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import type { Change } from '../../client-go/informer.ts';
import type { CriContainer } from '../../wires/cri.ts';
import { admit, countRequests, isCritical, type Rejection } from './admission.ts';
import { GRACE_MIN_IN_SECONDS } from './container-kill.ts';
import { call, withPod } from './cri-calls.ts';
import { draftOfWorker, stateWith } from './draft.ts';
import { podEvent } from './events.ts';
import { endPod } from './eviction.ts';
import { choosePreemptionVictims } from './preemption.ts';
import { watchReferences } from './references.ts';
import { allocateResize, withDesiredPod, withReportedResources } from './resize.ts';
import { usedVolumes } from './volume-plugins.ts';
import { forget, shortenGracePeriod, shouldTerminate, terminate } from './pod-kill.ts';
import { noteContainer, syncPod } from './pod-worker.ts';
import { isMirror, onMirrorChange } from './mirror-pods.ts';
import { podStatus } from './pod-status.ts';
import { moveWorker, podWorkerChart } from './pod-worker.chart.ts';
import { kwokPod } from './kwok.ts';
import { enqueue, noteStatusOverwrite, setStatus } from './status-manager.ts';
import type { ContainerView, Env, KubeletState, PodWorker } from './types.ts';
import { onReferenceChange, remount } from './volumes.ts';

function newView(pod: Pod, name: string, kind: ContainerView['kind']): ContainerView {
  const all = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  const told = all.find((c) => c.name === name);
  return {
    name,
    kind,
    live: null,
    restarts: told?.restartCount ?? 0,
    last: told?.lastState?.terminated ?? null,
    waiting: null,
    backoffInUs: 0,
    backoffSetUs: 0,
    backoffUntilUs: 0,
    exitedAtUs: 0,
    image: '',
    probes: [],
    killedBy: null,
    ending: null,
    isReplaced: false,
    usesInBytes: 0,
    actuated: null,
  };
}

function viewsOf(pod: Pod): readonly ContainerView[] {
  const { initContainers = [], containers, ephemeralContainers = [] } = pod.spec;
  return [
    ...initContainers.map((c) => newView(pod, c.name, c.restartPolicy === 'Always' ? 'sidecar' : 'init')),
    ...containers.map((c) => newView(pod, c.name, 'main')),
    ...ephemeralContainers.map((c) => newView(pod, c.name, 'ephemeral')),
  ];
}

function newWorker(pod: Pod, { context }: Env): PodWorker {
  const { uid = '', namespace, name } = pod.metadata;
  return {
    uid,
    key: `${namespace}/${name}`,
    pod,
    value: podWorkerChart.initial.to,
    step: { at: 'idle' },
    again: false,
    retryInUs: 0,
    tried: [],
    counted: false,
    sandbox: null,
    sandboxAttempt: 0,
    ip: pod.status?.podIP ?? '',
    mounted: false,
    tokens: {},
    files: [],
    mountsSinceUs: 0,
    mountRetryInUs: 0,
    remountBackoffsInUs: new Map(),
    deletedImmutables: [],
    lookups: {},
    diskUsage: null,
    pendingResize: null,
    resizing: null,
    containers: viewsOf(pod),
    startTime: pod.status?.startTime ?? timeText(context.nowUs, context.epochSeconds),
    rejected: null,
    evicted: null,
    status: pod.status ?? {},
    reported: null,
    graceInSeconds: 0,
    terminated: false,
    deleted: false,
  };
}

/** Takes over what the runtime already has for this Pod (the kubelet was restarted, the containers were not). */
function adopt(
  state: KubeletState,
  worker: PodWorker,
  env: Env,
): { readonly state: KubeletState; readonly worker: PodWorker } {
  const found = state.found.get(worker.uid);
  if (!found) return { state, worker };
  let next: KubeletState = stateWith(state, { found: state.found.without(worker.uid) });
  let now: PodWorker = { ...worker, sandbox: found.sandbox, sandboxAttempt: 1 };
  for (const live of found.containers as readonly CriContainer[]) {
    const noted = noteContainer(
      next,
      {
        ...now,
        containers: now.containers.map((v) => (v.name === live.name ? { ...v, restarts: live.attempt } : v)),
      },
      live,
      env,
    );
    next = noted.state;
    now = noted.worker;
  }
  return { state: next, worker: now };
}

function reject(
  state: KubeletState,
  worker: PodWorker,
  { reason, message = '' }: Rejection,
  env: Env,
): KubeletState {
  const refused: PodWorker = {
    ...moveWorker(worker, 'reject', env),
    rejected: { reason, message },
    terminated: true,
  };
  const told = podEvent(withPod(state, refused), refused, 'Warning', reason, message, env);
  return setStatus(told, refused, podStatus(refused, env), env);
}

const PREEMPTED = {
  reason: 'Preempting',
  message: 'Preempted in order to admit critical pod',
  disruption: 'Pod was preempted by Kubelet to accommodate a critical pod.',
};
const ADMISSION_RETRY_IN_US = 1_000_000;

/** A critical Pod that lacks resources preempts others, and waits until they have ended. */
function preemptOrReject(
  state: KubeletState,
  worker: PodWorker,
  rejection: Rejection,
  env: Env,
): KubeletState {
  const { uid, pod } = worker;
  if (rejection.shortages === undefined || !isCritical(pod)) return reject(state, worker, rejection, env);
  const victims = choosePreemptionVictims(state, pod, rejection.shortages);
  if ('error' in victims) {
    const message = `Unexpected error while attempting to recover from admission failure: ${victims.error}`;
    return reject(state, worker, { reason: 'UnexpectedAdmissionError', message }, env);
  }
  env.context.timer({ name: `admit/${uid}`, afterInUs: ADMISSION_RETRY_IN_US, data: uid });
  return victims.reduce(
    (next, victim) => endPod(next, victim, PREEMPTED, env, syncPod),
    withPod(state, worker),
  );
}

/** The containers of a rejected Pod are not adopted, so `endOrphans` stops them. */
function admitPod(state: KubeletState, candidate: PodWorker, env: Env): KubeletState {
  const pod = withReportedResources(candidate.pod);
  const rejection = admit(state, pod, env);
  if (rejection) return preemptOrReject(state, candidate, rejection, env);
  const { state: known, worker } = adopt(state, candidate, env);
  const deadline = pod.spec.activeDeadlineSeconds;
  if (deadline !== undefined)
    env.context.timer({ name: `deadline/${worker.uid}`, afterInUs: deadline * 1_000_000, data: worker.uid });
  const admitted = draftOfWorker(moveWorker(worker, 'admit', env));
  admitted.counted = true;
  admitted.pod = pod;
  const now = pod === candidate.pod ? admitted : withDesiredPod(admitted, candidate.pod);
  return syncPod(allocateResize(withPod(countRequests(known, pod, 1), now), now, env), now.uid, env);
}

export function retryAdmission(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid);
  return worker?.value === 'Admitting' ? admitPod(state, worker, env) : state;
}

/** A Pod that the kubelet is to run from now on. */
export function addPod(state: KubeletState, pod: Pod, env: Env): KubeletState {
  const phase = pod.status?.phase;
  const isOver = phase === 'Succeeded' || phase === 'Failed';
  const fresh = newWorker(pod, env);
  if (!isOver && !shouldTerminate(fresh)) return admitPod(state, fresh, env);
  const { state: known, worker } = adopt(state, fresh, env);
  if (!isOver) return terminate(withPod(known, worker), worker, env);
  const over: PodWorker = { ...worker, value: 'Finished', terminated: true, reported: worker.status };
  return shouldTerminate(over) ? enqueue(withPod(known, over), over.uid, env) : withPod(known, over);
}

/** Takes over a changed spec: new ephemeral containers and new resources. */
function withChangedSpec(state: KubeletState, worker: PodWorker, pod: Pod, env: Env): KubeletState {
  const added = viewsOf(pod).filter(({ name }) => !worker.containers.some((view) => view.name === name));
  const containers = [...worker.containers, ...added];
  const mounted = worker.mounted && usedVolumes(pod).length === usedVolumes(worker.pod).length;
  const now = withDesiredPod({ ...worker, containers, mounted }, pod);
  const watching = added.length > 0 ? watchReferences(state, pod, env) : state;
  return allocateResize(withPod(watching, now), now, env);
}

/** A changed spec starts a sync and a deletion ends the Pod. The kubelet's own status updates do neither. */
function updatePod(state: KubeletState, pod: Pod, env: Env): KubeletState {
  const worker = state.pods.get(pod.metadata.uid ?? '');
  if (!worker) return addPod(state, pod, env);
  noteStatusOverwrite(worker, pod, env);
  const isChanged = worker.pod.metadata.generation !== pod.metadata.generation;
  const updated = draftOfWorker(worker);
  updated.pod = pod;
  const next =
    worker.counted && (isChanged || worker.pendingResize !== null)
      ? withChangedSpec(state, worker, pod, env)
      : withPod(state, updated);
  const now = next.pods.get(worker.uid) as PodWorker;
  if (worker.terminated)
    return shouldTerminate(now) && !shouldTerminate(worker) ? enqueue(next, worker.uid, env) : next;
  if (shouldTerminate(now) && now.value.startsWith('TerminatingPod'))
    return shortenGracePeriod(next, now, env);
  if (shouldTerminate(now) && !now.value.startsWith('TerminatedPod')) return terminate(next, now, env);
  return syncChanges(next, worker, now, env);
}

function syncChanges(state: KubeletState, old: PodWorker, now: PodWorker, env: Env): KubeletState {
  const [before, after] = [old.pod.metadata, now.pod.metadata];
  const isRelabelled =
    !jsonEqual(before.labels, after.labels) || !jsonEqual(before.annotations, after.annotations);
  // Upstream runs a whole sync for new labels or annotations, but only its remount has an effect.
  const next = isRelabelled ? remount(state, now.uid, env) : state;
  const isNews =
    before.generation !== after.generation || now.resizing !== old.resizing || gatesChanged(old.pod, now.pod);
  return isNews ? syncPod(next, now.uid, env) : next;
}

/** Somebody else decided on a condition that the Pod's readiness waits for. */
function gatesChanged(old: Pod, pod: Pod): boolean {
  const statusOf = ({ status }: Pod, type: string) =>
    status?.conditions?.find((c) => c.type === type)?.status;
  return (pod.spec.readinessGates ?? []).some(
    ({ conditionType }) => statusOf(old, conditionType) !== statusOf(pod, conditionType),
  );
}

/** A Pod that the kubelet is to run no more: it ends, and is forgotten when nothing of it is left. */
export function removePod(state: KubeletState, pod: Pod, env: Env): KubeletState {
  const worker = state.pods.get(pod.metadata.uid ?? '');
  if (!worker) return state;
  if (worker.terminated) return forget(state, worker.uid, env);
  const gone = { ...worker, deleted: true };
  const next = withPod(state, gone);
  return gone.value.startsWith('Terminat') ? next : terminate(next, gone, env);
}

/** What the runtime still runs for Pods that the API no longer has is ended. */
function endOrphans(state: KubeletState, env: Env): KubeletState {
  let next = state;
  for (const [, { sandbox, containers }] of state.found) {
    for (const live of containers)
      if (live.state === 'RUNNING')
        next = call(
          next,
          { method: 'StopContainer', container: live.id, timeoutInSeconds: GRACE_MIN_IN_SECONDS },
          { for: 'remove' },
          env,
        );
    next = call(next, { method: 'StopPodSandbox', sandbox: sandbox.id }, { for: 'remove' }, env, {
      afterInUs: 2_500_000,
    });
    next = call(next, { method: 'RemovePodSandbox', sandbox: sandbox.id }, { for: 'remove' }, env, {
      afterInUs: 3_000_000,
    });
  }
  return stateWith(next, { found: SortedMap.empty() });
}

/** One change of an informer. */
export function onChange(state: KubeletState, change: Change, env: Env): KubeletState {
  if (change.informer.includes('/')) return onReferenceChange(state, change, env);
  if (change.informer !== 'pods') return state;
  if (state.mirrors && change.type !== 'synced' && isMirror(change.object))
    return onMirrorChange(state, change, env);
  const podOf = (object: KubeObject) =>
    env.config.isPlayed ? kwokPod(object as unknown as Pod) : (object as unknown as Pod);
  switch (change.type) {
    case 'add':
      return addPod(state, podOf(change.object), env);
    case 'update': {
      const pod = podOf(change.object);
      // The same name with another UID is another Pod: the old one is gone.
      if (change.old.metadata.uid === pod.metadata.uid) return updatePod(state, pod, env);
      return addPod(removePod(state, change.old as unknown as Pod, env), pod, env);
    }
    case 'delete':
      return removePod(state, change.object as unknown as Pod, env);
    default:
      return endOrphans(state, env);
  }
}
