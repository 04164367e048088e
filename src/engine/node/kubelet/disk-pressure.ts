/**
 * A node whose disk is full: the kubelet says DiskPressure, deletes the images that nobody uses, and evicts one Pod after the other. Whatever filled the disk takes
 * the room that is won, so that it ends only with the last Pod. Models eviction/eviction_manager.go synchronize and images/image_gc_manager.go DeleteUnusedImages.
 */
import { stateWith } from './draft.ts';
import { parseImageReference } from '../../../kube/notation/image-reference.ts';
import { EVICTION_DISK_IN_BYTES } from '../../../kube/pods/node-resources.ts';
import { timeText } from '../../../kube/notation/time.ts';
import type { CriResponse } from '../../wires/cri.ts';
import { call } from './cri-calls.ts';
import { nodeEvent } from './events.ts';
import { endPod, isEvictable, MONITORING_IN_US, type Sync, TRANSITION_IN_US } from './eviction.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';

/** It looks so often whether an evicted Pod is gone, and waits no longer for it than this. */
const CLEANUP_POLL_IN_US = 1_000_000;
const CLEANUP_PATIENCE_IN_US = 30_000_000;
/** The runtime pins the image of its sandboxes. */
const PINNED = /\/pause:/;
const MESSAGE = `The node was low on resource: ephemeral-storage. Threshold quantity: ${EVICTION_DISK_IN_BYTES}, available: 0. `;

/** The next of its looks finds the disk full. Looks that find nothing leave no trace. */
export function expectFullDisk(state: KubeletState, { config, context }: Env): KubeletState {
  if (!config.isPlayed)
    context.timer({ name: 'disk', afterInUs: context.random.between(1, MONITORING_IN_US) });
  return state;
}

function withPressure(state: KubeletState, isShort: boolean, env: Env): KubeletState {
  const { config, context } = env;
  context.comeForward();
  context.note(isShort ? 'kubelet.disk-pressure' : 'kubelet.disk-calm', { node: config.node });
  const disk = { isShort, since: timeText(context.nowUs, context.epochSeconds) };
  return stateWith(state, { disk, agent: { ...state.agent, statusDue: true } });
}

export const clearDiskPressure = (state: KubeletState, env: Env): KubeletState =>
  withPressure(state, false, env);

/** `evicted`: the Pod that the look before has evicted and when, `UID microseconds`; empty if none. */
export function watchDisk(state: KubeletState, evicted: string, env: Env): KubeletState {
  const { context } = env;
  if (!context.isDiskFull) return state;
  const [uid = '', atUs] = evicted.split(' ');
  if (state.pods.get(uid)?.terminated === false && context.nowUs < Number(atUs) + CLEANUP_PATIENCE_IN_US) {
    context.timer({ name: 'disk', afterInUs: CLEANUP_POLL_IN_US, data: evicted });
    return state;
  }
  context.timer({ name: 'disk', afterInUs: MONITORING_IN_US, background: true });
  context.timer({ name: 'disk-calm', afterInUs: TRANSITION_IN_US });
  const short = state.disk?.isShort === true ? state : withPressure(state, true, env);
  const told = nodeEvent(
    short,
    'Warning',
    'EvictionThresholdMet',
    'Attempting to reclaim ephemeral-storage',
    env,
  );
  return call(told, { method: 'ListImages' }, { for: 'reclaim' }, env);
}

const containersOf = ({ pod: { spec } }: PodWorker) => [...(spec.initContainers ?? []), ...spec.containers];

function imagesInUse(state: KubeletState): ReadonlySet<string> {
  const used = new Set<string>();
  for (const worker of state.pods.values()) {
    if (worker.terminated) continue;
    for (const { image = '' } of [...containersOf(worker), ...worker.containers]) {
      const reference = parseImageReference(image);
      if (typeof reference !== 'string') used.add(reference.full);
    }
  }
  return used;
}

/** Who asked for no room on the disk takes more than that. */
const exceedsRequest = (worker: PodWorker): boolean =>
  containersOf(worker).every(({ resources }) => resources?.requests?.['ephemeral-storage'] === undefined);

function ranksBefore(a: PodWorker, b: PodWorker): boolean {
  if (exceedsRequest(a) !== exceedsRequest(b)) return exceedsRequest(a);
  return (a.pod.spec.priority ?? 0) < (b.pod.spec.priority ?? 0);
}

function nextToEvict(state: KubeletState): PodWorker | undefined {
  let first: PodWorker | undefined;
  for (const worker of state.pods.values()) {
    if (isEvictable(worker) && (!first || ranksBefore(worker, first))) first = worker;
  }
  return first;
}

/** The runtime has said which images it has. */
export function reclaimDisk(state: KubeletState, answer: CriResponse, env: Env, sync: Sync): KubeletState {
  const { context } = env;
  if (answer.method !== 'ListImages' || !context.isDiskFull) return state;
  const used = imagesInUse(state);
  let next = state;
  for (const { name } of answer.images) {
    if (used.has(name) || PINNED.test(name)) continue;
    next = call(next, { method: 'RemoveImage', image: name }, { for: 'remove' }, env, { label: name });
    next = stateWith(next, { images: next.images.without(name), agent: { ...next.agent, statusDue: true } });
  }
  const first = nextToEvict(next);
  if (first === undefined) return next;
  context.comeForward();
  context.timer({ name: 'disk', afterInUs: CLEANUP_POLL_IN_US, data: `${first.uid} ${context.nowUs}` });
  return endPod(next, first, { reason: 'Evicted', message: MESSAGE, disruption: MESSAGE }, env, sync);
}
