/**
 * `/portforward/…`: the kubelet proxies a port-forward tunnel to the runtime. The tunnel is kept as the open
 * PortForward call. Models getPortForward in pkg/kubelet/server.
 */
import type { CriResponse } from '../../wires/cri.ts';
import type { HttpFrame, HttpMessage, HttpRequest } from '../../wires/http.ts';
import { describeForwarded } from '../../wires/port-forward.ts';
import { call } from './cri-calls.ts';
import { stateWith } from './draft.ts';
import { respond, workerOf } from './logs-server.ts';
import type { CriPurpose, Env, HttpReply, KubeletState } from './types.ts';

type Tunnel = Extract<CriPurpose, { for: 'tunnel' }>;

export function servePortForward(
  state: KubeletState,
  request: HttpRequest,
  from: string,
  exchange: number,
  env: Env,
): KubeletState {
  const [, , namespace = '', name = ''] = request.path.split('/');
  const reply = { id: request.id, to: from, exchange };
  const pod = `${namespace}/${name}`;
  const worker = workerOf(state, pod);
  const sandbox = worker?.sandbox?.id;
  if (sandbox !== undefined)
    return call(state, { method: 'PortForward', sandbox }, { for: 'tunnel', reply, pod, sandbox }, env, {
      pod,
    });
  if (worker)
    respond(
      { ...reply, failure: 'not-running' },
      500,
      `failed to find sandboxID for pod ${name}_${namespace}(${worker.uid})`,
      env,
    );
  else respond(reply, 404, 'pod does not exist', env);
  return state;
}

/** By id alone: behind a load balancer, later messages may seem to come from the balancer. */
function findTunnel(state: KubeletState, id: number): readonly [number, Tunnel] | undefined {
  for (const [key, purpose] of state.calls)
    if (purpose.for === 'tunnel' && purpose.reply.id === id) return [key, purpose];
  return undefined;
}

function send({ to, exchange }: HttpReply, body: HttpMessage, verb: string, label: string, env: Env): void {
  const role = body.kind === 'end' ? 'answer' : 'event';
  env.context.send({ to, wire: 'http', verb, label, body, role, exchange });
}

/** The runtime opened the tunnel, refused it, or went away. */
export function onTunnelAnswer(
  state: KubeletState,
  id: number,
  tunnel: Tunnel,
  answer: CriResponse | { readonly method: 'lost' },
  env: Env,
): KubeletState {
  const { reply, isOpen } = tunnel;
  if (answer.method === 'done') {
    respond(reply, 200, null, env, 'event');
    return stateWith(state, { calls: state.calls.with(id, { ...tunnel, isOpen: true }) });
  }
  if (isOpen) send(reply, { kind: 'end', id: reply.id }, 'end', '', env);
  else respond(reply, 500, answer.method === 'error' ? answer.message : 'container runtime is down', env);
  return state;
}

export function onTunnelFrame(state: KubeletState, frame: HttpFrame, env: Env): KubeletState {
  const [, tunnel] = findTunnel(state, frame.id) ?? [];
  if (tunnel === undefined) return state;
  const { reply, pod, sandbox } = tunnel;
  const request = { method: 'PortForwardData' as const, sandbox, forwarded: frame.forwarded };
  return call(state, request, { for: 'forwarded', reply }, env, { pod });
}

export function onForwardedReply(
  state: KubeletState,
  reply: HttpReply,
  answer: CriResponse,
  env: Env,
): KubeletState {
  if (answer.method !== 'PortForwardData') return state;
  const { verb, label } = describeForwarded(answer.forwarded.data);
  send(reply, { kind: 'stream', id: reply.id, type: 'CHUNK', object: answer.forwarded }, verb, label, env);
  return state;
}

/** The client closed its request, which may be a tunnel. */
export function closeTunnel(state: KubeletState, id: number): KubeletState {
  const [key] = findTunnel(state, id) ?? [];
  return key === undefined ? state : stateWith(state, { calls: state.calls.without(key) });
}
