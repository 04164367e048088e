/** Answers to clients, and errors in the shape that their libraries read. */
import { parseQuery, splitTarget } from '../../../../../base/go/url.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { WebRequest, WebResponse } from '../../../../wires/web.ts';
import type { Problem } from '../server/messages.ts';

const PRODUCT = ['X-elastic-product', 'Elasticsearch'] as const;

const isOn = (value: string | null) => value === '' || value === 'true';

export function parametersOf({ path }: Pick<WebRequest, 'path'>): ReadonlyMap<string, string> {
  return new Map(parseQuery(splitTarget(path)[1]).filter(([name]) => name !== ''));
}

export const flag = (parameters: ReadonlyMap<string, string>, name: string): boolean =>
  isOn(parameters.get(name) ?? null);

export function jsonResponse(request: Pick<WebRequest, 'path'>, body: unknown, code = 200): WebResponse {
  const isPretty = flag(parametersOf(request), 'pretty');
  const text = isPretty
    ? `${JSON.stringify(body, null, 2).replace(/^(\s*"(?:[^"\\]|\\.)*"):/gm, '$1 :')}\n`
    : JSON.stringify(body);
  return { code, headers: [PRODUCT, ['Content-Type', 'application/json']], body: text };
}

export const textResponse = (body: string, code = 200): WebResponse => ({
  code,
  headers: [PRODUCT, ['Content-Type', 'text/plain; charset=UTF-8']],
  body,
});

/** `{"type": …, "reason": …}` */
export function causeOf({ type, reason, index }: Problem): JsonObject {
  if (index === undefined) return { type, reason };
  if (type !== 'index_not_found_exception') return { type, reason, index };
  return { type, reason, 'resource.type': 'index_or_alias', 'resource.id': index, index_uuid: '_na_', index };
}

export function problemResponse(request: Pick<WebRequest, 'path'>, problem: Problem): WebResponse {
  const cause = causeOf(problem);
  return jsonResponse(
    request,
    { error: { root_cause: [cause], ...cause }, status: problem.status },
    problem.status,
  );
}
