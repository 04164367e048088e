/** Servers that ask other servers before they answer: nginx as a proxy, WordPress, and the services of the shop. */
import { nginxPage } from '../../os/http-servers/nginx.ts';
import { answerAggregated } from '../../os/http-servers/test-servers.ts';
import type { SiteRequest, UpstreamRequest, SiteAnswer } from '../../os/http-servers/types.ts';
import { answerAfterLogin } from '../../os/http-servers/wordpress.ts';
import type { DatabaseTarget, ProgramEnvironment } from '../../wires/program.ts';
import {
  isWebResponse,
  passedOn,
  requestPayload,
  type WebRequest,
  type WebResponse,
} from '../../wires/web.ts';
import { logIn, postgresError } from './database.ts';
import { addressOfName } from '../../os/clients/lookup.ts';
import { type IoResult, type Script, inParallel } from '../../os/clients/script.ts';

/** What came of a request, with what the server writes to its log about it. */
export interface Outcome {
  readonly response: WebResponse;
  readonly complaint: string;
}

const responseOf = (heard: IoResult | undefined): WebResponse | undefined =>
  heard?.heard === 'answer' && isWebResponse(heard.payload.body) ? heard.payload.body : undefined;

function responded(answer: SiteAnswer): WebResponse {
  return answer.kind === 'answer' ? answer.response : { code: 500, headers: [], body: '' };
}

/** nginx' own words for what went wrong, and the code that it answers with. */
function failureOf(heard: IoResult | undefined): readonly [code: number, why: string] {
  const reading = 'while reading response header from upstream';
  if (heard?.heard === 'nothing') return [504, `upstream timed out (110: Connection timed out) ${reading}`];
  if (heard?.heard !== 'failed') return [502, `upstream prematurely closed connection ${reading}`];
  const connecting = 'while connecting to upstream';
  if (heard.why === 'ECONNREFUSED') return [502, `connect() failed (111: Connection refused) ${connecting}`];
  if (heard.why === 'ECONNRESET') return [502, `recv() failed (104: Connection reset by peer) ${reading}`];
  if (heard.why === 'ETIMEDOUT') return [504, `upstream timed out (110: Connection timed out) ${connecting}`];
  return [502, `connect() failed (113: No route to host) ${connecting}`];
}

/** Asks one server after the other, beginning with the one whose turn it is, until one answers. */
export function* proxyToUpstreams(
  place: ProgramEnvironment,
  asked: SiteRequest,
  to: UpstreamRequest,
  turn: number,
): Script<Outcome> {
  const { servers, request, connectInUs, readInUs, url } = to;
  let last: readonly [number, string] = [502, 'no live upstreams while connecting to upstream'];
  for (let n = 0; n < servers.length; n += 1) {
    const [host = '', port = '80'] = (servers[(turn + n) % servers.length] as string).split(':');
    const { address } = yield* addressOfName(place, host);
    if (address === '') {
      last = [502, `${host} could not be resolved (3: Host not found)`];
      continue;
    }
    const [heard] = yield [
      {
        do: 'talk',
        protocol: 'tcp',
        to: { address, port: Number(port) },
        payload: requestPayload(passedOn(request, asked.request)),
        connectInUs,
        withinUs: readInUs,
      },
    ];
    const response = responseOf(heard);
    if (response) return { response: served(response, asked), complaint: '' };
    last = failureOf(heard);
  }
  const [code, why] = last;
  const { method, path, host } = asked.request;
  const about = `client: ${asked.client.address}, server: , request: "${method} ${path} HTTP/1.1", upstream: "${url}", host: "${host}"`;
  return { response: responded(nginxPage(asked, code)), complaint: `${why}, ${about}` };
}

/** The answer of the server behind it goes on under nginx' name. */
function served(response: WebResponse, asked: SiteRequest): WebResponse {
  const { headers } = responded(nginxPage(asked, response.code));
  const own = headers.filter(([name]) => name === 'Server' || name === 'Date' || name === 'Connection');
  const others = response.headers.filter(([name]) => !/^(server|date|connection)$/i.test(name));
  return { ...response, headers: [...own.slice(0, 2), ...others, ...own.slice(2)] };
}

/** How long a service of the shop waits for another one: the one in front longest, so that it hears who is to blame. */
const patienceInSeconds = (service: string) => (service === 'front' ? 5 : 3);

interface Gathered {
  readonly name: string;
  readonly text: string;
  readonly error: string;
}

const URL = /^(?:http:\/\/)?([^:/]+)(?::(\d+))?(\/.*)?$/;

function* askService(
  place: ProgramEnvironment,
  received: WebRequest,
  name: string,
  url: string,
  seconds: number,
): Script<Gathered> {
  const [, host = '', port = '80', path = '/'] = URL.exec(url) ?? [];
  const found = yield* addressOfName(place, host);
  if (found.address === '') return { name, text: '', error: `${host}: ${found.error}` };
  const headers = [
    ['User-Agent', 'shop/1.0'],
    ['Connection', 'close'],
  ] as const;
  const request: WebRequest = {
    method: 'GET',
    host: port === '80' ? host : `${host}:${port}`,
    path,
    headers,
    body: '',
  };
  const to = { address: found.address, port: Number(port) };
  const [heard] = yield [
    {
      do: 'talk',
      protocol: 'tcp',
      to,
      payload: requestPayload(passedOn(request, received)),
      withinUs: seconds * 1_000_000,
    },
  ];
  return gathered(name, heard, seconds);
}

function gathered(name: string, heard: IoResult | undefined, seconds: number): Gathered {
  const response = responseOf(heard);
  if (response)
    return { name, text: response.body, error: response.code < 400 ? '' : `it answered ${response.code}` };
  if (heard?.heard === 'failed' && heard.why === 'ECONNREFUSED')
    return { name, text: '', error: 'connection refused' };
  const isLate = heard?.heard === 'nothing' || (heard?.heard === 'failed' && heard.why === 'ETIMEDOUT');
  return { name, text: '', error: isLate ? `no answer within ${seconds} s` : 'the connection was closed' };
}

function* askPostgres(
  place: ProgramEnvironment,
  { host, ...login }: DatabaseTarget,
  seconds: number,
): Script<Gathered> {
  const [server = '', port = '5432'] = host.split(':');
  const { reply } = yield* logIn(place, 'postgres', server, Number(port) || 5432, login, seconds * 1_000_000);
  const result = (error: string) => ({ name: 'database', text: '"ok"', error });
  if (typeof reply !== 'string') return result(reply.outcome === 'ok' ? '' : postgresError(reply, login));
  const reasons = {
    'unknown host': 'cannot resolve the host name',
    refused: 'connection refused',
    timeout: `no answer within ${seconds} s`,
    closed: 'the connection was closed',
  };
  return result(`${host}: ${reasons[reply]}`);
}

/** Calls all dependencies of a shop service in parallel. */
export function* callDependencies(
  place: ProgramEnvironment,
  asked: SiteRequest,
  { service, asks, database }: Extract<SiteAnswer, { kind: 'gather' }>,
): Script<Outcome> {
  const seconds = patienceInSeconds(service);
  const found = yield* inParallel([
    ...asks.map(([name, url]) => askService(place, asked.request, name, url, seconds)),
    ...(database ? [askPostgres(place, database, seconds)] : []),
  ]);
  const failed = found.find(({ error }) => error !== '');
  return {
    response: responded(answerAggregated(service, found, asked)),
    complaint: failed ? `${service}: ${failed.name}: ${failed.error}` : '',
  };
}

export function* checkDatabase(
  place: ProgramEnvironment,
  asked: SiteRequest,
  { host, ...login }: DatabaseTarget,
): Script<Outcome> {
  const [name = '', port = '3306'] = host.split(':');
  const { reply } = yield* logIn(place, 'mysql', name, Number(port) || 3306, login);
  const outcome = typeof reply === 'string' ? reply : reply.outcome;
  const errors = {
    ok: '',
    'unknown host': `(HY000/2002): php_network_getaddresses: getaddrinfo for ${name} failed`,
    refused: '(HY000/2002): Connection refused',
    timeout: '(HY000/2002): Connection timed out',
    closed: '(HY000/2006): MySQL server has gone away',
    denied: `(HY000/1045): Access denied for user '${login.user}'`,
    'no such user': `(HY000/1045): Access denied for user '${login.user}'`,
    'no such database': `(HY000/1049): Unknown database '${login.database}'`,
  };
  const complaint = errors[outcome] && `PHP Warning:  mysqli_real_connect(): ${errors[outcome]}`;
  return { response: responded(answerAfterLogin(asked, outcome === 'ok')), complaint };
}
