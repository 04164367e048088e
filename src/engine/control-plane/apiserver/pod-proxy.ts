/**
 * The `proxy` subresource of Pods and Services. The API server has no sockets in the model, so it dials from the
 * Pod's node. Models apimachinery util/proxy.
 */
import { serviceUnavailable } from '../../../kube/api/status.ts';
import { withTextBody } from '../../os/http-servers/message-text.ts';
import { headerOf } from '../../os/http-servers/types.ts';
import { uriOf } from '../../wires/http.ts';
import { endpointText } from '../../wires/packet.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import { isWebResponse, requestPayload } from '../../wires/web.ts';
import { takeId } from './etcd-client.ts';
import { addInFlight, removeInFlight } from './in-flight.ts';
import { refuse, respond, subjectOfCall, tracePhases } from './response.ts';
import { type Call, callWith, type Env, type InFlightRequest, type Plan } from './types.ts';

type ProxyPlan = Extract<Plan, { kind: 'proxy' }>;

/** The timeout of client-go's dialer (transport/cache.go). */
export const DIAL_TIMEOUT_IN_US = 30_000_000;
const socketOf = (id: number) => `proxy/${id}`;

export function proxyToPod(
  env: Env,
  call: Call,
  plan: ProxyPlan,
  afterInUs: number,
  fromState: string,
): void {
  const { draft, config, context } = env;
  const kernel = config.kernelOf?.(plan.node);
  if (kernel === undefined || !context.isThere(kernel))
    return refuse(
      call,
      env,
      serviceUnavailable('kube-orrery: the proxy is not simulated for a node without a network stack'),
      afterInUs,
    );
  const { method, query, userAgent, contentType, text, body } = call.request;
  const { to, isTls, nodeAddress: address } = plan;
  const path = call.info.path.replace(/^(?:\/[^/]*){6}\/proxy\/?/, '/');
  const payload = requestPayload({
    method,
    host: endpointText(to),
    path: uriOf({ path, query }),
    headers: [
      ['User-Agent', userAgent],
      ['X-Forwarded-Uri', call.info.path],
      ...(contentType === '' ? [] : [['Content-Type', contentType] as const]),
    ],
    body: text ?? (body === null ? '' : JSON.stringify(body)),
    isTls,
  });
  const id = takeId(draft);
  const dial: Syscall = {
    call: 'connect',
    socket: socketOf(id),
    protocol: 'tcp',
    address,
    to,
    payload,
    timeoutInUs: DIAL_TIMEOUT_IN_US,
  };
  context.send({
    to: kernel,
    wire: 'syscall',
    verb: payload.verb,
    label: payload.label,
    body: dial,
    role: 'event',
    subject: subjectOfCall(call),
    afterInUs,
    cause: tracePhases(call, context, fromState, 'kubelet'),
  });
  addInFlight(env, {
    id,
    call: callWith(call, {
      seated: true,
      level: '',
      plan: { ...plan, isLost: context.silenceOf(kernel) !== null },
    }),
    waitsFor: 'pod',
    kubelet: kernel,
  });
}

export function failProxy(env: Env, flight: InFlightRequest, why: string): void {
  removeInFlight(env, flight);
  const error = why === 'EOF' ? why : `dial tcp ${endpointText((flight.call.plan as ProxyPlan).to)}: ${why}`;
  refuse(flight.call, env, serviceUnavailable(`error trying to reach service: ${error}`), 0);
}

export function onProxySocket(env: Env, kernel: string, event: SocketEvent): void {
  const { draft, context } = env;
  const { socket } = event;
  if (event.event === 'data' && !event.ended)
    context.send({
      to: kernel,
      wire: 'syscall',
      verb: 'close',
      label: '',
      body: { call: 'close', socket },
      role: 'event',
    });
  const flight = draft.flights.find(({ id }) => socketOf(id) === socket);
  if (flight === undefined) return;
  if (event.event === 'failed')
    return failProxy(
      env,
      flight,
      event.why === 'ECONNREFUSED' ? 'connect: connection refused' : 'i/o timeout',
    );
  if (event.event === 'closed' || !isWebResponse(event.payload.body)) return failProxy(env, flight, 'EOF');
  const { code, headers, body } = withTextBody(event.payload.body);
  removeInFlight(env, flight);
  const cause = tracePhases(flight.call, context, 'kubelet', 'answered', code);
  respond(flight.call, env, code, body, 0, headerOf(headers, 'Content-Type') ?? 'text/plain', cause);
}
