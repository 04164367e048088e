/**
 * HTTP from a program in a container to whoever has a name or an address: it looks the name up as Go does, connects, and waits no longer than it was told to.
 * Immutable: a part keeps one state, and hears of each call once, by the id that it gave. Errors are in the words of Go's net and net/http.
 */
import { SmallMap } from '../../../base/collections/small-map.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import type { SocketError, SocketEvent, Syscall } from '../../wires/syscall.ts';
import { isWebResponse, requestPayload, type WebRequest, type WebResponse } from '../../wires/web.ts';
import {
  dropLookup,
  handleLookup,
  lookupIdOf,
  lookUpName,
  type NameLookup,
  type NameLookupStep,
  type NetworkEnvironment,
} from './name-lookup.ts';

export type WebEnvironment = NetworkEnvironment;

export interface WebCall {
  /** Unique among the calls under way. */
  readonly id: string;
  /** `10.244.1.5:9090`, `web.default.svc:80` */
  readonly to: string;
  readonly request: WebRequest;
  readonly timeoutInUs: number;
}

export type WebReply = { readonly response: WebResponse } | { readonly error: string };

export interface WebResult {
  readonly id: string;
  readonly reply: WebReply;
  readonly startedAtUs: number;
}

interface Pending {
  readonly call: WebCall;
  readonly startedAtUs: number;
  readonly address: string;
  /** Null when the address is known. */
  readonly lookup: NameLookup | null;
}

export interface WebClient {
  readonly pending: SmallMap<string, Pending>;
}

export const NO_CALLS: WebClient = { pending: SmallMap.empty() };

const HTTP = 'http/';
const LIMIT = 'http-limit/';

export const DIAL_ERRORS: Readonly<Record<SocketError, string>> = {
  EADDRINUSE: 'bind: address already in use',
  ECONNREFUSED: 'connect: connection refused',
  ECONNRESET: 'read: connection reset by peer',
  ETIMEDOUT: 'connect: connection timed out',
  EHOSTUNREACH: 'connect: no route to host',
  ENETUNREACH: 'connect: network is unreachable',
};

export function splitHostPort(to: string): readonly [host: string, port: number] {
  const match = /^\[?([^\]]*?)\]?(?::(\d+))?$/.exec(to);
  return [match?.[1] ?? to, Number(match?.[2] ?? 80)];
}

function sendSyscall(
  place: WebEnvironment,
  body: Syscall,
  verb: string,
  label: string,
  context: Context,
): void {
  context.send({ to: place.kernel, wire: 'syscall', verb, label, body, role: 'event' });
}

function connect(place: WebEnvironment, pending: Pending, address: string, context: Context): Pending {
  const { id, to, request } = pending.call;
  const payload = requestPayload(request);
  const body: Syscall = {
    call: 'connect',
    socket: HTTP + id,
    protocol: 'tcp',
    address: place.address,
    to: { address: address === '127.0.0.1' ? place.address : address, port: splitHostPort(to)[1] },
    payload,
    ...(address === '127.0.0.1' ? { isLoopback: true } : {}),
  };
  sendSyscall(place, body, payload.verb, payload.label, context);
  return { ...pending, address, lookup: null };
}

/** Goes on with what has become of a lookup: it waits for more replies, or connects. */
function follow(
  place: WebEnvironment,
  pending: Pending,
  step: NameLookupStep,
  context: Context,
): Pending | { readonly error: string } {
  if ('error' in step) return step;
  return 'address' in step ? connect(place, pending, step.address, context) : { ...pending, lookup: step };
}

/** Begins a call. What cannot even begin is answered at once. */
export function callWeb(
  client: WebClient,
  place: WebEnvironment,
  call: WebCall,
  context: Context,
): { readonly client: WebClient; readonly result: WebResult | null } {
  const { id, to, timeoutInUs } = call;
  const startedAtUs = context.nowUs;
  const fresh: Pending = { call, startedAtUs, address: '', lookup: null };
  const [name] = splitHostPort(to);
  const next = follow(place, fresh, lookUpName(place, id, name, context), context);
  if ('error' in next) return { client, result: { id, reply: next, startedAtUs } };
  context.timer({ name: LIMIT + id, afterInUs: timeoutInUs });
  return { client: { pending: client.pending.with(id, next) }, result: null };
}

/** Gives a call up without a word. */
export function dropCall(client: WebClient, place: WebEnvironment, id: string, context: Context): WebClient {
  const pending = client.pending.get(id);
  if (pending === undefined) return client;
  context.cancel(LIMIT + id);
  if (pending.lookup !== null) dropLookup(pending.lookup, context);
  else sendSyscall(place, { call: 'close', socket: HTTP + id }, 'close', id, context);
  return { pending: client.pending.without(id) };
}

export interface WebStep {
  readonly client: WebClient;
  /** Whether the delivery belonged to a call. */
  readonly mine: boolean;
  readonly result: WebResult | null;
}

function finish(
  client: WebClient,
  place: WebEnvironment,
  { call, startedAtUs }: Pending,
  reply: WebReply,
  context: Context,
): WebStep {
  const { id } = call;
  return { client: dropCall(client, place, id, context), mine: true, result: { id, reply, startedAtUs } };
}

function onLookup(
  client: WebClient,
  place: WebEnvironment,
  id: string,
  delivery: Delivery,
  context: Context,
): WebStep {
  const pending = client.pending.get(id);
  const step = handleLookup(pending?.lookup ?? undefined, place, delivery, context);
  if (pending === undefined || step === undefined) return { client, mine: true, result: null };
  const next = follow(place, pending, step, context);
  if ('error' in next) return finish(client, place, pending, next, context);
  return { client: { pending: client.pending.with(id, next) }, mine: true, result: null };
}

function onHttp(client: WebClient, place: WebEnvironment, event: SocketEvent, context: Context): WebStep {
  const pending = client.pending.get(event.socket.slice(HTTP.length));
  if (pending === undefined) return { client, mine: true, result: null };
  const end = (reply: WebReply) => finish(client, place, pending, reply, context);
  if (event.event === 'closed') return end({ error: 'EOF' });
  if (event.event === 'failed') {
    const port = splitHostPort(pending.call.to)[1];
    return end({ error: `dial tcp ${pending.address}:${port}: ${DIAL_ERRORS[event.why]}` });
  }
  const { body } = event.payload;
  return end(isWebResponse(body) ? { response: body } : { error: 'malformed HTTP response' });
}

function onTimer(client: WebClient, place: WebEnvironment, name: string, context: Context): WebStep {
  const pending = client.pending.get(name.slice(LIMIT.length));
  if (pending === undefined) return { client, mine: true, result: null };
  return finish(client, place, pending, { error: 'context deadline exceeded' }, context);
}

/** Hands a delivery to the calls under way. */
export function handleWeb(
  client: WebClient,
  place: WebEnvironment,
  delivery: Delivery,
  context: Context,
): WebStep {
  const lookup = lookupIdOf(delivery);
  if (lookup !== null) return onLookup(client, place, lookup, delivery, context);
  if (delivery.kind === 'timer' && delivery.name.startsWith(LIMIT))
    return onTimer(client, place, delivery.name, context);
  if (delivery.kind === 'message' && delivery.wire === 'syscall') {
    const event = delivery.body as SocketEvent;
    if (event.socket.startsWith(HTTP)) return onHttp(client, place, event, context);
  }
  return { client, mine: false, result: null };
}
