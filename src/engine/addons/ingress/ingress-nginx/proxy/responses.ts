/** Responses to clients: sent, counted by host and code, and logged. */
import type { EventId } from '../../../../../protocol/ids.ts';
import type { Endpoint } from '../../../../wires/packet.ts';
import { responsePayload, type WebRequest, type WebResponse } from '../../../../wires/web.ts';
import { headerOf, hostOf } from '../headers.ts';
import { print } from '../log-format.ts';
import { knownHost, serverFor } from '../route.ts';
import { CATCH_ALL, DEFAULT_BACKEND } from '../table/types.ts';
import { accessLine } from './access-log.ts';
import { pageOf } from './pages.ts';
import { call, type Dispatch } from './dispatch.ts';
import type { ClientRequest, Attempt } from './types.ts';

/** nginx' own work on an answer. */
const WORK_IN_US = 120;
const DEFAULT_SERVER: Endpoint = { address: '127.0.0.1', port: 8181 };

/** Hosts that the table does not know are counted under `_`, which keeps the number of keys bounded. */
export function countResponse(
  { traffic, table }: Dispatch,
  { request, exchange }: ClientRequest,
  code: number,
): void {
  if (traffic.latest?.exchange === exchange && traffic.latest.code === 0)
    traffic.latest = { ...traffic.latest, code };
  const key = `${knownHost(table, hostOf(request.host))} ${code}`;
  traffic.answers = traffic.answers.with(key, (traffic.answers.get(key) ?? 0) + 1);
}

interface ResponseRecord {
  readonly response: WebResponse;
  readonly backend: string;
  readonly alternative?: string;
  readonly attempts?: readonly Attempt[];
  readonly isLogged?: boolean;
}

/** Sends a response on the client's connection; whoever asked says whether it stays open. */
export function reply(
  { config, context, phase }: Dispatch,
  socket: string,
  response: WebResponse,
  request: WebRequest,
  exchange: EventId,
): void {
  const ends = phase === 'quitting' || headerOf(request, 'Connection')?.toLowerCase() === 'close';
  call(
    config,
    { call: 'send', socket, payload: responsePayload(response, request.path), ends },
    String(response.code),
    request.path,
    context,
    { exchange, afterInUs: context.work(context.random.jitterInUs(WORK_IN_US, 0.4)) },
  );
}

/** Replies, counts the answer and writes it down. */
export function answer(turn: Dispatch, asker: ClientRequest, told: ResponseRecord): void {
  const { config, context } = turn;
  const { response, backend, alternative = '', attempts = [], isLogged = true } = told;
  reply(turn, asker.socket, response, asker.request, asker.exchange);
  countResponse(turn, asker, response.code);
  if (!isLogged) return;
  const line = accessLine(asker, response.code, response.body, backend, alternative, attempts, context);
  print(config, line, context, 'stdout');
}

const EXTERNAL_NAME_NOTICE = '(Kube Orrery: backends of type ExternalName are not simulated)\n';

/** Answers a request without passing it to a backend. */
export function respondLocally(
  turn: Dispatch,
  asker: ClientRequest,
  code: number,
  redirect = '',
  backend = '-',
): void {
  const isGap = code === 503 && turn.table.backends.get(backend)?.isExternalName === true;
  const response = pageOf(code, redirect, turn.context, isGap ? EXTERNAL_NAME_NOTICE : '');
  // 404 comes from a server of the controller's own, which stands for a default backend.
  const attempts =
    code === 404 ? [{ endpoint: DEFAULT_SERVER, code, sizeInBytes: response.body.length, tookInUs: 0 }] : [];
  const isLogged =
    backend !== DEFAULT_BACKEND || serverFor(turn.table, hostOf(asker.request.host))?.host !== CATCH_ALL;
  answer(turn, asker, { response, backend, attempts, isLogged });
}
