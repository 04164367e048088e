/** People outside the cluster: as many requests a second as they were told to send, and what became of them. */
import { SmallMap } from '../../../base/collections/small-map.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { Traffic } from '../../../protocol/action.ts';
import { isStalled } from '../../../protocol/request-outcome.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import {
  callSocket,
  isAccepted,
  NO_SOCKETS,
  nextRetransmitUs,
  receivePacket,
  wakeSockets,
} from '../../os/net/sockets.ts';
import type { SocketNotification, SocketStep, SocketTable } from '../../os/net/sockets-table.ts';
import type { Packet } from '../../wires/packet.ts';
import { requestPayload } from '../../wires/web.ts';
import { NAME_SERVER, WEB_SERVER } from '../../os/clients/outside.ts';
import { LISTENERS, serveExternal } from './external-servers.ts';
import { sendAll } from './send-packets.ts';
import { isOutbound, onOutboundEvent, onOutboundTimer } from './terminal-connections.ts';
import { clientsViewState } from './view-state.ts';
import type { ClientsConfig, ClientsState } from './types.ts';
import { type UrlTarget, parseTargetUrl } from './url.ts';

/** How long people wait for a page. */
const PATIENCE_IN_US = 10_000_000;
const LOOK_EVERY_IN_US = 1_000_000;

const RECENT_COUNT = 10;

const count = (state: ClientsState, code: string, recentAtUs: number): ClientsState => ({
  ...state,
  recent: [...state.recent.slice(1 - RECENT_COUNT), code],
  recentAtUs,
  answers: state.answers.with(code, (state.answers.get(code) ?? 0) + 1),
});

/** A request begins: on an open connection if one is free, else on a new one. */
function ask(
  state: ClientsState,
  config: ClientsConfig,
  { to, host, path }: UrlTarget,
  traffic: Traffic,
  context: Context,
): ClientsState {
  const isKept = traffic.keptConnections > 0;
  const [free, ...idle] = state.idle;
  // All connections are busy: the next request waits for none of them, as a browser with a limit would, but is left out.
  if (isKept && free === undefined && state.sockets.names.size >= traffic.keptConnections) return state;
  const socket = free ?? `r${state.opened + 1}`;
  const headers = [
    ['Host', host] as const,
    ...traffic.headers,
    ...(isKept ? [] : [['Connection', 'close'] as const]),
  ];
  const payload = requestPayload({ method: 'GET', host, path, headers, body: '' });
  const call =
    free === undefined
      ? ({ call: 'connect', socket, protocol: 'tcp', address: config.address, to, payload } as const)
      : ({ call: 'send', socket, payload, ends: false } as const);
  const sockets = sendAll(callSocket(state.sockets, config.id, call, 0, context), config, context);
  return {
    ...state,
    sockets,
    idle,
    sent: state.sent + 1,
    opened: state.opened + (free === undefined ? 1 : 0),
    waiting: state.waiting.with(socket, context.nowUs + PATIENCE_IN_US),
  };
}

function hear(state: ClientsState, { event }: SocketNotification, nowUs: number): ClientsState {
  const { socket } = event;
  const isWaiting = state.waiting.has(socket);
  const now = { ...state, waiting: state.waiting.without(socket) };
  if (event.event === 'data') {
    const idle = event.ended ? state.idle : [...state.idle, socket];
    return isWaiting ? count({ ...now, idle }, event.payload.verb, nowUs) : now;
  }
  const idle = state.idle.filter((other) => other !== socket);
  const why = event.event === 'failed' ? event.why : 'ECONNRESET';
  return isWaiting ? count({ ...now, idle }, why, nowUs) : { ...now, idle };
}

function heed(state: ClientsState, step: SocketStep, config: ClientsConfig, context: Context): ClientsState {
  let now: ClientsState = { ...state, sockets: sendAll(step, config, context) };
  for (const heard of step.heard) {
    // What was opened from the cluster is for a server outside; the rest is for people.
    if (isOutbound(heard.event.socket)) now = onOutboundEvent(now, heard.event, config, context);
    else if (!isAccepted(heard.event.socket)) now = hear(now, heard, context.nowUs);
    else if (heard.event.event === 'data') now = serve(now, heard, config, context);
  }
  return now;
}

function serve(
  state: ClientsState,
  { event, flow }: SocketNotification,
  config: ClientsConfig,
  context: Context,
): ClientsState {
  const call = serveExternal(event);
  if (call === null) return state;
  const step = callSocket(state.sockets, config.id, call, flow, context);
  return { ...state, sockets: sendAll(step, config, context) };
}

/** Whoever has waited too long closes the page. */
function loseHeart(state: ClientsState, config: ClientsConfig, context: Context): ClientsState {
  let now = state;
  for (const [socket, untilUs] of state.waiting) {
    if (untilUs > context.nowUs) continue;
    const step = callSocket(now.sockets, config.id, { call: 'close', socket }, 0, context);
    now = count(
      heed({ ...now, waiting: now.waiting.without(socket) }, step, config, context),
      'ETIMEDOUT',
      context.nowUs,
    );
  }
  return now;
}

function nextRequest(state: ClientsState, context: Context): void {
  const { traffic } = state;
  if (traffic === null || traffic.perSecond === 0) return context.cancel('request');
  context.timer({
    name: 'request',
    afterInUs: context.random.jitterInUs(1_000_000 / traffic.perSecond, 0.5),
    periodic: true,
  });
}

/** Closes what nobody uses any more. */
function hangUp(state: ClientsState, config: ClientsConfig, context: Context): ClientsState {
  let { sockets } = state;
  for (const socket of state.idle) {
    const step = callSocket(sockets, config.id, { call: 'close', socket }, 0, context);
    sockets = sendAll(step, config, context);
  }
  return { ...state, sockets, idle: [] };
}

/** Requests that were still waiting when the traffic stopped have timed out, as far as anyone will know. */
function recentAtStop(state: ClientsState, nowUs: number): Pick<ClientsState, 'recent' | 'recentAtUs'> {
  const { recent, recentAtUs, waiting, traffic } = state;
  const isOverdue = (untilUs: number) => untilUs - PATIENCE_IN_US + LOOK_EVERY_IN_US < nowUs;
  if (![...waiting.values()].some(isOverdue)) return { recent, recentAtUs };
  // If other requests were still answered, only some have failed.
  const hasAnswers = !isStalled(
    { waiting: waiting.size, recentAtUs, perSecond: traffic?.perSecond ?? 0 },
    nowUs,
  );
  return { recent: [...(hasAnswers ? recent.slice(1 - RECENT_COUNT) : []), 'ETIMEDOUT'], recentAtUs: nowUs };
}

function begin(state: ClientsState, traffic: Traffic, config: ClientsConfig, context: Context): ClientsState {
  if (parseTargetUrl(traffic.url) === undefined) {
    context.note('clients.nowhere', { url: traffic.url });
    return state;
  }
  const host = traffic.headers.findLast(([name]) => name.toLowerCase() === 'host')?.[1] ?? '';
  const isStop = traffic.perSecond === 0 && traffic.url === state.traffic?.url;
  const next: ClientsState = {
    ...hangUp(state, config, context),
    ...(isStop ? recentAtStop(state, context.nowUs) : { host, recent: [], recentAtUs: context.nowUs }),
    traffic,
    sent: 0,
    waiting: SortedMap.empty(),
    answers: SmallMap.empty(),
  };
  nextRequest(next, context);
  context.timer({ name: 'patience', afterInUs: LOOK_EVERY_IN_US, periodic: true, background: true });
  return next;
}

const AGAIN = 'again';

/** One timer for what is sent again next. */
function armResend(before: SocketTable, { sockets }: ClientsState, context: Context): void {
  if (before.resends === sockets.resends) return;
  const dueUs = nextRetransmitUs(sockets);
  if (dueUs === nextRetransmitUs(before)) return;
  if (Number.isFinite(dueUs))
    context.timer({ name: AGAIN, afterInUs: dueUs - context.nowUs, periodic: true, background: true });
  else context.cancel(AGAIN);
}

const isKnown = ({ address }: ClientsConfig, wanted: string): boolean =>
  wanted === address || wanted === NAME_SERVER || wanted === WEB_SERVER;

function handle(
  state: ClientsState,
  delivery: Delivery,
  config: ClientsConfig,
  context: Context,
): ClientsState {
  if (delivery.kind === 'action')
    return delivery.action.kind === 'traffic'
      ? begin(state, delivery.action.traffic, config, context)
      : state;
  if (delivery.kind === 'message' && delivery.wire === 'packet') {
    const packet = delivery.body as Packet;
    // What is for some other address outside is lost: there is nobody.
    if (!isKnown(config, packet.destination.address)) return state;
    return heed(state, receivePacket(state.sockets, packet, context), config, context);
  }
  return delivery.kind === 'timer' ? onTimer(state, delivery, config, context) : state;
}

function onTimer(
  state: ClientsState,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  config: ClientsConfig,
  context: Context,
): ClientsState {
  if (name === AGAIN) return heed(state, wakeSockets(state.sockets, context), config, context);
  if (isOutbound(name)) return onOutboundTimer(state, name, data as string | undefined, config, context);
  if (state.traffic === null) return state;
  if (name === 'patience') {
    if (state.traffic.perSecond > 0 || state.waiting.size > 0)
      context.timer({ name: 'patience', afterInUs: LOOK_EVERY_IN_US, periodic: true, background: true });
    return loseHeart(state, config, context);
  }
  const place = parseTargetUrl(state.traffic.url);
  nextRequest(state, context);
  return place === undefined ? state : ask(state, config, place, state.traffic, context);
}

export function createClients(config: ClientsConfig): Part<ClientsState> {
  return {
    id: config.id,
    kind: 'clients',
    sendsPackets: true,
    title: 'Clients',
    machine: '',
    start: (_disk, context) => ({
      traffic: null,
      sockets: LISTENERS.reduce(
        (table, call) => callSocket(table, config.id, call, 0, context).table,
        NO_SOCKETS,
      ),
      sent: 0,
      opened: 0,
      waiting: SortedMap.empty(),
      idle: [],
      answers: SmallMap.empty(),
      host: '',
      recent: [],
      recentAtUs: 0,
    }),
    handle: (state, delivery, context) => {
      const now = handle(state, delivery, config, context);
      armResend(state.sockets, now, context);
      return now;
    },
    survive: () => undefined,
    viewState: (state) => clientsViewState(config, state),
  };
}
