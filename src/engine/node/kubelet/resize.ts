/**
 * In-place resize. A worker's `pod` always carries the allocated resources: a new spec is allocated once it
 * passes admission, and is then applied to the running containers. Models pkg/kubelet/allocation and
 * kuberuntime_manager.go computePodResizeAction.
 */
import { jsonEqual } from '../../../kube/json/value.ts';
import type { Container, Pod, ResourceRequirements } from '../../../kube/types/pod.ts';
import type { CriResponse } from '../../wires/cri.ts';
import { admit, countRequests } from './admission.ts';
import { criResourcesOf } from './cgroups.ts';
import { callFor, withContainerView, withPod } from './cri-calls.ts';
import { podEvent } from './events.ts';
import type { Sync } from './eviction.ts';
import { retryInUs } from './image-puller.ts';
import { containerIn } from './pod-status.ts';
import type { ContainerView, Env, KubeletState, PodWorker } from './types.ts';

const resizable = ({ spec }: Pod) => [...(spec.initContainers ?? []), ...spec.containers];

const sameResources = (a: Pod, b: Pod) =>
  jsonEqual(a.spec.resources, b.spec.resources) &&
  resizable(a).every(({ name, resources }) =>
    jsonEqual(resources ?? {}, containerIn(b, name).resources ?? {}),
  );

function withResources(
  pod: Pod,
  resources: ResourceRequirements | undefined,
  of: (container: Container) => ResourceRequirements | undefined,
): Pod {
  const replaced = (container: Container) => ({ ...container, resources: of(container) ?? {} });
  const { containers, initContainers, resources: _desired, ...rest } = pod.spec;
  const spec = {
    ...rest,
    ...(resources ? { resources } : {}),
    ...(initContainers ? { initContainers: initContainers.map(replaced) } : {}),
    containers: containers.map(replaced),
  };
  return { ...pod, spec };
}

/** The Pod as a restarted kubelet finds it: with the resources that its running containers have. */
export function withReportedResources(pod: Pod): Pod {
  const { containerStatuses, initContainerStatuses = [] } = pod.status ?? {};
  if (containerStatuses === undefined) return pod;
  const running = [...containerStatuses, ...initContainerStatuses].filter(({ state }) => state?.running);
  const reported = withResources(
    pod,
    pod.spec.resources,
    ({ name, resources }) => running.find((status) => status.name === name)?.resources ?? resources,
  );
  return sameResources(reported, pod) ? pod : reported;
}

/** The worker with a newer Pod object. Changed resources become a pending resize. */
export function withDesiredPod(worker: PodWorker, pod: Pod): PodWorker {
  if (sameResources(pod, worker.pod)) return { ...worker, pod, pendingResize: null };
  const allocated = withResources(
    pod,
    worker.pod.spec.resources,
    ({ name }) => containerIn(worker.pod, name).resources,
  );
  const isKnown = worker.pendingResize?.pod.metadata.generation === pod.metadata.generation;
  const message = isKnown ? (worker.pendingResize?.message ?? '') : '';
  return { ...worker, pod: allocated, pendingResize: { pod, message } };
}

function resizeMessage(what: string, { spec, metadata }: Pod, error = ''): string {
  const listed = (containers: readonly Container[]) =>
    containers.map(({ name, resources = {} }) => ({ name, resources }));
  const summary = {
    ...(spec.initContainers ? { initContainers: listed(spec.initContainers) } : {}),
    containers: listed(spec.containers),
    generation: metadata.generation,
    ...(error === '' ? {} : { error }),
  };
  return `Pod resize ${what}: ${JSON.stringify(summary)}`;
}

/** What a container's cgroup depends on, for one resource. */
function amountsOf(pod: Pod, name: string, resource: string): unknown {
  const { resources } = containerIn(pod, name);
  const limit = resources?.limits?.[resource] ?? pod.spec.resources?.limits?.[resource];
  return [resources?.requests?.[resource] ?? '', limit ?? ''];
}

const changedResources = (before: Pod, after: Pod, name: string) =>
  ['cpu', 'memory'].filter(
    (resource) => !jsonEqual(amountsOf(before, name, resource), amountsOf(after, name, resource)),
  );

/** Allocates a pending resize if it fits on the node, and defers it otherwise. */
export function allocateResize(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  if (worker.pendingResize === null || !worker.counted) return state;
  const { pod, message: known } = worker.pendingResize;
  const rejection = admit(state, pod, env);
  if (rejection !== null) {
    const { message = '' } = rejection;
    const next = withPod(state, { ...worker, pendingResize: { pod, message } });
    return known === ''
      ? podEvent(next, worker, 'Warning', 'ResizeDeferred', resizeMessage('Deferred', pod, message), env)
      : next;
  }
  const containers = worker.containers.map((view) => {
    const before = view.actuated ?? worker.pod;
    const isChanged =
      changedResources(before, pod, view.name).length > 0 ||
      !jsonEqual(before.spec.resources, pod.spec.resources);
    return { ...view, actuated: view.live !== null && isChanged ? before : null };
  });
  const resizing = { generation: pod.metadata.generation ?? 1, error: '' };
  const allocated = { ...worker, pod, containers, pendingResize: null, resizing };
  const counted = countRequests(countRequests(state, worker.pod, -1), pod, 1);
  expectFreeResources(withPod(counted, allocated), env);
  return podEvent(
    withPod(counted, allocated),
    allocated,
    'Normal',
    'ResizeStarted',
    resizeMessage('started', pod),
    env,
  );
}

/** Resources may have become free, so deferred resizes are tried again. */
export function expectFreeResources(state: KubeletState, { context }: Env): void {
  for (const { pendingResize, counted } of state.pods.values())
    if (pendingResize !== null && counted) return context.timer({ name: 'resize', afterInUs: 1_000 });
}

/** Retries the deferred resizes, highest priority first. */
export function retryResizes(state: KubeletState, env: Env, sync: Sync): KubeletState {
  return [...state.pods.values()]
    .filter(({ pendingResize }) => pendingResize !== null)
    .sort((a, b) => (b.pod.spec.priority ?? 0) - (a.pod.spec.priority ?? 0))
    .reduce((next, worker) => sync(allocateResize(next, worker, env), worker.uid, env), state);
}

/** Whether the container's `resizePolicy` demands a restart for what has changed. */
export function resizeNeedsRestart({ pod }: PodWorker, { name, actuated }: ContainerView): boolean {
  if (actuated === null) return false;
  const changed = changedResources(actuated, pod, name);
  const policies = (containerIn(pod, name)['resizePolicy'] ?? []) as readonly Readonly<
    Record<string, string>
  >[];
  return policies.some(
    ({ resourceName = '', restartPolicy }) =>
      restartPolicy === 'RestartContainer' && changed.includes(resourceName),
  );
}

const awaitsUpdate = ({ actuated, live }: ContainerView) => actuated !== null && live?.state === 'RUNNING';

/** Updates the cgroup of the next container that needs it. Returns null if this sync has none left. */
export function updateNextContainer(state: KubeletState, worker: PodWorker, env: Env): KubeletState | null {
  if (worker.resizing === null) return null;
  const view = worker.containers.find(
    (one) => awaitsUpdate(one) && !worker.tried.includes(`resize/${one.name}`),
  );
  if (view === undefined) return null;
  const busy: PodWorker = {
    ...worker,
    step: { at: 'resize' },
    tried: [...worker.tried, `resize/${view.name}`],
  };
  const resources = criResourcesOf(worker.pod, containerIn(worker.pod, view.name));
  const request = { method: 'UpdateContainerResources' as const, container: view.live?.id ?? '', resources };
  return callFor(withPod(state, busy), busy, request, env, view.name);
}

/** The answer to UpdateContainerResources. A failed update is retried with the next sync. */
export function onContainerUpdated(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  answer: CriResponse,
  env: Env,
): KubeletState {
  const idle: PodWorker = { ...worker, step: { at: 'idle' } };
  if (answer.method !== 'error' || worker.resizing === null)
    return withPod(state, { ...withContainerView(idle, container, { actuated: null }), again: true });
  const error = answer.message;
  const isNew = worker.resizing.error === '';
  const resizing = { ...worker.resizing, error };
  const next = withPod(state, { ...idle, resizing, again: isNew, retryInUs: retryInUs(worker, env) });
  return isNew
    ? podEvent(next, worker, 'Warning', 'ResizeError', resizeMessage('error', worker.pod, error), env)
    : next;
}

/** Ends a resize once every running container has its allocated resources. */
export function completeResize(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  if (worker.containers.some(awaitsUpdate)) return state;
  const next = withPod(state, { ...worker, resizing: null });
  return podEvent(next, worker, 'Normal', 'ResizeCompleted', resizeMessage('completed', worker.pod), env);
}
