/** The browser's connections: one for each request, and one that stays for each watch. */
import type { Context } from '../../../../sim/part.ts';
import { callSocket, nextWakeUs, withFlow } from '../../../../os/net/sockets.ts';
import type { SocketStep, SocketTable } from '../../../../os/net/sockets-table.ts';
import { endpointText, mayBeLost } from '../../../../wires/packet.ts';
import { requestPayload } from '../../../../wires/web.ts';
import { CLUSTER } from '../paths.ts';
import type { BrowserConfig, BrowserState, Purpose } from './types.ts';

/** Nobody takes the connection: the next address is tried by whoever asks next. */
const CONNECT_TIMEOUT_IN_US = 10_000_000;
const USER_AGENT = 'Mozilla/5.0';
/** Requests that the page still tells of. */
const REQUESTS_MAX = 12;
export const WAKE = 'wake';
/** What nobody has clicked for: it is no news. */
const ASIDE: ReadonlySet<Purpose['for']> = new Set<Purpose['for']>(['page', 'access', 'watch']);

/** Sends the packets of a step; answers its table, which knows the numbers of requests that began now. `isAside`: nobody has clicked for it. */
export function sendAll(
  { table, packets }: SocketStep,
  config: BrowserConfig,
  context: Context,
  isAside = false,
): SocketTable {
  let now = table;
  for (const packet of packets) {
    const to = config.routeTo(packet.destination.address);
    if (to === undefined) continue;
    const { payload, segment, flow, numbered } = packet;
    const hop = context.send({
      to,
      wire: 'packet',
      verb: payload?.verb ?? segment,
      label: `${payload === null ? '' : `${payload.label} · `}${endpointText(packet.source)} → ${endpointText(packet.destination)}`,
      body: packet,
      role: flow === 0 ? 'request' : 'event',
      ...(flow === 0 ? {} : { exchange: flow }),
      mayBeLost: mayBeLost(packet),
      ...(isAside ? { background: true } : {}),
      ...(segment === 'ACK' ? { exchange: 0, background: true } : {}),
      ...(numbered?.isAgain === true ? { cause: flow, background: false } : {}),
    });
    if (flow === 0) now = withFlow(now, packet, hop);
  }
  return now;
}

/** One timer for what is given up or sent again next. */
export function armWake(before: SocketTable, after: SocketTable, context: Context): void {
  if (before.deadlines === after.deadlines && before.resends === after.resends) return;
  const dueUs = nextWakeUs(after);
  if (dueUs === nextWakeUs(before)) return;
  if (Number.isFinite(dueUs))
    context.timer({ name: WAKE, afterInUs: dueUs - context.nowUs, periodic: true, background: true });
  else context.cancel(WAKE);
}

export interface PageRequest {
  readonly method: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  /** Of the API, or of the server itself where `isOwn`. */
  readonly uri: string;
  readonly purpose: Purpose;
  readonly body?: object;
  readonly contentType?: string;
  readonly isOwn?: boolean;
  /** Instead of the one that the page is signed in with. */
  readonly token?: string;
  /** The subject of that token. */
  readonly user?: string;
}

export const serverEndpointOf = ({ doors, port }: BrowserConfig, { door }: BrowserState): string =>
  `${doors[door % doors.length] ?? ''}:${port}`;

/** The click that a request is for; empty for those that the page sends on its own. */
function clickOf(purpose: Purpose, { view }: BrowserState): string {
  if (ASIDE.has(purpose.for)) return '';
  if (purpose.for === 'change') return purpose.click;
  if (purpose.for === 'sign-in' || view === null) return purpose.for;
  return `${purpose.for === 'list' && view.place.name !== '' ? 'open' : purpose.for} ${view.on}`;
}

/** Sends a request to the dashboard's server, which proxies it to kube-apiserver. */
export function sendPageRequest(
  config: BrowserConfig,
  state: BrowserState,
  {
    method,
    uri,
    purpose,
    body,
    contentType = 'application/json',
    isOwn,
    token = state.token,
    user = state.user,
  }: PageRequest,
  context: Context,
): BrowserState {
  const number = state.sent + 1;
  const socket = `b${number}`;
  const host = serverEndpointOf(config, state);
  const payload = requestPayload({
    method,
    host,
    path: isOwn === true ? uri : `${CLUSTER}${uri}`,
    headers: [
      ['Host', host],
      ['User-Agent', USER_AGENT],
      ['Accept', 'application/json'],
      ...(purpose.for === 'watch' || purpose.for === 'logs' ? [] : [['Connection', 'close'] as const]),
      ...(token === '' ? [] : [['Authorization', `Bearer ${token}`] as const]),
      ...(body === undefined ? [] : [['Content-Type', contentType] as const]),
    ],
    body: body === undefined ? '' : JSON.stringify(body),
  });
  const address = config.doors[state.door % config.doors.length] ?? '';
  const call = {
    call: 'connect',
    socket,
    protocol: 'tcp',
    address: config.address,
    to: { address, port: config.port },
    payload,
    timeoutInUs: CONNECT_TIMEOUT_IN_US,
  } as const;
  const isAside = ASIDE.has(purpose.for);
  const sockets = sendAll(callSocket(state.sockets, config.id, call, 0, context), config, context, isAside);
  return {
    ...state,
    sockets,
    sent: number,
    calls: state.calls.with(socket, { purpose, method, uri, view: state.viewNumber, number }),
    requests: [
      { number, method, uri, end: 0, atUs: context.nowUs, user, click: clickOf(purpose, state) },
      ...state.requests,
    ].slice(0, REQUESTS_MAX),
  };
}

/** Closes what the view that is left has open. */
export function closeViewConnections(
  config: BrowserConfig,
  state: BrowserState,
  context: Context,
): BrowserState {
  let { sockets, calls } = state;
  const dropped = new Set<number>();
  for (const [socket, { purpose, number }] of state.calls) {
    if (purpose.for === 'page' || purpose.for === 'sign-in' || purpose.for === 'change') continue;
    sockets = sendAll(
      callSocket(sockets, config.id, { call: 'close', socket }, 0, context),
      config,
      context,
      true,
    );
    calls = calls.without(socket);
    dropped.add(number);
  }
  const requests = state.requests.map((request) =>
    request.end === 0 && dropped.has(request.number) ? { ...request, end: 'cancelled' } : request,
  );
  return { ...state, sockets, calls, requests };
}
