/**
 * Startup, liveness and readiness probes. The real kubelet runs each probe in every period. Here the runtime
 * predicts the result where it can and reports when it changes, so a probe that keeps succeeding costs
 * nothing. Other probes are really run. Models prober/worker.go and prober_manager.go.
 */
import type { Probe } from '../../../kube/types/pod.ts';
import type { ProbeFailure } from '../../../protocol/view-state.ts';
import { commandTimedOut } from '../../os/net/prober.ts';
import type { CriResponse, ProbeResult } from '../../wires/cri.ts';
import { runtimeIdOf } from './container-id.ts';
import { call, withContainerView, withPod } from './cri-calls.ts';
import { dial } from './dialer.ts';
import { stateWith } from './draft.ts';
import { podEvent } from './events.ts';
import { targetOf } from './handlers.ts';
import { containerSpec, isStarted, podStatus } from './pod-status.ts';
import { probeReason } from './reasons.ts';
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
    // Routine while it succeeds; `count` brings a failure to the foreground.
    ...(probe.rerun !== undefined && probe.last === true && { background: true }),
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

interface Found {
  readonly worker: PodWorker;
  readonly view: ContainerView;
  readonly probe: ProbeState;
}

function find(state: KubeletState, key: string): Found | undefined {
  const [uid = '', container, kind] = key.split('/');
  const worker = state.pods.get(uid);
  const view = worker?.containers.find(({ name }) => name === container);
  const probe = view?.probes.find((p) => p.kind === kind);
  return worker && view?.live?.state === 'RUNNING' && probe ? { worker, view, probe } : undefined;
}

/** A probe's tick. The first one asks the runtime; later ones count the known result, or run the probe. */
export function onProbeTick(state: KubeletState, key: string, env: Env, sync: Sync): KubeletState {
  const found = find(state, key);
  if (!found) return state;
  const { worker, view, probe } = found;
  const isEnding = worker.value.startsWith('TerminatingPod');
  if (probe.onHold || probe.isRunning || (isEnding && probe.kind !== 'readiness')) return state;
  if (probe.rerun !== undefined) return run(state, key, found, env);
  if (probe.answer) return count(state, found, probe.answer, env, sync);
  const spec = specOf(worker, view.name, probe.kind);
  const target = targetOf(worker, view.name, spec, env);
  if (!target) return state;
  if (target.by !== 'exec' && target.port === 0)
    return count(state, found, unknownPortError(spec), env, sync);
  const request = {
    method: 'Probe' as const,
    container: view.live?.id ?? '',
    target,
    timeoutInSeconds: spec.timeoutSeconds ?? 1,
    follow: true,
  };
  const purpose: CriPurpose = { for: 'probe', key, container: request.container };
  return call(state, request, purpose, env, { pod: worker.key, label: `${worker.key}/${view.name}` });
}

function unknownPortError({ httpGet, tcpSocket }: Probe): ProbeResult {
  const output = `strconv.Atoi: parsing "${(httpGet ?? tcpSocket)?.port}": invalid syntax`;
  return { ok: false, output, isError: true };
}

/** Runs a probe whose result the runtime cannot predict. */
function run(state: KubeletState, key: string, { worker, view, probe }: Found, env: Env): KubeletState {
  const spec = specOf(worker, view.name, probe.kind);
  const target = targetOf(worker, view.name, spec, env);
  if (!target) return state;
  const rerun = probe.rerun === 'always' ? probe.rerun : undefined;
  const next = withPod(state, withProbe(worker, view, { ...probe, rerun, isRunning: true }));
  const container = view.live?.id ?? '';
  const purpose: CriPurpose = { for: 'probe-run', key, container };
  const timeoutInSeconds = spec.timeoutSeconds ?? 1;
  if (target.by !== 'exec') return dial(next, target, timeoutInSeconds, purpose, env);
  const request = {
    method: 'ExecSync' as const,
    container,
    command: target.command,
    stdin: '',
    timeoutInSeconds,
  };
  return call(next, request, purpose, env, { pod: worker.key, label: `${worker.key}/${view.name}` });
}

function resultOf(answer: CriResponse, { exec, timeoutSeconds = 1 }: Probe): ProbeResult {
  if (answer.method === 'Probe') return answer;
  if (answer.method === 'ExecSync')
    return { ok: answer.exitCode === 0, output: answer.stdout + answer.stderr };
  const { code = 'Unknown', message = '' } = answer.method === 'error' ? answer : {};
  if (code === 'DeadlineExceeded') return commandTimedOut(exec?.command ?? [], timeoutSeconds);
  return { ok: false, output: `rpc error: code = ${code} desc = ${message}`, isError: true };
}

/** A real run has ended. Only a success is remembered. */
export function onProbeRun(
  state: KubeletState,
  { key, container }: Extract<CriPurpose, { for: 'probe-run' }>,
  response: CriResponse,
  env: Env,
  sync: Sync,
): KubeletState {
  const found = find(state, key);
  if (!found?.probe.isRunning || found.view.live?.id !== container) return state;
  const answer = resultOf(response, specOf(found.worker, found.view.name, found.probe.kind));
  const rerun = found.probe.rerun ?? (answer.ok ? undefined : 'once');
  return count(
    state,
    { ...found, probe: { ...found.probe, answer, rerun, isRunning: false } },
    answer,
    env,
    sync,
  );
}

/** The runtime's first prediction, or a new one. */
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
  const store = (next: ProbeState) => {
    if (!next.onHold && !next.isRunning) arm(worker, view, next, false, env);
    return withPod(state, withProbe(worker, view, next));
  };
  // The runtime went away: the next tick asks again.
  if (answer.method !== 'Probe') return store({ ...probe, answer: null, rerun: undefined, isRunning: false });
  const { method: _method, id: _id, rerun, ...result } = answer;
  if (probe.isRunning) return store({ ...probe, rerun: rerun ?? 'once' });
  const known = rerun === undefined ? { ...probe, answer: result, rerun } : { ...probe, rerun };
  if (probe.answer !== null) return store(known);
  const first = { ...found, probe: known };
  return rerun === undefined ? count(state, first, result, env, sync) : run(state, purpose.key, first, env);
}

function messageOf({ kind }: ProbeState, { ok, output, isError }: ProbeResult): string {
  const what = ok ? 'warning' : isError ? 'errored and resulted in unknown state' : 'failed';
  return `${NAMES[kind]} probe ${what}: ${output}`;
}

function recordResult(
  state: KubeletState,
  { worker, view, probe }: Found,
  result: ProbeResult,
  env: Env,
): KubeletState {
  const { ok, isWarning } = result;
  if (ok && !isWarning) return state;
  const message = messageOf(probe, result);
  return podEvent(state, worker, 'Warning', ok ? 'ProbeWarning' : 'Unhealthy', message, env, view.name);
}

function counted(probe: ProbeState, ok: boolean, threshold: number): ProbeState {
  const inARow = probe.last === ok ? probe.run + 1 : 1;
  const isDecided = inARow >= threshold;
  const onHold = isDecided && (probe.kind === 'startup' || (probe.kind === 'liveness' && !ok));
  return { ...probe, last: ok, run: inARow, result: isDecided ? ok : probe.result, onHold };
}

/** The failure of the probe that has reached its threshold, and so ends the attempt with this id. */
export function fatalFailureOf({ live, probes }: ContainerView, id: string): ProbeFailure | null {
  if (live?.id !== id) return null;
  return probes.find(({ onHold, last }) => onHold && last === false)?.failure ?? null;
}

/** One more result. */
function count(state: KubeletState, found: Found, result: ProbeResult, env: Env, sync: Sync): KubeletState {
  const { worker, view, probe } = found;
  const { ok, isError, isWarning } = result;
  if (probe.last === true && !ok) env.context.comeForward();
  const spec = specOf(worker, view.name, probe.kind);
  const { failureThreshold = 3, successThreshold = 1 } = spec;
  const threshold = ok ? successThreshold : failureThreshold;
  const failure = ok
    ? undefined
    : { probe: probe.kind, atUs: env.context.nowUs, message: messageOf(probe, result) };
  const after = { ...(isError ? probe : counted(probe, ok, threshold)), failure };
  if (after.last === false) env.context.explain(probeReason(worker, view.name, spec, after, result.output));
  const now = withProbe(worker, view, after);
  const next = withPod(recordResult(state, found, result, env), now);
  const isSettled = ok && !isWarning && after.run >= threshold && after.rerun === undefined;
  if (!after.onHold && !isSettled) arm(now, view, after, false, env);
  return after.result === probe.result ? next : onResult(next, now, view.name, after, env, sync);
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
