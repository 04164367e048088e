/** What the backend and the client get of each other's headers. Models the proxy_set_header lines of rootfs/etc/nginx/template/nginx.tmpl. */
import type { Context } from '../../../../sim/part.ts';
import type { WebRequest, WebResponse } from '../../../../wires/web.ts';
import { headerOf } from '../headers.ts';
import { httpDate } from '../log-format.ts';
import type { Settings } from '../table/types.ts';
import type { ClientRequest } from './types.ts';

/** Concern one connection only, or are set anew for the backend. */
const REPLACED =
  /^(host|connection|keep-alive|upgrade|proxy|proxy-connection|te|transfer-encoding|x-request-id|x-real-ip|x-scheme|x-forwarded-(for|host|port|proto|scheme))$/i;
const OF_ONE_CONNECTION = /^(date|server|connection|keep-alive|transfer-encoding|x-pad|x-accel-.*)$/i;

/** gRPC and AUTO_HTTP, too, are one of the two. */
function speaksTls(protocol: string, isTls: boolean): boolean {
  return protocol === 'AUTO_HTTP' ? isTls : protocol === 'HTTPS' || protocol === 'GRPCS';
}

export function upstreamRequestOf(
  { request, address, port, requestId }: ClientRequest,
  path: string,
  { upstreamVhost, backendProtocol }: Settings,
): WebRequest {
  const isTls = request.isTls === true;
  const scheme = isTls ? 'https' : 'http';
  const host = upstreamVhost || request.host;
  const before = [
    ['X-Original-Forwarded-For', headerOf(request, 'X-Forwarded-For')],
    ['X-Original-Forwarded-Host', headerOf(request, 'X-Forwarded-Host')],
  ] as const;
  return {
    method: request.method,
    host,
    path,
    headers: [
      ['Host', host],
      ['X-Request-ID', requestId],
      ['X-Real-IP', address],
      ['X-Forwarded-For', address],
      ['X-Forwarded-Host', request.host],
      ['X-Forwarded-Port', String(port)],
      ['X-Forwarded-Proto', scheme],
      ['X-Forwarded-Scheme', scheme],
      ['X-Scheme', scheme],
      ...before.flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const])),
      ...request.headers.filter(([name]) => !REPLACED.test(name)),
    ],
    body: request.body,
    ...(speaksTls(backendProtocol, isTls) ? { isTls: true } : {}),
  };
}

/** A year, for the host and all below it. */
const STRICT = ['Strict-Transport-Security', 'max-age=31536000; includeSubDomains'] as const;

export function downstreamResponseOf(response: WebResponse, isTls: boolean, context: Context): WebResponse {
  const { code, headers, body } = response;
  return {
    code,
    headers: [
      ['Date', httpDate(context)],
      ...headers.filter(([name]) => !OF_ONE_CONNECTION.test(name)),
      ...(isTls ? [STRICT] : []),
    ],
    body,
  };
}
