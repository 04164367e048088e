/** Serialises response bodies and stream messages for real clients. */
import type { HttpResponse, HttpStreamEvent } from '../../engine/world/world.ts';
import { printYaml } from '../../kube/printers/yaml-json.ts';

/** Whether the client reads with its own eyes. Models endpoints/handlers/negotiation isPrettyPrint. */
export function wantsPretty(uri: string, userAgent: string): boolean {
  const asked = /[?&]pretty=([^&]+)/.exec(uri)?.[1];
  return asked === undefined ? /^(curl|Wget|Mozilla\/5\.0)/.test(userAgent) : /^(1|t|true)$/i.test(asked);
}

/** A body as it goes over a wire: JSON for programs and YAML end in a newline, text is as it is. */
export function bodyText(
  { body, contentType }: Pick<HttpResponse, 'body' | 'contentType'>,
  isPretty: boolean,
): string {
  if (typeof body === 'string') return body;
  if (contentType.startsWith('application/yaml')) return printYaml(body);
  return isPretty ? JSON.stringify(body, null, 2) : `${JSON.stringify(body)}\n`;
}

/** One message of a stream: a line of a watch, a piece of a log. */
export function streamText({ type, object }: HttpStreamEvent): string {
  return type === 'CHUNK' ? String(object) : `${JSON.stringify({ type, object })}\n`;
}
