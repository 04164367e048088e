/**
 * Startup, liveness and readiness probes. The real kubelet asks each container again and again; here the runtime's side says when its answer becomes
 * another one, and only what a tick would change is computed: a probe that goes on succeeding costs nothing. Models prober/worker.go and prober_manager.go.
 */
import type { Probe } from '../../../kube/types/pod.ts';
import type { CriResponse } from '../../wires/cri.ts';
import { runtimeIdOf } from './container-id.ts';
import { call, withContainerView, withPod } from './cri-calls.ts';
import { stateWith } from './draft.ts';
import { podEvent } from './events.ts';
import { targetOf } from './handlers.ts';
import { containerSpec, isStarted, podStatus } from './pod-status.ts';
import { setStatus } from './status-manager.ts';
import type {
  ContainerView,
  CriPurpose,
  Env,
  KubeletState,
  PodWorker,
  ProbeKind,
  ProbeState,
} from './types.ts';

const FIELDS = { startup: 'startupProbe', liveness: 'livenessProbe', readiness: 'readinessProbe' } as const;
const KINDS: readonly ProbeKind[] = ['startup', 'liveness', 'readiness'];
const NAMES = { startup: 'Startup', liveness: 'Liveness', readiness: 'Readiness' } as const;
const SECOND = 1_000_000;

/** What syncs a Pod; handed in, because the worker's files need this one. */
export type Sync = (state: KubeletState, uid: string, env: Env) => KubeletState;

function specOf(worker: PodWorker, container: string, kind: ProbeKind): Probe {
  return containerSpec(worker, container)[FIELDS[kind]] ?? {};
}

/** Probes as they stand when a container begins to run; of one that ran before the kubelet did, the Pod's status is believed. */
export function freshProbes(
  worker: PodWorker,
  view: ContainerView,
  id: string,
  { context }: Env,
): readonly ProbeState[] {
  if (view.kind === 'init') return [];
  const spec = containerSpec(worker, view.name);
  const { containerStatuses = [], initContainerStatuses = [] } = worker.pod.status ?? {};
  const told = [...containerStatuses, ...initContainerStatuses].find(
    ({ containerID }) => runtimeIdOf(containerID) === id,
  );
  return KINDS.filter((kind) => spec[FIELDS[kind]]).map((kind) => ({
    kind,
    // Workers tick from the Pod's first sync on; readiness is asked at once when the first status would tell it.
    sinceUs: kind === 'readiness' ? context.nowUs : worker.mountsSinceUs,
    answer: null,
    last: null,
    run: 0,
    result:
      kind === 'startup' ? (told?.started ? true : null) : kind === 'liveness' || (told?.ready ?? false),
    onHold: kind === 'startup' && (told?.started ?? false),
  }));
}

const timerOf = (uid: string, container: string, kind: ProbeKind) => `probe/${uid}/${container}/${kind}`;

/** Arms the next tick at which the container is old enough. */
function arm(
  worker: PodWorker,
  view: ContainerView,
  probe: ProbeState,
  isNow: boolean,
  { context }: Env,
): void {
  const { periodSeconds = 10, initialDelaySeconds = 0 } = specOf(worker, view.name, probe.kind);
  const period = Math.max(1, periodSeconds) * SECOND;
  const from = Math.max(
    context.nowUs + (isNow ? 0 : 1),
    (view.live?.startedAtUs ?? 0) + initialDelaySeconds * SECOND,
  );
  const ticks = Math.ceil((from - probe.sinceUs) / period);
  context.timer({
    name: timerOf(worker.uid, view.name, probe.kind),
    afterInUs: Math.max(0, probe.sinceUs + ticks * period - context.nowUs),
    data: `${worker.uid}/${view.name}/${probe.kind}`,
    periodic: true,
  });
}

/** Starts the probes whose turn it is: `startup` alone until it has succeeded, then the others. */
export function armProbes(worker: PodWorker, view: ContainerView, env: Env): void {
  const started = isStarted(view);
  for (const probe of view.probes)
    if ((probe.kind === 'startup') !== started) arm(worker, view, probe, probe.kind === 'readiness', env);
}

/** The container has ended, and the calls that its probes kept open with it. */
export function endProbes(
  state: KubeletState,
  worker: PodWorker,
  view: ContainerView,
  { context }: Env,
): KubeletState {
  if (view.probes.length === 0) return state;
  for (const { kind } of view.probes) context.cancel(timerOf(worker.uid, view.name, kind));
  let { calls } = state;
  for (const id of state.calls.keys()) {
    const purpose = state.calls.get(id);
    if (purpose?.for === 'probe' && purpose.container === view.live?.id) calls = calls.without(id);
  }
  return stateWith(state, { calls });
}

function withProbe(worker: PodWorker, view: ContainerView, probe: ProbeState): PodWorker {
  const probes = view.probes.map((other) => (other.kind === probe.kind ? probe : other));
  return withContainerView(worker, view.name, { probes });
}

function find(
  state: KubeletState,
  key: string,
): { readonly worker: PodWorker; readonly view: ContainerView; readonly probe: ProbeState } | undefined {
  const [uid = '', container, kind] = key.split('/');
  const worker = state.pods.get(uid);
  const view = worker?.containers.find(({ name }) => name === container);
  const probe = view?.probes.find((p) => p.kind === kind);
  return worker && view?.live?.state === 'RUNNING' && probe ? { worker, view, probe } : undefined;
}

/** A probe's tick: the first one asks, the later ones count what is known. */
export function onProbeTick(state: KubeletState, key: string, env: Env, sync: Sync): KubeletState {
  const found = find(state, key);
  if (!found) return state;
  const { worker, view, probe } = found;
  const isEnding = worker.value.startsWith('TerminatingPod');
  if (probe.onHold || (isEnding && probe.kind !== 'readiness')) return state;
  if (probe.answer) return count(state, worker, view, probe, env, sync);
  const spec = specOf(worker, view.name, probe.kind);
  const target = targetOf(worker, view.name, spec, env);
  if (!target) return state;
  const request = {
    method: 'Probe' as const,
    container: view.live?.id ?? '',
    target,
    timeoutInSeconds: spec.timeoutSeconds ?? 1,
    follow: true,
  };
  const purpose: CriPurpose = { for: 'probe', key, container: view.live?.id ?? '' };
  return call(state, request, purpose, env, { pod: worker.key, label: `${worker.key}/${view.name}` });
}

/** The runtime's side has an answer, or another one than before. */
export function onProbeAnswer(
  state: KubeletState,
  purpose: Extract<CriPurpose, { for: 'probe' }>,
  answer: CriResponse | { readonly method: 'lost' },
  env: Env,
  sync: Sync,
): KubeletState {
  const found = find(state, purpose.key);
  if (!found || found.view.live?.id !== purpose.container) return state;
  const { worker, view, probe } = found;
  if (answer.method !== 'Probe') {
    // The runtime went away: the next tick asks again.
    arm(worker, view, probe, false, env);
    return withPod(state, withProbe(worker, view, { ...probe, answer: null }));
  }
  const known = { ...probe, answer: { ok: answer.ok, output: answer.output } };
  const now = withProbe(worker, view, known);
  if (probe.answer === null) return count(withPod(state, now), now, view, known, env, sync);
  if (!probe.onHold) arm(worker, view, probe, false, env);
  return withPod(state, now);
}

/** One more result. */
function count(
  state: KubeletState,
  worker: PodWorker,
  view: ContainerView,
  probe: ProbeState,
  env: Env,
  sync: Sync,
): KubeletState {
  const { ok, output } = probe.answer ?? { ok: false, output: '' };
  const { failureThreshold = 3, successThreshold = 1 } = specOf(worker, view.name, probe.kind);
  const run = probe.last === ok ? probe.run + 1 : 1;
  const isDecided = run >= (ok ? successThreshold : failureThreshold);
  const onHold = isDecided && (probe.kind === 'startup' || (probe.kind === 'liveness' && !ok));
  const counted: ProbeState = { ...probe, last: ok, run, result: isDecided ? ok : probe.result, onHold };
  const now = withProbe(worker, view, counted);
  const told = ok
    ? state
    : podEvent(
        state,
        now,
        'Warning',
        'Unhealthy',
        `${NAMES[probe.kind]} probe failed: ${output}`,
        env,
        view.name,
      );
  const next = withPod(told, now);
  if (!onHold && !(ok && isDecided)) arm(now, view, counted, false, env);
  return counted.result === probe.result ? next : onResult(next, now, view.name, counted, env, sync);
}

/** A probe says something new: the status tells it, and the Pod is looked at. */
function onResult(
  state: KubeletState,
  worker: PodWorker,
  container: string,
  { kind, result }: ProbeState,
  env: Env,
  sync: Sync,
): KubeletState {
  const view = worker.containers.find(({ name }) => name === container);
  if (kind === 'startup' && result && view) armProbes(worker, view, env);
  if (worker.value.startsWith('TerminatingPod')) return setStatus(state, worker, podStatus(worker, env), env);
  return sync(state, worker.uid, env);
}
