/** What happens to connections: a client's request is routed and passed on, or answered at once. */
import { must } from '../../../../../base/assert.ts';
import type { EventId } from '../../../../../protocol/ids.ts';
import type { SocketEvent } from '../../../../wires/syscall.ts';
import { isWebRequest, loopResponseTo, tlsAlert, type WebRequest } from '../../../../wires/web.ts';
import type { HeaderFilter } from '../gateway/objects.ts';
import { type GatewayMatch, isMisdirected, routeByGateway } from '../gateway/route.ts';
import type { GatewayBackend } from '../gateway/table.ts';
import { headerOf } from '../headers.ts';
import { route } from '../route.ts';
import { DEFAULT_SETTINGS } from '../table/annotations.ts';
import type { Backend } from '../table/types.ts';
import { answer, respondLocally, reply } from './responses.ts';
import { upstreamRequestOf } from './forwarded.ts';
import { handshakeFailure } from './handshake.ts';
import { healthPage } from './health.ts';
import { plainAtTlsPort } from './pages.ts';
import { forgetIdle } from './pool.ts';
import { call, closeSocket, type Dispatch } from './dispatch.ts';
import { recordRouting } from './routing-record.ts';
import type { ClientRequest } from './types.ts';
import { attempt, onClientGone, onResponse, onUpstreamError } from './upstream.ts';

type DataEvent = Extract<SocketEvent, { event: 'data' }>;

const NONE: readonly HeaderFilter[] = [];

function newRequestId({ context: { random } }: Dispatch): string {
  return Array.from({ length: 4 }, () => random.between(0, 0xffff_ffff).toString(16).padStart(8, '0')).join(
    '',
  );
}

/** Clients that ask a bare address for a host write the host's name into a header of their own, behind the one for the address: the last one counts. */
function withOwnHost(request: WebRequest): WebRequest {
  const hosts = request.headers.filter(([name]) => name.toLowerCase() === 'host');
  const host = hosts.at(-1)?.[1] ?? request.host;
  if (host === request.host) return request;
  return { ...request, host, ...(request.isTls && { serverName: request.serverName ?? request.host }) };
}

/** Returns whether the client has rejected the certificate, which ends the connection. */
function endsInHandshake(turn: Dispatch, { socket, port, request, exchange }: ClientRequest): boolean {
  const { config, table, context } = turn;
  const reason = handshakeFailure(table, port, request, context.epochSeconds + context.nowUs / 1_000_000);
  if (reason === undefined) return false;
  const payload = tlsAlert(reason);
  call(config, { call: 'send', socket, payload, ends: true }, payload.verb, reason, context, { exchange });
  return true;
}

/** A client has asked something on a connection of its own. */
function onRequest(turn: Dispatch, event: DataEvent, exchange: EventId): void {
  const { flags, table, context, traffic } = turn;
  const { body } = event.payload;
  if (!isWebRequest(body)) return closeSocket(turn, event.socket);
  const request = withOwnHost(body);
  if (event.to.port === flags.healthzPort)
    return reply(turn, event.socket, healthPage(request, turn.phase === 'serving'), request, exchange);
  if (event.to.port === flags.webhookPort) {
    const notice = '(Kube Orrery: calling the admission webhook directly is not simulated)\n';
    return reply(turn, event.socket, { code: 501, headers: [], body: notice }, request, exchange);
  }
  const asker: ClientRequest = {
    socket: event.socket,
    exchange,
    address: event.from.address,
    port: event.to.port,
    request,
    requestId: headerOf(request, 'X-Request-ID') || newRequestId(turn),
    sinceUs: context.nowUs,
  };
  const isTlsPort = event.to.port === flags.httpsPort;
  if (isTlsPort && !request.isTls)
    return answer(turn, asker, { response: plainAtTlsPort(context), backend: '-' });
  if (!isTlsPort && request.isTls) return respondLocally(turn, asker, 400);
  if (endsInHandshake(turn, asker)) return;
  if (isMisdirected(table.gateways, event.to.port, request)) return respondLocally(turn, asker, 421);
  const loop = loopResponseTo(request);
  if (loop !== undefined) return answer(turn, asker, { response: loop, backend: '-' });
  const chance = () => context.random.next();
  const byGateway = routeByGateway(table.gateways, event.to.port, request, chance);
  if (byGateway !== undefined) return followRoute(turn, asker, byGateway);
  const routed = route(table, request, chance);
  if (routed.kind === 'answer') {
    recordRouting(turn, asker, routed.location);
    return respondLocally(turn, asker, routed.code, routed.redirect, routed.location?.backend);
  }
  const { location, backend, alternative, path } = routed;
  noteShare(traffic, table.backends.get(location.backend), alternative);
  attempt(
    turn,
    {
      asker,
      backend: location.backend,
      alternative,
      settings: location.settings,
      responseFilters: NONE,
      request: upstreamRequestOf(asker, path, location.settings),
      attempts: [],
    },
    backend,
  );
  recordRouting(turn, asker, location);
}

/** An HTTPRoute says where a request goes. */
function followRoute(turn: Dispatch, asker: ClientRequest, routed: GatewayMatch): void {
  if (routed.kind === 'answer') {
    recordRouting(turn, asker, routed.entry);
    return respondLocally(turn, asker, routed.code, routed.redirect);
  }
  const { backend, backends, request, responseFilters } = routed;
  const { host } = asker.request;
  const settings =
    request.host === host ? DEFAULT_SETTINGS : { ...DEFAULT_SETTINGS, upstreamVhost: request.host };
  noteShares(turn.traffic, backends, backend);
  attempt(
    turn,
    {
      asker,
      backend: backend.name,
      alternative: '',
      settings,
      responseFilters,
      request: upstreamRequestOf({ ...asker, request: { ...request, host } }, request.path, settings),
      attempts: [],
    },
    must(turn.table.backends.get(backend.name), 'the backends of all routes are in the table'),
  );
  recordRouting(turn, asker, routed.entry);
}

function noteShares(
  traffic: Dispatch['traffic'],
  [first, ...others]: readonly GatewayBackend[],
  chosen: GatewayBackend,
): void {
  if (first === undefined) return;
  for (const { name } of others) {
    const key = others.length === 1 ? first.name : `${first.name} ${name}`;
    const { toCanary, total } = traffic.shares.get(key) ?? { toCanary: 0, total: 0 };
    const share = { canary: name, toCanary: toCanary + (chosen.name === name ? 1 : 0), total: total + 1 };
    traffic.shares = traffic.shares.with(key, share);
  }
}

function noteShare(traffic: Dispatch['traffic'], primary: Backend | undefined, alternative: string): void {
  const canary = primary?.alternatives[0];
  if (primary === undefined || canary === undefined) return;
  const { toCanary, total } = traffic.shares.get(primary.name) ?? { toCanary: 0, total: 0 };
  traffic.shares = traffic.shares.with(primary.name, {
    canary,
    toCanary: toCanary + (alternative === '' ? 0 : 1),
    total: total + 1,
  });
}

/** Something has happened to a connection, to a client or to a backend. */
export function onSocket(turn: Dispatch, event: SocketEvent, exchange: EventId): void {
  const { traffic } = turn;
  const isOurs = event.socket.startsWith('up/');
  if (event.event === 'data' && isOurs) return onResponse(turn, event);
  // Who has kept a connection open finds it closed when nginx has ended.
  if (event.event === 'data')
    return turn.phase === 'waiting' ? closeSocket(turn, event.socket) : onRequest(turn, event, exchange);
  if (!isOurs) return onClientGone(turn, event.socket);
  if (traffic.passages.has(event.socket))
    return onUpstreamError(turn, event.socket, event.event === 'failed' ? event.why : 'closed');
  traffic.pool = forgetIdle(traffic.pool, event.socket);
}
