/**
 * Connections of probes and hooks. They start in the node's network namespace, so `localhost` is the node,
 * and names go to the node's DNS server, which does not know Services.
 */
import { nodeDnsOf } from '../../../kube/resolver/pod-dns.ts';
import {
  dropLookup,
  handleLookup,
  lookupIdOf,
  lookUpName,
  type NameLookupStep,
  type NetworkEnvironment,
} from '../../os/net/name-lookup.ts';
import { responseFromText } from '../../os/http-servers/message-text.ts';
import {
  type ConnectionOutcome,
  judgeProbe,
  type NetworkTarget,
  probeRequestOf,
} from '../../os/net/prober.ts';
import { DIAL_ERRORS } from '../../os/net/web-client.ts';
import type { Delivery } from '../../sim/part.ts';
import type { ProbeResult } from '../../wires/cri.ts';
import { isLoopbackAddress } from '../../wires/packet.ts';
import { CONNECTED, type SocketEvent, type Syscall } from '../../wires/syscall.ts';
import { isWebResponse, requestPayload } from '../../wires/web.ts';
import { stateWith } from './draft.ts';
import type { CriPurpose, Dial, Env, KubeletState } from './types.ts';

/** The prefix of a dial's sockets, and of the timer that ends it. */
const DIAL = 'dial/';

function environmentOf({ config }: Env): NetworkEnvironment {
  const { resolvConf, hosts } = nodeDnsOf(config.node);
  return { kernel: config.kernel ?? '', address: config.address ?? '192.0.2.10', resolvConf, hosts };
}

function syscall(body: Syscall, verb: string, label: string, env: Env): void {
  env.context.send({ to: environmentOf(env).kernel, wire: 'syscall', verb, label, body, role: 'event' });
}

const socketOf = (id: number, { attempt }: Dial): string =>
  `${DIAL}${id}/${attempt.redirects}${attempt.isFallback ? '/http' : ''}`;

/** Makes the dial end with this outcome, now or when its time is up. */
function endAfter(id: number, afterInUs: number, data: ConnectionOutcome, { context }: Env): void {
  context.timer({ name: DIAL + id, afterInUs, data });
}

function afterLookup(id: number, pending: Dial, step: NameLookupStep, env: Env): Dial {
  if ('error' in step) endAfter(id, 0, { kind: 'failed', error: step.error }, env);
  if (!('address' in step)) return { ...pending, lookup: 'error' in step ? null : step };
  const { target } = pending.attempt;
  const { address } = environmentOf(env);
  const isLoopback = isLoopbackAddress(step.address);
  const to = { address: isLoopback ? address : step.address, port: target.port };
  const payload = target.by === 'http' ? requestPayload(probeRequestOf(target)) : null;
  const socket = socketOf(id, pending);
  const body: Syscall = {
    call: 'connect',
    socket,
    protocol: 'tcp',
    address,
    to,
    payload,
    ...(isLoopback && { isLoopback }),
  };
  syscall(body, payload?.verb ?? 'connect', payload?.label ?? `${to.address}:${to.port}`, env);
  return { ...pending, lookup: null, address: step.address };
}

function connect(id: number, pending: Dial, env: Env): Dial {
  const step = lookUpName(environmentOf(env), String(id), pending.attempt.target.host, env.context);
  return afterLookup(id, { ...pending, address: '' }, step, env);
}

/** Starts a probe or a hook. `caller` gets its result. */
export function dial(
  state: KubeletState,
  target: NetworkTarget,
  timeoutInSeconds: number,
  caller: CriPurpose,
  env: Env,
): KubeletState {
  const id = state.nextCall;
  const attempt = { target, timeoutInSeconds, redirects: 0 };
  const fresh: Dial = { for: 'dial', attempt, lookup: null, address: '', caller };
  endAfter(id, timeoutInSeconds * 1_000_000, { kind: 'timeout' }, env);
  // A world without a Pod network has only the runtime's predictions.
  if (env.config.kernel === undefined)
    endAfter(id, 0, { kind: 'failed', error: 'the Pod network is not simulated' }, env);
  const pending = env.config.kernel === undefined ? fresh : connect(id, fresh, env);
  return stateWith(state, { nextCall: id + 1, calls: state.calls.with(id, pending) });
}

/** The dial that a delivery belongs to. */
export function dialIdOf(delivery: Delivery): number | undefined {
  const isSocketEvent = delivery.kind === 'message' && delivery.wire === 'syscall';
  if (!isSocketEvent && delivery.kind !== 'timer') return undefined;
  const name = delivery.kind === 'timer' ? delivery.name : (delivery.body as SocketEvent).socket;
  const id = name.startsWith(DIAL) ? name.split('/')[1] : lookupIdOf(delivery);
  return id === null ? undefined : Number(id);
}

function outcomeOf(event: SocketEvent, { address, attempt }: Dial): ConnectionOutcome {
  if (event.event === 'closed') return { kind: 'closed' };
  if (event.event === 'failed')
    return { kind: 'failed', error: `dial tcp ${address}:${attempt.target.port}: ${DIAL_ERRORS[event.why]}` };
  const { verb, body } = event.payload;
  if (verb === CONNECTED) return { kind: 'connected' };
  const response = typeof body === 'string' ? responseFromText(body) : body;
  return isWebResponse(response)
    ? { kind: 'response', response }
    : { kind: 'failed', error: 'malformed HTTP response' };
}

export interface DialStep {
  readonly state: KubeletState;
  readonly done?: { readonly caller: CriPurpose; readonly result: ProbeResult };
}

export function onDialDelivery(state: KubeletState, id: number, delivery: Delivery, env: Env): DialStep {
  const pending = state.calls.get(id);
  if (pending?.for !== 'dial') return { state };
  const goOn = (next: Dial): DialStep => ({ state: stateWith(state, { calls: state.calls.with(id, next) }) });
  if (lookupIdOf(delivery) !== null) {
    const step = handleLookup(pending.lookup ?? undefined, environmentOf(env), delivery, env.context);
    return step === undefined ? { state } : goOn(afterLookup(id, pending, step, env));
  }
  const event = delivery.kind === 'message' ? (delivery.body as SocketEvent) : undefined;
  const socket = socketOf(id, pending);
  if (event !== undefined && event.socket !== socket) return { state };
  if (pending.lookup !== null) dropLookup(pending.lookup, env.context);
  const isOpen = event === undefined ? pending.address !== '' : event.event === 'data' && !event.ended;
  if (isOpen) syscall({ call: 'close', socket }, 'close', '', env);
  const outcome =
    event === undefined
      ? ((delivery as { data: unknown }).data as ConnectionOutcome)
      : outcomeOf(event, pending);
  const next = judgeProbe(pending.attempt, outcome);
  if ('target' in next) return goOn(connect(id, { ...pending, attempt: next }, env));
  env.context.cancel(DIAL + id);
  return {
    state: stateWith(state, { calls: state.calls.without(id) }),
    done: { caller: pending.caller, result: next },
  };
}
