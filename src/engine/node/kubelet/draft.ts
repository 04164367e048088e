/**
 * Copies of what lives in the kubelet's state, to be changed: fields of a draft are set anew, what they refer to is never edited. They are
 * written out because a copy by spread of an object that was itself a copy costs ten times as much.
 */
import type { ContainerView, KubeletState, PodWorker } from './types.ts';

type Draft<T> = { -readonly [F in keyof T]: T[F] };

export function draftOf(s: KubeletState): Draft<KubeletState> {
  const draft: Draft<KubeletState> = {
    informers: s.informers,
    client: s.client,
    heartbeat: s.heartbeat,
    eventClient: s.eventClient,
    recorder: s.recorder,
    nextCall: s.nextCall,
    calls: s.calls,
    pods: s.pods,
    milliCpu: s.milliCpu,
    memoryInBytes: s.memoryInBytes,
    statusQueue: s.statusQueue,
    statusOf: s.statusOf,
    pullQueue: s.pullQueue,
    pulling: s.pulling,
    imageBackoff: s.imageBackoff,
    images: s.images,
    dirty: s.dirty,
    listed: s.listed,
    found: s.found,
    garbage: s.garbage,
    logs: s.logs,
    agent: s.agent,
    node: s.node,
    isCordoned: s.isCordoned,
    isRestarted: s.isRestarted,
    reboots: s.reboots,
  };
  if (s.disk !== undefined) draft.disk = s.disk;
  if (s.mirrors !== undefined) draft.mirrors = s.mirrors;
  if (s.manifestFiles !== undefined) draft.manifestFiles = s.manifestFiles;
  if (s.config !== undefined) draft.config = s.config;
  return draft;
}

export function draftOfWorker(w: PodWorker): Draft<PodWorker> {
  return {
    uid: w.uid,
    key: w.key,
    pod: w.pod,
    value: w.value,
    step: w.step,
    again: w.again,
    retryInUs: w.retryInUs,
    tried: w.tried,
    counted: w.counted,
    sandbox: w.sandbox,
    sandboxAttempt: w.sandboxAttempt,
    ip: w.ip,
    mounted: w.mounted,
    tokens: w.tokens,
    files: w.files,
    mountsSinceUs: w.mountsSinceUs,
    mountRetryInUs: w.mountRetryInUs,
    remountBackoffsInUs: w.remountBackoffsInUs,
    deletedImmutables: w.deletedImmutables,
    lookups: w.lookups,
    diskUsage: w.diskUsage,
    pendingResize: w.pendingResize,
    resizing: w.resizing,
    containers: w.containers,
    startTime: w.startTime,
    rejected: w.rejected,
    evicted: w.evicted,
    status: w.status,
    reported: w.reported,
    graceInSeconds: w.graceInSeconds,
    terminated: w.terminated,
    deleted: w.deleted,
  };
}

export function draftOfView(v: ContainerView): Draft<ContainerView> {
  return {
    name: v.name,
    kind: v.kind,
    live: v.live,
    restarts: v.restarts,
    last: v.last,
    waiting: v.waiting,
    backoffInUs: v.backoffInUs,
    backoffSetUs: v.backoffSetUs,
    backoffUntilUs: v.backoffUntilUs,
    exitedAtUs: v.exitedAtUs,
    image: v.image,
    probes: v.probes,
    killedBy: v.killedBy,
    ending: v.ending,
    isReplaced: v.isReplaced,
    usesInBytes: v.usesInBytes,
    actuated: v.actuated,
  };
}

/** The worker at another step. */
export function atStep(worker: PodWorker, step: PodWorker['step']): PodWorker {
  const next = draftOfWorker(worker);
  next.step = step;
  return next;
}

/** The state with other values of some fields. A spread would give it a shape of its own at every place, and slow down all that reads it. */
export function stateWith(state: KubeletState, fields: Partial<KubeletState>): KubeletState {
  return Object.assign(draftOf(state), fields);
}
