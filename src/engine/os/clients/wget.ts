/** busybox' wget. Models networking/wget.c. */
import { type Flags, getopt } from '../../../base/getopt.ts';
import { statusLine } from '../http-servers/http-text.ts';
import { headerOf } from '../http-servers/types.ts';
import type { ProgramResult } from '../../wires/program.ts';
import type { WebRequest, WebResponse } from '../../wires/web.ts';
import { addressOfName } from './lookup.ts';
import type { IoResult, Script } from './script.ts';
import {
  httpRequest,
  type Client,
  ended,
  notSimulated,
  headerLines,
  redirected,
  type Run,
  type Url,
  urlOf,
} from './client.ts';
import { durationFlagInUs } from './duration-flag.ts';

const REDIRECTS_MAX = 6;
/** Without -T it waits for fifteen minutes. */
const TIMEOUT_IN_US = 900_000_000;
const LONG = {
  'output-document': 'O:',
  timeout: 'T:',
  quiet: 'q',
  spider: 'spider',
  header: 'header:',
  'post-data': 'post-data:',
  'post-file': 'post-file:',
  'user-agent': 'U:',
  'server-response': 'S',
  'no-check-certificate': 'no-check-certificate',
  tries: 't:',
  continue: 'c',
  'no-verbose': 'nv',
  'directory-prefix': 'P:',
};

const complaint = (why: string) => `wget: ${why}\n`;

const UNTRUSTED = `error:0A000086:SSL routines:tls_post_process_server_certificate:certificate verify failed
ssl_client: SSL_connect
${complaint('error getting response: Connection reset by peer')}`;

function requestOf({ authority, path }: Url, { values }: Flags): WebRequest {
  const own = headerLines(values.get('header'));
  const posted = values.get('post-data')?.at(-1);
  const host = headerOf(own, 'Host');
  return {
    method: posted === undefined ? 'GET' : 'POST',
    host: host ?? authority,
    path,
    headers: [
      ['User-Agent', values.get('U')?.at(-1) ?? 'Wget'],
      ['Connection', 'close'],
      ...own.filter(([name]) => name.toLowerCase() !== 'host'),
      ...(posted === undefined
        ? []
        : ([
            ['Content-Type', 'application/x-www-form-urlencoded'],
            ['Content-Length', String(posted.length)],
          ] as const)),
    ],
    body: posted ?? '',
  };
}

/** Why there is no response. */
function failureOf(heard: IoResult | undefined, address: string): string {
  if (heard?.heard === 'nothing') return 'download timed out';
  if (heard?.heard !== 'failed') return 'error getting response';
  if (heard.why === 'ECONNREFUSED') return `can't connect to remote host (${address}): Connection refused`;
  if (heard.why === 'EHOSTUNREACH') return `can't connect to remote host (${address}): No route to host`;
  return heard.why === 'ECONNRESET'
    ? 'error getting response: Connection reset by peer'
    : 'download timed out';
}

function headersOf({ code, headers }: WebResponse): string {
  const lines = [
    statusLine(code, headerOf(headers, 'Server')),
    ...headers.map(([name, value]) => `${name}: ${value}`),
    '',
  ];
  return lines.map((line) => `  ${line}\n`).join('');
}

const BAR = '|********************************|';
const progress = (name: string, size: number) =>
  `${name.slice(0, 20).padEnd(20)} 100% ${BAR} ${String(size).padStart(5)}  0:00:00 ETA\n`;

/** What has come goes to a file or to standard output. */
function save(url: Url, { values }: Flags, body: string, told: string): ProgramResult {
  const isQuiet = values.has('q');
  const target = values.get('O')?.at(-1) ?? (url.path.split('?', 1)[0]?.split('/').pop() || 'index.html');
  const isShown = target === '-';
  const [before, after] = isShown
    ? ['writing to stdout', 'written to stdout']
    : [`saving to '${target}'`, `'${target}' saved`];
  const err = isQuiet ? '' : `${before}\n${progress(target, body.length)}${after}\n`;
  return ended(0, isShown ? body : '', told + err, isShown ? [] : [[target, body]]);
}

/** What it does with a response: the end, or the place where it goes on. */
function take(url: Url, flags: Flags, response: WebResponse, before: string): ProgramResult | Url {
  const { values } = flags;
  const { code, headers, body } = response;
  const line = statusLine(code, headerOf(headers, 'Server'));
  const isError = code >= 400 || code < 200;
  const told = before + (!values.has('S') ? '' : isError ? `  ${line}\n` : headersOf(response));
  if (isError) return ended(1, '', told + complaint(`server returned error: ${line}`));
  const location = headerOf(headers, 'Location');
  const next = code >= 300 && location !== undefined ? redirected(url, location) : undefined;
  if (next !== undefined) return next;
  if (!values.has('spider')) return save(url, flags, body, told);
  return ended(0, '', values.has('q') ? told : `${told}remote file exists\n`);
}

function* get({ place }: Run, first: Url, flags: Flags): Script<ProgramResult> {
  const withinUs = durationFlagInUs(flags, 'T') ?? TIMEOUT_IN_US;
  let url = first;
  let told = '';
  for (let n = 0; n < REDIRECTS_MAX; n += 1) {
    const { host, port } = url;
    const { address } = yield* addressOfName(place, host);
    if (address === '') return ended(1, '', told + complaint(`bad address '${host}'`));
    if (!flags.values.has('q')) told += `Connecting to ${host}:${port} (${address}:${port})\n`;
    // Alpine's wget verifies certificates through ssl_client. That of the busybox image cannot.
    const wantsCheck = url.scheme === 'https' && !flags.values.has('no-check-certificate');
    const trustedCa = wantsCheck && place.resolver === 'musl' ? '' : undefined;
    if (wantsCheck && trustedCa === undefined)
      told += complaint('note: TLS certificate validation not implemented');
    const request = requestOf(url, flags);
    const { response, heard, untrusted } = yield* httpRequest(url, address, request, { withinUs }, trustedCa);
    if (untrusted !== undefined) return ended(1, '', told + UNTRUSTED);
    if (response === undefined) return ended(1, '', told + complaint(failureOf(heard, address)));
    const taken = take(url, flags, response, told);
    if ('status' in taken) return taken;
    url = taken;
  }
  return ended(1, '', told + complaint('too many redirections'));
}

export const wget: Client = function* wget(run) {
  const flags = getopt(run.args, 'cqSO:o:P:Y:U:T:t:n:', LONG);
  const { unknown, operands } = flags;
  // GNU wget has hundreds of options, and uses nearly every letter.
  const gap = unknown ?? (flags.values.has('post-file') ? '--post-file' : undefined);
  if (gap !== undefined) return notSimulated(`wget ${gap}`, 'check its spelling, or leave it out');
  const [first = ''] = operands;
  if (first === '') return ended(1, '', complaint('missing URL'));
  const url = urlOf(first);
  if (url === undefined) return ended(1, '', complaint(`not an http or ftp url: ${first}`));
  return yield* get(run, url, flags);
};
