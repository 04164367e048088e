/**
 * Pods that the kubelet ends by itself: when the node runs out of memory, the one first that takes most above what it asked for; and those past their
 * deadline. Models eviction/eviction_manager.go, eviction/helpers.go and active_deadline.go.
 */
import { stateWith } from './draft.ts';
import { EVICTION_MEMORY_IN_BYTES } from '../../../kube/pods/node-resources.ts';
import { parseQuantity, quantityText, valueOf } from '../../../kube/notation/quantity.ts';
import { timeText } from '../../../kube/notation/time.ts';
import { isCritical } from './admission.ts';
import { withContainerView, withPod } from './cri-calls.ts';
import { nodeEvent, podEvent } from './events.ts';
import { containerSpec } from './pod-status.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';

export const MONITORING_IN_US = 10_000_000;
/** So long after the last shortage the node goes on saying that there is one. */
export const TRANSITION_IN_US = 300_000_000;

export type Sync = (state: KubeletState, uid: string, env: Env) => KubeletState;

/** Critical and static Pods are never evicted. */
export const isEvictable = (worker: PodWorker): boolean =>
  worker.counted &&
  worker.evicted === null &&
  !worker.value.startsWith('Terminat') &&
  !isCritical(worker.pod);

const bytesText = (bytes: number) => quantityText(parseQuantity(`${Math.round(bytes / 1024)}Ki`));

/** A container takes much memory: the next look at the node's cgroups finds it. `found`: see FOUND.memory. */
export function noteMemory(state: KubeletState, found: string, { context }: Env): KubeletState {
  const [uid = '', container = '', bytes] = found.split('/');
  const usesInBytes = Number(bytes);
  const worker = state.pods.get(uid);
  // It may be told before the kubelet has looked at the container that it has just started.
  const view =
    worker?.containers.find(({ live }) => live?.id === container) ??
    worker?.containers.find(({ name }) => worker.step.at === 'inspect' && worker.step.container === name);
  if (!worker || !view) return state;
  context.timer({ name: 'memory', afterInUs: context.random.between(1, MONITORING_IN_US) });
  return withPod(state, withContainerView(worker, view.name, { usesInBytes }));
}

function usedBy(worker: PodWorker): number {
  let used = 0;
  for (const view of worker.containers) if (view.live?.state === 'RUNNING') used += view.usesInBytes;
  return used;
}

const requestOf = (worker: PodWorker, name: string) =>
  valueOf(containerSpec(worker, name).resources?.requests?.['memory']);

/** What a Pod takes above its requests: whoever takes most above them goes first, among those of lowest priority. */
function excessOf(worker: PodWorker): number {
  return usedBy(worker) - worker.containers.reduce((sum, { name }) => sum + requestOf(worker, name), 0);
}

function ranksBefore(a: PodWorker, b: PodWorker): boolean {
  const [excessA, excessB] = [excessOf(a), excessOf(b)];
  // Small usage is not tracked, but it exceeds a request of zero.
  if (excessA >= 0 !== excessB >= 0) return excessA >= 0;
  const priority = (a.pod.spec.priority ?? 0) - (b.pod.spec.priority ?? 0);
  return priority === 0 ? excessA > excessB : priority < 0;
}

function messageOf(worker: PodWorker, availableInBytes: number): string {
  const greedy = worker.containers
    .filter(({ name, usesInBytes }) => usesInBytes > requestOf(worker, name))
    .map(({ name, usesInBytes }) => {
      const request = containerSpec(worker, name).resources?.requests?.['memory'] ?? '0';
      return `Container ${name} was using ${bytesText(usesInBytes)}, request is ${request}, has larger consumption of memory. `;
    });
  const available = bytesText(Math.max(0, availableInBytes));
  return `The node was low on resource: memory. Threshold quantity: 100Mi, available: ${available}. ${greedy.join('')}`;
}

/** Looks at the node's memory, and evicts one Pod when it is short. */
export function watchMemory(state: KubeletState, env: Env, sync: Sync): KubeletState {
  const { config, context } = env;
  let used = 0;
  let first: PodWorker | undefined;
  for (const worker of state.pods.values()) {
    used += usedBy(worker);
    if (isEvictable(worker) && (!first || ranksBefore(worker, first))) first = worker;
  }
  const available = config.allocatable.memoryInBytes + (config.keptBackInBytes ?? 0) - used;
  if (available >= EVICTION_MEMORY_IN_BYTES) return state;
  context.timer({ name: 'memory', afterInUs: MONITORING_IN_US });
  context.timer({ name: 'memory-calm', afterInUs: TRANSITION_IN_US });
  const pressureSince = state.agent.pressureSince || timeText(context.nowUs, context.epochSeconds);
  const statusDue = state.agent.statusDue || state.agent.pressureSince === '';
  const next = stateWith(state, { agent: { ...state.agent, pressureSince, statusDue } });
  const told = nodeEvent(next, 'Warning', 'EvictionThresholdMet', 'Attempting to reclaim memory', env);
  if (first === undefined) return told;
  const message = messageOf(first, available);
  return endPod(told, first, { reason: 'Evicted', message, disruption: message }, env, sync);
}

export function clearMemoryPressure(state: KubeletState, { context }: Env): KubeletState {
  const memorySince = timeText(context.nowUs, context.epochSeconds);
  return stateWith(state, { agent: { ...state.agent, pressureSince: '', memorySince, statusDue: true } });
}

export function endPod(
  state: KubeletState,
  worker: PodWorker,
  evicted: NonNullable<PodWorker['evicted']>,
  env: Env,
  sync: Sync,
): KubeletState {
  const told = podEvent(
    state,
    worker,
    evicted.reason === 'DeadlineExceeded' ? 'Normal' : 'Warning',
    evicted.reason,
    evicted.message ?? '',
    env,
  );
  return sync(withPod(told, { ...worker, evicted }), worker.uid, env);
}

/** `activeDeadlineSeconds` are over. */
export function onDeadline(state: KubeletState, uid: string, env: Env, sync: Sync): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker || worker.terminated || worker.evicted || worker.value.startsWith('Terminat')) return state;
  const message = 'Pod was active on the node longer than the specified deadline';
  return endPod(state, worker, { reason: 'DeadlineExceeded', message }, env, sync);
}
