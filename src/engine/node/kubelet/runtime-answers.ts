/** Answers of the container runtime, sorted to whoever asked. */
import type { Delivery } from '../../sim/part.ts';
import type { CriRequest, CriResponse } from '../../wires/cri.ts';
import { noteSandboxes } from './changed-sandbox.ts';
import { reclaimDisk } from './disk-pressure.ts';
import { onDialDelivery } from './dialer.ts';
import { podEvent } from './events.ts';
import { stateWith } from './draft.ts';
import { onExecAnswer } from './exec-server.ts';
import { logError } from './journal.ts';
import { onLogLines, sendChunk } from './logs-server.ts';
import { showMirrors } from './mirror-pods.ts';
import { register, setReady } from './node-status.ts';
import { onRelisted, recoverRunningPods } from './pleg.ts';
import { onWorkerAnswer, syncPod } from './pod-worker.ts';
import { onForwardedReply, onTunnelAnswer } from './port-forward-server.ts';
import { onProbeAnswer, onProbeRun } from './prober.ts';
import { runManifests } from './static-pods.ts';
import { onStatsAnswer } from './stats-server.ts';
import type { CriPurpose, Env, KubeletState } from './types.ts';
import { onHostPathAnswer } from './volume-lookups.ts';

const RUNTIME_RETRY_IN_US = 5_000_000;
const RUNTIME_PATIENCE_IN_US = 30_000_000;

function forget(state: KubeletState, id: number): KubeletState {
  return stateWith(state, { calls: state.calls.without(id) });
}

/** Both lists of the first relist are there: the node can be told to be ready. */
function stockTaken(state: KubeletState, env: Env): KubeletState {
  const { sandboxes, containers } = state.listed;
  const found = recoverRunningPods(sandboxes ?? [], containers ?? []);
  const ready = setReady(
    stateWith(state, { found, agent: { ...state.agent, runtimeReady: true } }),
    true,
    env,
  );
  return register(runManifests(ready, env), env);
}

function onContainers(
  state: KubeletState,
  answer: Extract<CriResponse, { method: 'ListContainers' }>,
  env: Env,
): KubeletState {
  const listed = { ...state.listed, containers: answer.containers };
  const next = stateWith(state, { listed });
  if (state.agent.phase === 'booting') return stockTaken(next, env);
  const back = noteSandboxes(
    state.agent.runtimeReady ? next : recovered(next, env),
    listed.sandboxes ?? [],
    env,
  );
  return onRelisted(
    { ...back, listed: { sandboxes: null, containers: null } },
    listed.sandboxes ?? [],
    answer.containers,
    env,
  );
}

/** The runtime answers again: every Pod is looked at. */
function recovered(state: KubeletState, env: Env): KubeletState {
  let { dirty } = state;
  for (const uid of state.pods.keys()) dirty = dirty.with(uid, 0);
  env.context.cancel('runtime-down');
  const ready = setReady(
    stateWith(state, { dirty, agent: { ...state.agent, runtimeReady: true } }),
    true,
    env,
  );
  return showMirrors(runManifests(ready, env), env);
}

function onAnswer(state: KubeletState, purpose: CriPurpose, answer: CriResponse, env: Env): KubeletState {
  switch (purpose.for) {
    case 'worker':
      return onWorkerAnswer(state, purpose, answer, env);
    case 'exec':
      return onExecAnswer(state, purpose, answer, env);
    case 'probe-run':
      return onProbeRun(state, purpose, answer, env, syncPod);
    case 'tunnel':
      return onTunnelAnswer(state, answer.id, purpose, answer, env);
    case 'forwarded':
      return onForwardedReply(state, purpose.reply, answer, env);
    case 'stats':
      return onStatsAnswer(state, purpose, answer, env);
    case 'host-path':
      return onHostPathAnswer(state, purpose, answer, env);
    case 'reclaim':
      return reclaimDisk(state, answer, env, syncPod);
    case 'list-sandboxes':
      return answer.method === 'ListPodSandbox'
        ? stateWith(state, { listed: { ...state.listed, sandboxes: answer.sandboxes } })
        : state;
    case 'list-containers':
      return answer.method === 'ListContainers' ? onContainers(state, answer, env) : runtimeDown(state, env);
    default:
      return state;
  }
}

/** A message on the CRI wire. Some calls stay open: followed logs, probes, streamed commands. */
export function onRuntimeAnswer(state: KubeletState, body: unknown, env: Env): KubeletState {
  const answer = body as CriResponse;
  if (answer.method === 'Status')
    return answer.conditions.every(({ status }) => status) ? state : failAll(runtimeDown(state, env), env);
  const purpose = state.calls.get(answer.id);
  if (!purpose) return state;
  if (purpose.for === 'log') {
    const { state: next, open } = onLogLines(state, purpose.stream, answer, env);
    return open ? next : forget(next, answer.id);
  }
  if (purpose.for === 'exec' && answer.method === 'ExecOutput') {
    sendChunk(purpose.reply, answer.chunk, env);
    return state;
  }
  // A probe's call stays open, too, unless it was refused.
  if (purpose.for === 'probe') {
    const next = answer.method === 'Probe' ? state : forget(state, answer.id);
    return onProbeAnswer(next, purpose, answer, env, syncPod);
  }
  return onAnswer(forget(state, answer.id), purpose, answer, env);
}

/** A socket event or a timer of a probe's or a hook's connection. */
export function onDial(state: KubeletState, id: number, delivery: Delivery, env: Env): KubeletState {
  const { state: next, done } = onDialDelivery(state, id, delivery, env);
  if (done === undefined) return next;
  const { caller, result } = done;
  const worker = caller.for === 'worker' && result.isWarning ? next.pods.get(caller.uid) : undefined;
  const warned = worker
    ? podEvent(next, worker, 'Warning', 'LifecycleHTTPFallback', result.output, env)
    : next;
  return onAnswer(warned, caller, { method: 'Probe', id, ...result }, env);
}

function failCall(state: KubeletState, id: number, env: Env): KubeletState {
  const purpose = state.calls.get(id);
  if (!purpose || purpose.for === 'dial') return state;
  const next = forget(state, id);
  if (purpose.for === 'log') return onLogLines(next, purpose.stream, { method: 'lost' }, env).state;
  if (purpose.for === 'exec') return onExecAnswer(next, purpose, { method: 'lost' }, env);
  if (purpose.for === 'tunnel') return onTunnelAnswer(next, id, purpose, { method: 'lost' }, env);
  if (purpose.for === 'host-path') return onHostPathAnswer(next, purpose, { method: 'lost' }, env);
  if (purpose.for === 'stats') return onStatsAnswer(next, purpose, { method: 'lost' }, env);
  if (purpose.for === 'probe') return onProbeAnswer(next, purpose, { method: 'lost' }, env, syncPod);
  if (purpose.for === 'worker') return onWorkerAnswer(next, purpose, { method: 'lost' }, env);
  return next;
}

function failAll(state: KubeletState, env: Env): KubeletState {
  return state.calls.keys().reduce((s, id) => failCall(s, id, env), state);
}

/** Nobody listens at the runtime's socket, or it closed. The node is not ready 30 s after the last good check, of which there is one every 5 s. */
export function runtimeLost(
  state: KubeletState,
  delivery: Extract<Delivery, { kind: 'refused' | 'reset' }>,
  env: Env,
): KubeletState {
  const next = runtimeDown(state, env);
  if (delivery.kind === 'refused') return failCall(next, (delivery.body as CriRequest).id, env);
  return failAll(next, env);
}

/** A runtime that hangs closes no socket. Its status check is not simulated, so the next heartbeat notices the silence. */
export function checkRuntime(state: KubeletState, env: Env): KubeletState {
  const silence = state.agent.runtimeReady ? env.context.silenceOf(env.config.runtime) : null;
  return silence ? runtimeDown(state, env, env.context.nowUs - silence.sinceUs) : state;
}

function runtimeDown(state: KubeletState, env: Env, silentInUs = 0): KubeletState {
  const { agent } = state;
  logError(env, 'kubelet.go:2661', 'Skipping pod synchronization', { err: 'container runtime is down' });
  let next: KubeletState = stateWith(state, { agent: { ...agent, runtimeReady: false } });
  if (agent.phase === 'booting') next = register(setReady(next, false, env), env);
  else if (agent.runtimeReady)
    env.context.timer({
      name: 'runtime-down',
      afterInUs: Math.max(
        0,
        RUNTIME_PATIENCE_IN_US - silentInUs - env.context.random.between(0, RUNTIME_RETRY_IN_US),
      ),
    });
  env.context.timer({
    name: 'runtime-retry',
    afterInUs: RUNTIME_RETRY_IN_US,
    periodic: true,
    background: true,
  });
  return next;
}
