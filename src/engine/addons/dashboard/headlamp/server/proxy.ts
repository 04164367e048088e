/**
 * Proxies a request through the dashboard's server: it goes to kube-apiserver with the token that it came
 * with, and the response goes back. Models backend/cmd/headlamp.go.
 */
import { parseQuery, pathUnescape, splitTarget } from '../../../../../base/go/url.ts';
import type { PartId } from '../../../../../protocol/ids.ts';
import type { Context } from '../../../../sim/part.ts';
import { type IncomingWebRequest, answerWeb } from '../../../../os/net/web-server.ts';
import { credentialOfHeader, type HttpMessage, type HttpRequest, uriOf } from '../../../../wires/http.ts';
import type { Payload } from '../../../../wires/packet.ts';
import { isWebResponse, type WebRequest, type WebResponse } from '../../../../wires/web.ts';
import { CLUSTER, subjectOfPath } from '../paths.ts';
import type { DashboardConfig, DashboardState, ProxiedRequest } from './types.ts';

const WORK_IN_US = 350;

const headerOf = ({ headers }: WebRequest, wanted: string): string =>
  headers.find(([name]) => name.toLowerCase() === wanted)?.[1] ?? '';

function bodyOf(text: string): unknown {
  try {
    return text === '' ? null : JSON.parse(text);
  } catch {
    return text;
  }
}

/** The same request as kube-apiserver gets it. The server adds nothing of its own: no token is no token. */
export function upstreamRequestOf(id: number, from: WebRequest): HttpRequest {
  const [path, query] = splitTarget(from.path.slice(CLUSTER.length));
  return {
    kind: 'request',
    id,
    method: from.method as HttpRequest['method'],
    path: pathUnescape(path),
    query: parseQuery(query),
    contentType: headerOf(from, 'content-type'),
    accept: headerOf(from, 'accept'),
    userAgent: headerOf(from, 'user-agent'),
    credential: credentialOfHeader(headerOf(from, 'authorization')),
    kubectlCommand: '',
    body: bodyOf(from.body),
  };
}

const isStream = ({ query }: HttpRequest): boolean =>
  query.some(([name, value]) => (name === 'watch' || name === 'follow') && value !== '' && value !== 'false');

export function proxyRequest(
  { apiserver }: DashboardConfig,
  state: DashboardState,
  { request, socket, exchange }: IncomingWebRequest,
  context: Context,
): DashboardState {
  const { nextId } = state;
  const body = upstreamRequestOf(nextId, request);
  context.send({
    to: apiserver,
    wire: 'http',
    verb: body.method,
    label: uriOf(body),
    body,
    role: 'request',
    subject: subjectOfPath(body.path),
    afterInUs: context.work(WORK_IN_US),
  });
  const passed: ProxiedRequest = { socket, exchange, asked: request.path, isStream: isStream(body) };
  return { ...state, nextId: nextId + 1, passed: state.passed.with(nextId, passed) };
}

/** Says something on the browser's connection. */
function say(
  { place }: DashboardConfig,
  { socket, exchange }: ProxiedRequest,
  payload: Payload,
  ends: boolean,
  context: Context,
): void {
  const { verb, label } = payload;
  const body = { call: 'send', socket, payload, ends } as const;
  // What only keeps a page fresh is no news: whoever made the change has told it.
  const aside = isWebResponse(payload.body) ? {} : { background: true };
  context.send({
    to: place.kernel,
    wire: 'syscall',
    verb,
    label,
    body,
    role: 'event',
    exchange,
    ...aside,
  });
}

const counted = (state: DashboardState, code: string): DashboardState => ({
  ...state,
  answers: state.answers.with(code, (state.answers.get(code) ?? 0) + 1),
});

const forget = (state: DashboardState, id: number): DashboardState => ({
  ...state,
  passed: state.passed.without(id),
});

/** Something came back from kube-apiserver. */
export function onUpstreamResponse(
  config: DashboardConfig,
  state: DashboardState,
  message: HttpMessage,
  context: Context,
): DashboardState {
  const passed = state.passed.get(message.id);
  if (passed === undefined) return state;
  const { asked } = passed;
  if (message.kind === 'response') {
    const isText = typeof message.body === 'string';
    const response: WebResponse = {
      code: message.code,
      headers: [['Content-Type', message.contentType]],
      body: isText ? String(message.body) : '',
      ...(isText || message.body === null ? {} : { data: message.body }),
    };
    const goesOn = passed.isStream && message.code < 300;
    say(config, passed, { verb: String(message.code), label: asked, body: response }, !goesOn, context);
    const next = counted(state, String(message.code));
    return goesOn ? next : forget(next, message.id);
  }
  if (message.kind === 'stream') {
    say(config, passed, { verb: message.type, label: asked, body: message }, false, context);
    return state;
  }
  hangUp(config, passed, context);
  return forget(state, message.id);
}

function hangUp({ place }: DashboardConfig, { socket, exchange }: ProxiedRequest, context: Context): void {
  const body = { call: 'close', socket } as const;
  context.send({
    to: place.kernel,
    wire: 'syscall',
    verb: 'close',
    label: '',
    body,
    role: 'event',
    exchange,
  });
}

/** kube-apiserver cannot be reached, or its connection broke: who waits for an answer hears of it. */
export function onUpstreamError(
  config: DashboardConfig,
  state: DashboardState,
  id: number,
  why: string,
  context: Context,
): DashboardState {
  const passed = state.passed.get(id);
  if (passed === undefined) return state;
  const response: WebResponse = { code: 502, headers: [['Content-Type', 'text/plain']], body: why };
  say(config, passed, { verb: '502', label: passed.asked, body: response }, true, context);
  return forget(counted(state, '502'), id);
}

/** The browser has closed a connection: nobody reads what was asked on it. */
export function onClientClosed(
  apiserver: PartId,
  state: DashboardState,
  socket: string,
  context: Context,
): DashboardState {
  let next = state;
  for (const [id, passed] of state.passed) {
    if (passed.socket !== socket) continue;
    context.send({
      to: apiserver,
      wire: 'http',
      verb: 'CANCEL',
      label: passed.asked.slice(CLUSTER.length),
      body: { kind: 'cancel', id },
      role: 'event',
    });
    next = forget(next, id);
  }
  return next;
}

/** What the server answers by itself. */
export function ownPage(
  { place }: DashboardConfig,
  state: DashboardState,
  asked: IncomingWebRequest,
  context: Context,
): DashboardState {
  const path = asked.request.path.split('?')[0] ?? '';
  const page = PAGES.get(path) ?? {
    code: 404,
    headers: [['Content-Type', 'text/plain']],
    body: '404 page not found\n',
  };
  answerWeb(place, asked, page, context);
  return counted(state, String(page.code));
}

const PAGES: ReadonlyMap<string, WebResponse> = new Map<string, WebResponse>([
  [
    '/',
    {
      code: 200,
      headers: [['Content-Type', 'text/html; charset=utf-8']],
      body: '<!doctype html>\n<html lang="en">\n<head><title>Headlamp</title></head>\n<body><div id="root"></div><script type="module" src="/assets/index.js"></script></body>\n</html>\n',
    },
  ],
  [
    '/config',
    {
      code: 200,
      headers: [['Content-Type', 'application/json']],
      body: '',
      data: { clusters: [{ name: 'main', auth_type: '' }] },
    },
  ],
]);
