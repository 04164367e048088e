/** A line for each request: the log format `upstreaminfo` of internal/ingress/controller/config/config.go. */
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';
import type { Context } from '../../../../sim/part.ts';
import { endpointText } from '../../../../wires/packet.ts';
import type { WebRequest } from '../../../../wires/web.ts';
import { headerOf } from '../headers.ts';
import { accessTime } from '../log-format.ts';
import type { ClientRequest, Attempt } from './types.ts';

const seconds = (us: number) => (us / 1_000_000).toFixed(3);
const sizeOf = (text: string) => utf8Bytes(text).length;

/** The request as it was on the line: its first line, its headers, its body. */
function lengthOf({ method, path, headers, body }: WebRequest): number {
  const lines = headers.reduce((sum, [name, value]) => sum + name.length + value.length + 4, 0);
  return `${method} ${path} HTTP/1.1\r\n\r\n`.length + lines + sizeOf(body);
}

export function accessLine(
  asker: ClientRequest,
  code: number,
  body: string,
  backend: string,
  alternative: string,
  attempts: readonly Attempt[],
  context: Context,
): string {
  const { request, address, requestId, sinceUs } = asker;
  const each = (word: (attempt: Attempt) => string | number) =>
    attempts.length === 0 ? '-' : attempts.map(word).join(', ');
  return [
    `${address} - - [${accessTime(context)}] "${request.method} ${request.path} HTTP/1.1" ${code} ${sizeOf(body)}`,
    `"${headerOf(request, 'Referer') ?? '-'}" "${headerOf(request, 'User-Agent') ?? '-'}"`,
    `${lengthOf(request)} ${seconds(context.nowUs - sinceUs)} [${backend}] [${alternative}]`,
    each(({ endpoint }) => endpointText(endpoint)),
    each(({ sizeInBytes }) => sizeInBytes),
    each(({ tookInUs }) => seconds(tookInUs)),
    each((attempt) => attempt.code),
    requestId,
  ].join(' ');
}
