/** Tells the API server of Pods, one at a time: GET, PATCH, and DELETE when a terminating Pod is done. Models status/status_manager.go. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { isReady } from '../../../kube/api/ready-condition.ts';
import type { Pod, PodStatus } from '../../../kube/types/pod.ts';
import { jsonEqual, type Condition, type JsonObject } from '../../../kube/json/value.ts';
import { type ClientEvent, request } from '../../client-go/client.ts';
import { withPod } from './cri-calls.ts';
import { draftOf, draftOfWorker, stateWith } from './draft.ts';
import { sameStatus } from './pod-status.ts';
import { containersReason } from './reasons.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';

const RETRY_IN_US = 10_000_000;

function podPath(worker: PodWorker, subresource = ''): string {
  const { namespace, name } = worker.pod.metadata;
  return `/api/v1/namespaces/${namespace}/pods/${name}${subresource}`;
}

/** The UID by which the API server knows a Pod: a static Pod goes by its mirror's, and by none before that is made. Models TranslatePodUID. */
function uidInApi({ mirrors }: KubeletState, { uid, key }: PodWorker): string | undefined {
  const mirror = mirrors?.get(key);
  return mirror?.of === uid ? mirror.pod?.metadata.uid : uid;
}

/** Takes a new status; it is sent unless it is the one that was sent last. */
export function setStatus(state: KubeletState, worker: PodWorker, status: PodStatus, env: Env): KubeletState {
  const told = draftOfWorker(worker);
  told.status = status;
  const next = withPod(state, told);
  return sameStatus(worker.reported, status) ? next : enqueue(next, worker.uid, env);
}

/** Puts a Pod in the status manager's queue, also when only its deletion is to be looked at. */
export function enqueue(state: KubeletState, uid: string, env: Env): KubeletState {
  return pump(queueStatus(state, uid, env), env);
}

function queueStatus(state: KubeletState, uid: string, { context }: Env): KubeletState {
  if (state.statusQueue.some((queued) => queued.uid === uid)) return state;
  return stateWith(state, { statusQueue: [...state.statusQueue, { uid, cause: context.cause }] });
}

function pump(state: KubeletState, env: Env): KubeletState {
  const first = state.statusQueue[0];
  if (state.statusOf !== '' || first === undefined) return state;
  const { uid, cause } = first;
  const worker = state.pods.get(uid);
  const next = draftOf(state);
  next.statusQueue = state.statusQueue.slice(1);
  if (!worker || uidInApi(state, worker) === undefined) return pump(next, env);
  next.client = request(next.client, env.context, {
    method: 'GET',
    path: podPath(worker),
    purpose: { for: 'status-get', uid },
    subject: `pods/${worker.key}`,
    cause,
  });
  next.statusOf = uid;
  return next;
}

function done(state: KubeletState, env: Env): KubeletState {
  return pump(stateWith(state, { statusOf: '' }), env);
}

const CONDITION_FIELDS = [
  'lastProbeTime',
  'lastTransitionTime',
  'message',
  'observedGeneration',
  'reason',
  'status',
] as const;

/** A condition as two-way strategic merge writes it: what changed, and null for what is gone. */
function conditionPatch(old: Condition | undefined, fresh: Condition): JsonObject | null {
  if (old === undefined) return fresh as unknown as JsonObject;
  if (old === fresh) return null;
  let patch: Record<string, unknown> | null = null;
  for (const key of CONDITION_FIELDS) {
    const now = fresh[key] ?? null;
    if ((old[key] ?? null) === now) continue;
    patch ??= {};
    patch[key] = now;
  }
  if (patch !== null) patch['type'] = fresh.type;
  return patch;
}

/** Conditions that the kubelet removes from the Pod when its own status lacks them. */
const OWN_CONDITIONS = new Set([
  'PodScheduled',
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodResizePending',
  'PodResizeInProgress',
]);

/** What a Pod loses when a restarted kubelet rejects it. */
const RUNNING_FIELDS =
  'containerStatuses initContainerStatuses ephemeralContainerStatuses hostIP hostIPs podIP podIPs allocatedResources resources'.split(
    ' ',
  );

function conditionsPatch(old: readonly Condition[], fresh: readonly Condition[]): readonly JsonObject[] {
  const changed: JsonObject[] = [];
  for (const condition of fresh) {
    const differs = conditionPatch(
      old.find(({ type }) => type === condition.type),
      condition,
    );
    if (differs !== null) changed.push(differs);
  }
  for (const { type } of old)
    if (OWN_CONDITIONS.has(type) && !fresh.some((condition) => condition.type === type))
      changed.push({ $patch: 'delete', type });
  return changed;
}

/** `podIPs` is merged by IP, so the address of an earlier sandbox has to be deleted. */
function lostPodIpsPatch(old: PodStatus | undefined, { podIPs }: PodStatus): Record<string, unknown> {
  if (podIPs === undefined) return {};
  const lost = (old?.podIPs ?? []).filter(({ ip }) => podIPs.every((one) => one.ip !== ip));
  return lost.length > 0 ? { podIPs: [...podIPs, ...lost.map(({ ip }) => ({ $patch: 'delete', ip }))] } : {};
}

/** The strategic merge patch from what the server has to what is so; null when nothing differs. */
function statusPatch(old: PodStatus | undefined, fresh: PodStatus): JsonObject | null {
  const patch: Record<string, unknown> = {};
  const before = (old ?? {}) as JsonObject;
  for (const key in fresh) {
    if (key === 'conditions' || jsonEqual(before[key], fresh[key])) continue;
    patch[key] = fresh[key];
  }
  Object.assign(patch, lostPodIpsPatch(old, fresh));
  if (fresh.containerStatuses === undefined)
    for (const key of RUNNING_FIELDS) if (key in before) patch[key] = null;
  const changed = conditionsPatch(old?.conditions ?? [], fresh.conditions ?? []);
  if (changed.length > 0) {
    if (fresh.conditions)
      patch['$setElementOrder/conditions'] = fresh.conditions.map(({ type }) => ({ type }));
    patch['conditions'] = changed;
  }
  return Object.keys(patch).length === 0 ? null : patch;
}

/** A Pod is not called Succeeded or Failed while anything of it could still run. Models mergePodStatus. */
function reportableStatus(worker: PodWorker, live: Pod): PodStatus {
  const { phase } = worker.status;
  const over = worker.value === 'TerminatedPod' || worker.value === 'Finished';
  if (over || (phase !== 'Succeeded' && phase !== 'Failed')) return worker.status;
  return { ...worker.status, phase: live.status?.phase ?? 'Pending' };
}

function onGet(state: KubeletState, worker: PodWorker, live: Pod, env: Env): KubeletState {
  const uid = uidInApi(state, worker);
  if (live.metadata.uid !== uid) return done(state, env);
  const status = reportableStatus(worker, live);
  const patch = statusPatch(live.status, status);
  const told = draftOfWorker(worker);
  told.reported = status;
  const known = withPod(state, told);
  if (patch === null) return maybeDelete(known, worker, live, env);
  const client = request(known.client, env.context, {
    method: 'PATCH',
    path: podPath(worker, '/status'),
    contentType: 'application/strategic-merge-patch+json',
    body: { metadata: { uid }, status: patch },
    purpose: { for: 'status-patch', uid: worker.uid },
    reason: containersReason(worker, status),
    subject: `pods/${worker.key}`,
  });
  return stateWith(known, { client });
}

/** The last act: what runs no more and was deleted is taken out of the API with grace 0. */
function maybeDelete(state: KubeletState, worker: PodWorker, live: Pod, env: Env): KubeletState {
  if (!worker.terminated || !live.metadata.deletionTimestamp) return done(state, env);
  const client = request(state.client, env.context, {
    method: 'DELETE',
    path: podPath(worker),
    body: {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      gracePeriodSeconds: 0,
      preconditions: { uid: worker.uid },
    },
    purpose: { for: 'status-delete', uid: worker.uid },
    reason: containersReason(worker, worker.status),
    subject: `pods/${worker.key}`,
  });
  return stateWith(state, { client });
}

function failed(state: KubeletState, uid: string, env: Env): KubeletState {
  env.context.timer({ name: 'status-retry', afterInUs: RETRY_IN_US });
  const worker = state.pods.get(uid);
  const known = worker ? withPod(state, { ...worker, reported: null }) : state;
  return { ...queueStatus(known, uid, env), statusOf: '' };
}

/** The answer to one of the status manager's requests, or that there will be none. */
export function onStatusAnswer(
  state: KubeletState,
  uid: string,
  event: Exclude<ClientEvent, { kind: 'reset' }> | 'lost',
  env: Env,
): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker) return done(state, env);
  if (event === 'lost' || event.kind !== 'answer' || event.response.code >= 500)
    return failed(state, uid, env);
  const { code, body } = event.response;
  if (code >= 400 || event.purpose.for === 'status-delete') return done(state, env);
  if (event.purpose.for === 'status-get') return onGet(state, worker, body as Pod, env);
  return maybeDelete(state, worker, body as Pod, env);
}

/** The API server has a Pod that it was told nothing of: the next look at all of them finds it. */
export function reportSoon(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  env.context.timer({ name: 'status-retry', afterInUs: env.context.random.between(1, RETRY_IN_US) });
  return queueStatus(withPod(state, { ...worker, reported: null }), worker.uid, env);
}

/** The Pod is ready on this node, but the stored Pod says it is not. */
const isOverruled = (worker: PodWorker) => isReady(worker) && !isPodReady(worker.pod);

/** A Pod was seen as `pod` now is. What somebody else wrote into its status is put right at the next look at all of them. */
export function noteStatusOverwrite(worker: PodWorker, pod: Pod, { context }: Env): void {
  if (isPodReady(worker.pod) && isOverruled({ ...worker, pod }))
    context.timer({ name: 'status-reconcile', afterInUs: RETRY_IN_US });
}

/** Models syncBatch with needsReconcile. */
export function reconcileStatuses(state: KubeletState, env: Env): KubeletState {
  let next = state;
  for (const worker of state.pods.values())
    if (isOverruled(worker))
      next = queueStatus(withPod(next, { ...worker, reported: null }), worker.uid, env);
  return pump(next, env);
}

/** The ticker that takes up what failed. */
export function retryStatuses(state: KubeletState, env: Env): KubeletState {
  return pump(state, env);
}
