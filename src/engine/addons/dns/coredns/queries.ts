/**
 * Carries out the server function's results: sends replies, forwards queries to upstream name servers, and
 * times out those that do not answer.
 */
import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import type { AnsweredQuestion } from '../../../../protocol/addons/dns.ts';
import type { Context } from '../../../sim/part.ts';
import { type DnsMessage, queryOf } from '../../../wires/dns.ts';
import { OUT_OF_MEMORY } from '../../../wires/program.ts';
import type { Endpoint, IncomingPacket } from './process-io.ts';
import { answer, resume } from './server.ts';
import type { CorednsOptions, CorednsState } from './state.ts';
import type { DnsRequest, DnsServer, ServeResult, UpstreamReply } from './types.ts';

export const UPSTREAM_TIMER = 'upstream/';
export const LOOP_TIMER = 'loop';

const WORK_IN_US = 120;
const UPSTREAM_TIMEOUT_IN_US = 2_000_000;
const LOOP_DEADLINE_IN_US = 30_000_000;
const LOOP_REST_IN_US = 2_000_000;
const LOOPBACK = '127.0.0.1';
const ANSWERED_MAX = 8;
const ID_MAX = 65_535;

/** `192.0.2.1:53`, `[2001:db8::1]:53` */
function endpointOf(address: string): Endpoint {
  const colon = address.lastIndexOf(':');
  return { ip: address.slice(0, colon).replaceAll(/[[\]]/g, ''), port: Number(address.slice(colon + 1)) };
}

export function cacheHits({ counters }: DnsServer): number {
  const prefix = 'coredns_cache_hits_total';
  return counters.range(prefix, `${prefix}~`).reduce((sum, [, value]) => sum + value, 0);
}

function remembered(request: DnsRequest, reply: DnsMessage, isFromCache: boolean): AnsweredQuestion {
  const [question] = request.message.questions;
  return {
    atUs: request.receivedAtUs,
    from: request.client.ip,
    name: question?.name ?? '',
    type: question?.type ?? '',
    rcode: reply.rcode,
    answers: reply.answers.map(({ data }) => data),
    isFromCache,
  };
}

/** Sends a question on to a name server and waits for its answer. */
function forward(
  options: CorednsOptions,
  state: CorednsState,
  served: Extract<ServeResult, { kind: 'forward' }>,
  context: Context,
): CorednsState {
  if (state.waiting.size >= LIMITS.dnsQueriesInFlight) {
    // A forwarding loop that no plugin stops makes the real process grow until it is killed.
    const limit = describeLimit(LIMITS.dnsQueriesInFlight, 'forwarded queries in flight');
    const failure = `[FATAL] out of memory: reached ${limit}. Does the Corefile forward to CoreDNS itself?`;
    options.outside.print(failure, context);
    options.outside.fail(context, OUT_OF_MEMORY);
    return { ...state, phase: 'ended', failure };
  }
  const id = state.nextId;
  const { to, transport, message } = served.waiting.question;
  const port = context.random.between(32_768, 60_999);
  options.outside.send(
    {
      kind: 'request',
      port,
      to: endpointOf(to),
      transport,
      message: { ...message, id },
      afterInUs: context.work(WORK_IN_US),
    },
    context,
  );
  context.timer({ name: UPSTREAM_TIMER + id, afterInUs: UPSTREAM_TIMEOUT_IN_US, data: { id, port } });
  return {
    ...state,
    waiting: state.waiting.with(String(id), served.waiting),
    nextId: id === ID_MAX ? 1 : id + 1,
  };
}

function carryOut(
  options: CorednsOptions,
  state: CorednsState,
  request: DnsRequest,
  served: ServeResult,
  context: Context,
): CorednsState {
  const hits = cacheHits(served.server) - cacheHits(state.server);
  const next = { ...state, server: served.server };
  if (served.logs.length > 0) options.outside.print(served.logs.join('\n'), context);
  if (served.fatal !== null) {
    options.outside.print(served.fatal, context);
    options.outside.fail(context);
    return { ...next, phase: 'ended', failure: served.fatal };
  }
  if (served.kind === 'silence') return next;
  if (served.kind === 'forward') return forward(options, next, served, context);
  if (request.client.ip === LOOPBACK) {
    // Only the loop plugin asks from there. What was to come back has, or will soon.
    context.timer({ name: LOOP_TIMER, afterInUs: LOOP_REST_IN_US });
    return next;
  }
  options.outside.send(
    {
      kind: 'reply',
      port: request.port,
      to: request.client,
      transport: request.transport,
      message: served.message,
      afterInUs: context.work(WORK_IN_US),
    },
    context,
  );
  const answered = [remembered(request, served.message, hits > 0), ...state.answered].slice(0, ANSWERED_MAX);
  return { ...next, answered };
}

const surroundingsOf = (context: Context) => ({
  nowUs: context.nowUs + WORK_IN_US,
  chance: () => context.random.next(),
});

export function handleQuery(
  options: CorednsOptions,
  state: CorednsState,
  { from, port, transport, message }: Extract<IncomingPacket, { kind: 'request' }>,
  context: Context,
): CorednsState {
  const request: DnsRequest = { message, transport, client: from, port, receivedAtUs: context.nowUs };
  return carryOut(options, state, request, answer(state.server, request, surroundingsOf(context)), context);
}

/** Asks itself for a name that nobody has, for every loop plugin: if it hears the question again, its name servers lead back to it. */
export function probeForLoops(options: CorednsOptions, state: CorednsState, context: Context): CorednsState {
  const loops = new Map(
    state.server.config.sites.flatMap(({ port, plugins }) =>
      plugins.flatMap((each) => (each.plugin === 'loop' ? [[each.zone, port] as const] : [])),
    ),
  );
  const number = () => String(context.random.between(100_000_000, 999_999_999));
  let next = state;
  if (loops.size > 0) context.timer({ name: LOOP_TIMER, afterInUs: LOOP_DEADLINE_IN_US });
  for (const [zone, port] of loops) {
    const name = `${number()}${number()}.${number()}${number()}.${zone === '.' ? '' : zone}`;
    const seen = next.server.loops.with(zone, { name, seen: 0 });
    next = { ...next, server: { ...next.server, loops: seen } };
    const question = {
      name,
      type: 'HINFO',
      server: LOOPBACK,
      transport: 'udp' as const,
      ednsSizeInBytes: null,
      isAuthenticDataAsked: false,
      timeoutInUs: LOOP_REST_IN_US,
    };
    const message = queryOf(question, context.random.between(1, ID_MAX));
    const from = { ip: LOOPBACK, port: context.random.between(32_768, 60_999) };
    next = handleQuery(options, next, { kind: 'request', from, port, transport: 'udp', message }, context);
  }
  return next;
}

/** Goes on with the request behind a question to a name server: it has answered, or `came` says why not. */
function goOn(
  options: CorednsOptions,
  state: CorednsState,
  id: number,
  came: UpstreamReply['came'],
  context: Context,
): CorednsState {
  const waiting = state.waiting.get(String(id));
  if (waiting === undefined) return state;
  context.cancel(UPSTREAM_TIMER + id);
  const served = resume(state.server, waiting, came, surroundingsOf(context));
  const left = { ...state, waiting: state.waiting.without(String(id)) };
  return carryOut(options, left, waiting.request, served, context);
}

export function handleUpstreamReply(
  options: CorednsOptions,
  state: CorednsState,
  message: DnsMessage,
  context: Context,
): CorednsState {
  return goOn(options, state, message.id, message, context);
}

export function onUpstreamTimeout(
  options: CorednsOptions,
  state: CorednsState,
  data: unknown,
  context: Context,
): CorednsState {
  const { id, port } = data as { readonly id: number; readonly port: number };
  const question = state.waiting.get(String(id))?.question;
  const error = `read ${question?.transport} ${options.ips[0] ?? ''}:${port}->${question?.to}: i/o timeout`;
  return goOn(options, state, id, error, context);
}
