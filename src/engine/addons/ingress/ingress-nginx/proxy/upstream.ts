/** The side of the backends: which endpoint gets a request, what is done when one does not answer. Models ngx_http_upstream.c. */
import { must } from '../../../../../base/assert.ts';
import { endpointText, type Endpoint } from '../../../../wires/packet.ts';
import type { SocketError, SocketEvent } from '../../../../wires/syscall.ts';
import { isWebResponse, passedOn, requestPayload } from '../../../../wires/web.ts';
import { filterHeaders } from '../gateway/filters.ts';
import { hostOf } from '../headers.ts';
import { errorTime, print } from '../log-format.ts';
import { knownHost } from '../route.ts';
import type { Backend } from '../table/types.ts';
import { accessLine } from './access-log.ts';
import { answer, countResponse } from './responses.ts';
import { downstreamResponseOf } from './forwarded.ts';
import { pageOf } from './pages.ts';
import { keepIdle, type PooledConnection, takeIdle } from './pool.ts';
import { call, closeSocket, type Dispatch } from './dispatch.ts';
import type { Attempt, ProxiedRequest } from './types.ts';

type DataEvent = Extract<SocketEvent, { event: 'data' }>;

export const READ_TIMER = 'read/';
/** nginx' own work on a request. */
const WORK_IN_US = 120;
/** Without a limit (`proxy-next-upstream-tries: 0`) nginx would go on for ever where nobody listens. */
const TRIES_MAX = 100;

/** The endpoints take turns; where it begins is left to chance. Models lua-resty-balancer's roundrobin. */
function nextEndpoint({ traffic, context }: Dispatch, { name, endpoints }: Backend): Endpoint {
  const count = endpoints.length;
  const turn = (traffic.turns.get(name) ?? Math.floor(context.random.next() * count)) % count;
  traffic.turns = traffic.turns.with(name, (turn + 1) % count);
  return must(endpoints[turn], 'a backend without endpoints is answered with 503');
}

/** A request with the backend that is to have it. */
type Intent = Omit<ProxiedRequest, 'connection' | 'triedAtUs'>;

/** Gives the request to the next endpoint, on a connection that is open or on a new one. */
export function attempt(turn: Dispatch, intent: Intent, backend: Backend): void {
  const { config, context, traffic } = turn;
  const { request, settings, asker } = intent;
  const to = nextEndpoint(turn, backend);
  const idle = takeIdle(traffic.pool, to, request.isTls === true);
  const payload = requestPayload(passedOn(request, asker.request));
  const afterInUs = context.work(context.random.jitterInUs(WORK_IN_US, 0.4));
  let connection: PooledConnection;
  if (idle === undefined) {
    traffic.opened += 1;
    const socket = `up/${traffic.opened}`;
    connection = { socket, to, isTls: request.isTls === true, openedAtUs: context.nowUs, requests: 1 };
    const timeoutInUs = settings.connectTimeoutInUs;
    const { address } = config;
    call(
      config,
      { call: 'connect', socket, protocol: 'tcp', address, to, payload, timeoutInUs },
      request.method,
      request.path,
      context,
      { afterInUs },
    );
  } else {
    traffic.pool = idle.pool;
    const { socket, isTls, openedAtUs, requests } = idle.connection;
    connection = { socket, to, isTls, openedAtUs, requests: requests + 1 };
    call(config, { call: 'send', socket, payload, ends: false }, request.method, request.path, context, {
      afterInUs,
    });
  }
  const { socket } = connection;
  context.timer({ name: READ_TIMER + socket, afterInUs: settings.readTimeoutInUs, data: socket });
  const { backend: name, alternative, responseFilters, attempts } = intent;
  traffic.passages = traffic.passages.with(socket, {
    asker,
    backend: name,
    alternative,
    settings,
    responseFilters,
    request,
    attempts,
    connection,
    triedAtUs: context.nowUs,
  });
  traffic.askers = traffic.askers.with(asker.socket, socket);
}

/** Takes a request off the list of those that a backend has. */
function settle({ traffic, context }: Dispatch, socket: string): ProxiedRequest | undefined {
  const passage = traffic.passages.get(socket);
  if (passage === undefined) return undefined;
  context.cancel(READ_TIMER + socket);
  traffic.passages = traffic.passages.without(socket);
  traffic.askers = traffic.askers.without(passage.asker.socket);
  return passage;
}

function attemptsOf(
  { attempts, connection, triedAtUs }: ProxiedRequest,
  code: number,
  sizeInBytes: number,
  nowUs: number,
) {
  return [...attempts, { endpoint: connection.to, code, sizeInBytes, tookInUs: nowUs - triedAtUs }];
}

const NOT_IDEMPOTENT = ['POST', 'LOCK', 'PATCH'];

/** Whether another endpoint is asked after `condition`; a request that may have been carried out is not repeated when that would do it twice. */
function isTriedAgain(
  { settings, request }: ProxiedRequest,
  condition: string,
  count: number,
  wasSent: boolean,
): boolean {
  const { nextUpstream, nextUpstreamTries } = settings;
  if (!nextUpstream.includes(condition) || count >= (nextUpstreamTries || TRIES_MAX)) return false;
  return !wasSent || !NOT_IDEMPOTENT.includes(request.method) || nextUpstream.includes('non_idempotent');
}

/** The backend that the request is for now; undefined when it has lost its endpoints meanwhile. */
function stillThere({ table }: Dispatch, { alternative, backend }: ProxiedRequest): Backend | undefined {
  const found = table.backends.get(alternative || backend);
  return found?.endpoints.length ? found : undefined;
}

function again(
  turn: Dispatch,
  passage: ProxiedRequest,
  attempts: readonly Attempt[],
  backend: Backend,
): void {
  const { asker, backend: name, alternative, settings, responseFilters, request } = passage;
  attempt(turn, { asker, backend: name, alternative, settings, responseFilters, request, attempts }, backend);
}

/** A backend has answered. */
export function onResponse(turn: Dispatch, event: DataEvent): void {
  const { context, traffic } = turn;
  const passage = settle(turn, event.socket);
  const response = event.payload.body;
  if (passage === undefined || !isWebResponse(response)) return closeSocket(turn, event.socket);
  if (!event.ended) {
    const { pool, closes } = keepIdle(traffic.pool, passage.connection, context.nowUs);
    traffic.pool = pool;
    if (closes !== '') closeSocket(turn, closes);
  }
  const attempts = attemptsOf(passage, response.code, response.body.length, context.nowUs);
  const other = stillThere(turn, passage);
  if (other && isTriedAgain(passage, `http_${response.code}`, attempts.length, true))
    return again(turn, passage, attempts, other);
  const { asker, backend, alternative, responseFilters } = passage;
  const shown = downstreamResponseOf(response, asker.request.isTls === true, context);
  answer(turn, asker, {
    response: { ...shown, headers: responseFilters.reduce(filterHeaders, shown.headers) },
    backend,
    alternative,
    attempts,
  });
}

export type UpstreamError = SocketError | 'closed' | 'silent';

/** What nginx writes to its error log, in its words. */
const COMPLAINTS: Readonly<Record<UpstreamError, string>> = {
  ECONNREFUSED: 'connect() failed (111: Connection refused) while connecting to upstream',
  ECONNRESET: 'recv() failed (104: Connection reset by peer) while reading response header from upstream',
  ETIMEDOUT: 'upstream timed out (110: Operation timed out) while connecting to upstream',
  EHOSTUNREACH: 'connect() failed (113: Host is unreachable) while connecting to upstream',
  ENETUNREACH: 'connect() failed (101: Network unreachable) while connecting to upstream',
  EADDRINUSE: 'connect() failed (98: Address in use) while connecting to upstream',
  closed: 'upstream prematurely closed connection while reading response header from upstream',
  silent: 'upstream timed out (110: Operation timed out) while reading response header from upstream',
};
const WAS_SENT: readonly UpstreamError[] = ['ECONNRESET', 'closed', 'silent'];

function complain(
  { config, context, table }: Dispatch,
  passage: ProxiedRequest,
  trouble: UpstreamError,
): void {
  const { asker, request, connection } = passage;
  const { method, path, host } = asker.request;
  const server = knownHost(table, hostOf(host));
  const upstream = `${connection.isTls ? 'https' : 'http'}://${endpointText(connection.to)}${request.path}`;
  const about = `client: ${asker.address}, server: ${server}, request: "${method} ${path} HTTP/1.1", upstream: "${upstream}", host: "${host}"`;
  print(config, `${errorTime(context)} [error] 27#27: ${COMPLAINTS[trouble]}, ${about}`, context);
}

/** An endpoint did not answer: another one is asked, or the client hears of it. */
export function onUpstreamError(turn: Dispatch, socket: string, trouble: UpstreamError): void {
  const { context } = turn;
  const passage = settle(turn, socket);
  if (passage === undefined) return;
  complain(turn, passage, trouble);
  const isLate = trouble === 'silent' || trouble === 'ETIMEDOUT';
  const code = isLate ? 504 : 502;
  const attempts = attemptsOf(passage, code, 0, context.nowUs);
  const other = stillThere(turn, passage);
  const condition = isLate ? 'timeout' : 'error';
  if (other && isTriedAgain(passage, condition, attempts.length, WAS_SENT.includes(trouble)))
    return again(turn, passage, attempts, other);
  const { asker, backend, alternative } = passage;
  answer(turn, asker, { response: pageOf(code, '', context), backend, alternative, attempts });
}

/** The client has gone before its answer came: the backend is not waited for. */
export function onClientGone(turn: Dispatch, client: string): void {
  const { config, context, traffic } = turn;
  const socket = traffic.askers.get(client);
  const passage = socket === undefined ? undefined : settle(turn, socket);
  if (socket === undefined || passage === undefined) return;
  closeSocket(turn, socket);
  const { asker, backend, alternative } = passage;
  countResponse(turn, asker, 499);
  const attempts = attemptsOf(passage, 0, 0, context.nowUs);
  print(config, accessLine(asker, 499, '', backend, alternative, attempts, context), context, 'stdout');
}

/** A timer: the backend has been silent for too long. */
export function onReadTimeout(turn: Dispatch, socket: string): void {
  closeSocket(turn, socket);
  onUpstreamError(turn, socket, 'silent');
}
