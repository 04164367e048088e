/** curl, as far as manifests and teachers use it. Models src/tool_operate.c, tool_writeout.c and lib/. */
import { encodeBase64 } from '../../../base/encoding/base64.ts';
import { type Flags, flagValue, getopt } from '../../../base/getopt.ts';
import { statusLine } from '../http-servers/http-text.ts';
import { headerOf } from '../http-servers/types.ts';
import type { ProgramResult } from '../../wires/program.ts';
import type { WebRequest, WebResponse } from '../../wires/web.ts';
import { addressOfName } from './lookup.ts';
import { type IoResult, type Limited, type Script, withinLimit } from './script.ts';
import {
  httpRequest,
  type Client,
  ended,
  notSimulated,
  headerLines,
  redirected,
  type Reply,
  type Run,
  type Url,
  urlOf,
} from './client.ts';
import { isCurlOption } from './curl-options.ts';
import { durationFlagInUs } from './duration-flag.ts';

const VERSION = 'curl/7.88.1';
const REDIRECTS_MAX = 50;
const CONNECT_IN_US = 300_000_000;
const LONG = {
  silent: 's',
  'show-error': 'S',
  verbose: 'v',
  include: 'i',
  head: 'I',
  output: 'o:',
  'write-out': 'w:',
  header: 'H:',
  data: 'd:',
  'data-raw': 'd:',
  'data-binary': 'd:',
  'data-urlencode': 'd:',
  json: 'json:',
  request: 'X:',
  location: 'L',
  insecure: 'k',
  cacert: 'cacert:',
  'oauth2-bearer': 'oauth2-bearer:',
  'max-time': 'm:',
  'connect-timeout': 'connect-timeout:',
  resolve: 'resolve:',
  fail: 'f',
  'user-agent': 'A:',
  user: 'u:',
  get: 'G',
  ipv4: '4',
  http1: 'http1.1',
  'http1.1': 'http1.1',
  'no-progress-meter': 's',
  retry: 'retry:',
  'retry-connrefused': 'retry-connrefused',
  'retry-delay': 'retry-delay:',
  compressed: 'compressed',
  'remote-name': 'O',
};

interface Got {
  readonly response: WebResponse | null;
  readonly url: Url;
  /** Number of the error and what is said of it; 0 = none. */
  readonly error: readonly [code: number, text: string];
  /** What -v tells. */
  readonly told: string;
  /** Of all responses on the way, what -i and -L show. */
  readonly heads: string;
  readonly address: string;
  readonly atUs: number;
}

const headOf = ({ code, headers }: WebResponse): string =>
  [statusLine(code, headerOf(headers, 'Server')), ...headers.map(([name, value]) => `${name}: ${value}`), '']
    .map((line) => `${line}\r\n`)
    .join('');

function headersOf(
  { values }: Flags,
  body: string,
  hasBody: boolean,
): readonly (readonly [string, string])[] {
  const own = headerLines(values.get('H'));
  const isJson = values.has('json');
  const token = values.get('oauth2-bearer')?.at(-1);
  const login = values.get('u')?.at(-1);
  const usual: (readonly [string, string])[] = [
    ['User-Agent', values.get('A')?.at(-1) ?? VERSION],
    ['Accept', isJson ? 'application/json' : '*/*'],
    ...(token === undefined ? [] : [['Authorization', `Bearer ${token}`] as const]),
    ...(login === undefined ? [] : [['Authorization', `Basic ${encodeBase64(login)}`] as const]),
    ...(hasBody
      ? ([
          ['Content-Length', String(body.length)],
          ['Content-Type', isJson ? 'application/json' : 'application/x-www-form-urlencoded'],
        ] as const)
      : []),
  ];
  return [...usual.filter(([name]) => headerOf(own, name) === undefined), ...own];
}

function requestOf({ authority, path }: Url, flags: Flags): WebRequest {
  const { values } = flags;
  const parts = [...(values.get('d') ?? []), ...(values.get('json') ?? [])];
  const body = parts.join('&');
  const isQuery = values.has('G');
  const hasBody = parts.length > 0 && !isQuery;
  const method = values.get('X')?.at(-1) ?? (values.has('I') ? 'HEAD' : hasBody ? 'POST' : 'GET');
  const headers = headersOf(flags, body, hasBody);
  return {
    method,
    host: headerOf(headers, 'Host') ?? authority,
    path: isQuery && body !== '' ? `${path}${path.includes('?') ? '&' : '?'}${body}` : path,
    headers: headers.filter(([name]) => name.toLowerCase() !== 'host'),
    body: hasBody ? body : '',
  };
}

const milliseconds = (us: number) => Math.round(us / 1000);

/** Why nothing has come, after so long. */
function errorOf(
  heard: IoResult | undefined,
  { host, port, scheme }: Url,
  sinceUs: number,
): readonly [number, string] {
  const after = milliseconds((heard?.atUs ?? sinceUs) - sinceUs);
  if (heard?.heard === 'nothing')
    return [28, `Operation timed out after ${after} milliseconds with 0 bytes received`];
  if (heard?.heard !== 'failed')
    return scheme === 'https'
      ? [35, 'error:0A00010B:SSL routines::wrong version number']
      : [52, 'Empty reply from server'];
  if (heard.why === 'ECONNRESET') return [56, 'Recv failure: Connection reset by peer'];
  if (heard.why === 'ETIMEDOUT') return [28, `Connection timed out after ${after} milliseconds`];
  return [7, `Failed to connect to ${host} port ${port} after ${after} ms: Couldn't connect to server`];
}

/** `--resolve a.b:80:10.0.0.1` */
function resolved({ values }: Flags, { host, port }: Url): string | undefined {
  for (const entry of values.get('resolve') ?? []) {
    const [name, number, ...address] = entry.split(':');
    if (name === host && Number(number) === port) return address.join(':');
  }
  return undefined;
}

/** What -v tells of a connection and a request on it. */
function verboseRequestText({ host, port }: Url, address: string, request: WebRequest): string {
  const lines = [
    `${request.method} ${request.path} HTTP/1.1`,
    `Host: ${request.host}`,
    ...request.headers.map(([name, value]) => `${name}: ${value}`),
    '',
  ];
  const asked = lines.map((line) => `> ${line}\n`).join('');
  return `* Connected to ${host} (${address}) port ${port} (#0)\n${asked}`;
}

const CLOSING = '* Closing connection 0\n';

const CERTIFICATE_HELP = `More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.`;

function badReplyError({ untrusted }: Reply): readonly [number, string] {
  if (untrusted === undefined) return [1, 'Received HTTP/0.9 when not allowed'];
  // curl checks the host name itself, and leaves the rest to OpenSSL.
  const prefix = untrusted.includes('target host name') ? 'SSL' : 'SSL certificate problem';
  return [60, `${prefix}: ${untrusted}\n${CERTIFICATE_HELP}`];
}

const caFileOf = ({ place }: Run, flags: Flags): string | undefined =>
  flagValue(flags, 'cacert') ?? place.env?.['CURL_CA_BUNDLE'];

/** The CA to verify the server with: empty for the system's, undefined with -k, null if its file is missing. */
function trustedCaOf(run: Run, flags: Flags): string | undefined | null {
  const path = caFileOf(run, flags);
  if (flags.values.has('k')) return undefined;
  return path === undefined ? '' : run.place.namedFiles?.[path] || null;
}

/** An end without a response. */
function failed(url: Url, address: string, request: WebRequest, reply: Reply, sinceUs: number) {
  const { heard } = reply;
  const trying = `*   Trying ${address}:${url.port}...\n`;
  const error = heard?.heard === 'answer' ? badReplyError(reply) : errorOf(heard, url, sinceUs);
  const isConnected = heard?.heard !== 'failed' || heard.why === 'ECONNRESET';
  const why = heard?.heard === 'failed' && heard.why === 'ECONNREFUSED' ? 'refused' : 'timed out';
  const told = isConnected
    ? verboseRequestText(url, address, request)
    : `* connect to ${address} port ${url.port} failed: Connection ${why}\n`;
  const atUs = heard?.atUs ?? sinceUs;
  return { response: null, url, address, told: `${trying}${told}* ${error[1]}\n${CLOSING}`, error, atUs };
}

/** Both `--max-time` and `--connect-timeout` cover name resolution. */
function* addressOf(run: Run, url: Url, flags: Flags): Script<Limited<{ readonly address: string }>> {
  const given = resolved(flags, url);
  if (given !== undefined) return { result: { address: given }, waitedInUs: 0, atUs: undefined };
  const lookup = addressOfName(run.place, url.host);
  if (run.hasUnlimitedLookups === true) return { result: yield* lookup, waitedInUs: 0, atUs: undefined };
  const limits = ['m', 'connect-timeout'].map((name) => durationFlagInUs(flags, name) ?? CONNECT_IN_US);
  return yield* withinLimit(lookup, Math.min(...limits));
}

function* talk(run: Run, url: Url, flags: Flags): Script<Omit<Got, 'heads'>> {
  const { startedAtUs } = run;
  const { result, waitedInUs, atUs = startedAtUs } = yield* addressOf(run, url, flags);
  if (result === undefined) {
    const text = `Resolving timed out after ${milliseconds(waitedInUs)} milliseconds`;
    return { response: null, url, address: '', atUs, told: `* ${text}\n${CLOSING}`, error: [28, text] };
  }
  const { address } = result;
  if (address === '') {
    const text = `Could not resolve host: ${url.host}`;
    return { response: null, url, address, atUs, told: `* ${text}\n`, error: [6, text] };
  }
  const trustedCa = url.scheme === 'https' ? trustedCaOf(run, flags) : undefined;
  if (trustedCa === null) {
    const text = `error setting certificate file: ${caFileOf(run, flags)}`;
    return { response: null, url, address, atUs: startedAtUs, told: `* ${text}\n`, error: [77, text] };
  }
  const request = requestOf(url, flags);
  const withinUs = durationFlagInUs(flags, 'm');
  const connectInUs = (durationFlagInUs(flags, 'connect-timeout') ?? CONNECT_IN_US) - waitedInUs;
  const times = { connectInUs, ...(withinUs !== undefined && { withinUs: withinUs - waitedInUs }) };
  const reply = yield* httpRequest(url, address, request, times, trustedCa);
  const { response, heard } = reply;
  if (response === undefined) return failed(url, address, request, reply, startedAtUs);
  const lines = headOf(response).replaceAll('\r', '').split('\n').slice(0, -1);
  const told = `*   Trying ${address}:${url.port}...\n${verboseRequestText(url, address, request)}${lines.map((line) => `< ${line}\n`).join('')}* Connection #0 to host ${url.host} left intact\n`;
  return { response, url, address, told, error: [0, ''], atUs: heard?.atUs ?? startedAtUs };
}

function* get(run: Run, first: Url, flags: Flags): Script<Got> {
  let [url, told, heads] = [first, '', ''];
  for (let n = 0; ; n += 1) {
    const got = yield* talk(run, url, flags);
    told += got.told;
    if (got.response === null) return { ...got, told, heads };
    heads += headOf(got.response);
    const location = headerOf(got.response.headers, 'Location');
    const next = location === undefined || !flags.values.has('L') ? undefined : redirected(url, location);
    if (next === undefined || got.response.code < 300 || got.response.code >= 400)
      return { ...got, told, heads };
    if (n >= REDIRECTS_MAX) {
      const text = `Maximum (${REDIRECTS_MAX}) redirects followed`;
      return { ...got, told, heads, error: [47, text] };
    }
    told += `* Issue another request to this URL: '${next.scheme}://${next.authority}${next.path}'\n`;
    url = next;
  }
}

/** `-w '%{http_code}\n'` */
function written({ response, url, address, heads }: Got, format: string, tookInUs: number): string {
  const seconds = (tookInUs / 1_000_000).toFixed(6);
  const code = String(response?.code ?? 0).padStart(3, '0');
  const values = new Map<string, string>([
    ['http_code', code],
    ['response_code', code],
    ['remote_ip', response === null ? '' : address],
    ['remote_port', response === null ? '0' : String(url.port)],
    ['size_download', String(response?.body.length ?? 0)],
    ['size_header', String(heads.length)],
    ['time_total', seconds],
    ['time_starttransfer', seconds],
    ['content_type', headerOf(response?.headers ?? [], 'Content-Type') ?? ''],
    ['url_effective', `${url.scheme}://${url.authority}${url.path}`],
    ['url', `${url.scheme}://${url.authority}${url.path}`],
  ]);
  return format
    .replace(/%\{(\w+)\}/g, (_, name: string) => values.get(name) ?? '')
    .replace(/\\([nrt\\])/g, (_, c: string) => ({ n: '\n', r: '\r', t: '\t' })[c] ?? '\\');
}

/** Where the body goes: a file, or standard output. */
function targetOf({ values }: Flags, { path }: Url): string {
  return values.get('o')?.at(-1) ?? (values.has('O') ? (path.split('/').pop() ?? '') : '-');
}

/** What it shows of the response. */
function textOf({ values }: Flags, { response, heads }: Got, isFailed: boolean): string {
  const body = response === null || isFailed || values.has('I') ? '' : response.body;
  return values.has('i') || values.has('I') ? heads + body : body;
}

function resultOf(run: Run, flags: Flags, got: Got): ProgramResult {
  const { values } = flags;
  const { response } = got;
  const isFailed = values.has('f') && (response?.code ?? 0) >= 400;
  const [code, why] = isFailed ? [22, `The requested URL returned error: ${response?.code}`] : got.error;
  const text = textOf(flags, got, isFailed);
  const target = targetOf(flags, got.url);
  const format = values.get('w')?.at(-1);
  const tail = format === undefined ? '' : written(got, format, got.atUs - run.startedAtUs);
  const isTold = code !== 0 && (values.has('S') || !values.has('s'));
  const err = (values.has('v') ? got.told : '') + (isTold ? `curl: (${code}) ${why}\n` : '');
  const isKept = target !== '-' && target !== '/dev/null' && response !== null;
  return ended(code, (target === '-' ? text : '') + tail, err, isKept ? [[target, text]] : []);
}

/** Errors after which `--retry` tries again, and codes of servers in trouble. */
const mayPass = ({ error, response }: Got, flags: Flags) =>
  error[0] === 28 ||
  (error[0] === 7 && flags.values.has('retry-connrefused')) ||
  [408, 429, 500, 502, 503, 504].includes(response?.code ?? 0);

/** Replaces each `-d @FILE` in the flags with the file's text. Returns the first file that is missing. */
function readDataFiles({ place }: Run, { values }: Flags): string | undefined {
  for (const parts of [values.get('d'), values.get('json')] as (string[] | undefined)[])
    for (const [i, part] of parts?.entries() ?? []) {
      if (!part.startsWith('@')) continue;
      const text = part === '@-' ? place.stdin : place.namedFiles?.[part.slice(1)];
      if (text === undefined) return part.slice(1);
      parts?.splice(i, 1, text);
    }
  return undefined;
}

/** What the real curl can do with these arguments, and this one cannot. */
function gapIn({ unknown, values, operands }: Flags): string | undefined {
  if (unknown !== undefined) return isCurlOption(unknown) ? `curl ${unknown}` : undefined;
  if (values.has('x')) return 'curl -x';
  if (operands.length > 1) return 'curl with several URLs';
  const scheme = /^(telnet|s?ftp|file|wss?):\/\//.exec(operands[0] ?? '')?.[0];
  return scheme && `curl ${scheme}`;
}

export const curl: Client = function* curl(run) {
  const flags = getopt(run.args, 'sSvio:w:H:d:X:LkIm:fA:u:G4ONgx:', LONG);
  const { operands, unknown } = flags;
  const hint = "curl: try 'curl --help' or 'curl --manual' for more information\n";
  const gap = gapIn(flags);
  if (gap !== undefined) return notSimulated(gap);
  if (unknown !== undefined) return ended(2, '', `curl: option ${unknown}: is unknown\n${hint}`);
  const [first] = operands;
  if (first === undefined) return ended(2, '', `curl: (2) no URL specified\n${hint}`);
  const unreadable = readDataFiles(run, flags);
  if (unreadable !== undefined) return ended(26, '', `curl: Failed to open ${unreadable}\n`);
  const url = urlOf(first);
  if (url === undefined) return ended(3, '', 'curl: (3) URL rejected: Malformed input to a URL function\n');
  const retries = Number(flagValue(flags, 'retry') ?? 0);
  const delayInUs = durationFlagInUs(flags, 'retry-delay');
  let got = yield* get(run, url, flags);
  for (let n = 0; n < Math.min(retries, 50) && mayPass(got, flags); n += 1) {
    yield [{ do: 'rest', inUs: delayInUs ?? 1_000_000 * 2 ** Math.min(n, 9) }];
    got = yield* get(run, url, flags);
  }
  return resultOf(run, flags, got);
};
