/** What the filters of a rule make of a request: headers, another path or host, a redirect. */
import { lookupTable } from '../../../../../base/lookup.ts';
import type { WebRequest } from '../../../../wires/web.ts';
import { hostOf } from '../headers.ts';
import type { HeaderFilter, HttpRouteFilter, PathModifier } from './objects.ts';

type Headers = WebRequest['headers'];

/** Sets, adds and removes, in this order; case does not count in names. */
export function filterHeaders(headers: Headers, { set = [], add = [], remove = [] }: HeaderFilter): Headers {
  const is = (name: string) => (other: string) => other.toLowerCase() === name.toLowerCase();
  const gone = [...remove, ...set.map(({ name }) => name)];
  const kept = headers.filter(([name]) => !gone.some(is(name)));
  const now = [...kept, ...set.map(({ name, value }) => [name, value] as const)];
  for (const { name, value } of add) {
    const at = now.findIndex(([other]) => is(name)(other));
    const known = now[at];
    if (known === undefined) now.push([name, value]);
    else now[at] = [known[0], `${known[1]},${value}`];
  }
  return now.filter(([name]) => !remove.some(is(name)));
}

/** `prefix` is the part of the path that matched, without a slash at its end. */
function modified(target: string, prefix: string, modifier: PathModifier | undefined): string {
  if (modifier === undefined) return target;
  const mark = target.indexOf('?');
  const [path, query] = mark < 0 ? [target, ''] : [target.slice(0, mark), target.slice(mark)];
  if (modifier.type === 'ReplaceFullPath') return (modifier.replaceFullPath ?? '/') + query;
  const front = (modifier.replacePrefixMatch ?? '').replace(/\/$/, '');
  return (front + path.slice(prefix.length) || '/') + query;
}

type Redirect = NonNullable<HttpRouteFilter['requestRedirect']>;

const USUAL_PORTS: Readonly<Record<string, number>> = lookupTable({ http: 80, https: 443 });

/** Where a redirect leads; `port` is the listener's. */
function redirectLocationOf(
  { scheme, hostname, path, port: given }: Redirect,
  request: WebRequest,
  prefix: string,
  port: number,
): string {
  const own = request.isTls ? 'https' : 'http';
  const now = scheme ?? own;
  const at = given ?? (scheme === undefined ? port : (USUAL_PORTS[scheme] ?? port));
  const shown = at === USUAL_PORTS[now] ? '' : `:${at}`;
  return `${now}://${hostname ?? hostOf(request.host)}${shown}${modified(request.path, prefix, path)}`;
}

const KNOWN = new Set(['RequestRedirect', 'RequestHeaderModifier', 'ResponseHeaderModifier', 'URLRewrite']);

export const isKnownFilter = ({ type }: HttpRouteFilter): boolean => KNOWN.has(type);

export type Filtered =
  | { readonly kind: 'redirect'; readonly code: number; readonly location: string }
  | {
      readonly kind: 'request';
      readonly request: WebRequest;
      readonly responseFilters: readonly HeaderFilter[];
    }
  /** A filter that is not known must not be passed over: the request fails. */
  | { readonly kind: 'unknown'; readonly type: string };

export function applyFilters(
  filters: readonly HttpRouteFilter[],
  asked: WebRequest,
  prefix: string,
  port: number,
): Filtered {
  let request = asked;
  const responseFilters: HeaderFilter[] = [];
  for (const {
    type,
    requestHeaderModifier,
    responseHeaderModifier,
    requestRedirect,
    urlRewrite,
  } of filters) {
    if (type === 'RequestRedirect' && requestRedirect) {
      const location = redirectLocationOf(requestRedirect, asked, prefix, port);
      return { kind: 'redirect', code: requestRedirect.statusCode ?? 302, location };
    }
    if (type === 'RequestHeaderModifier' && requestHeaderModifier)
      request = { ...request, headers: filterHeaders(request.headers, requestHeaderModifier) };
    else if (type === 'ResponseHeaderModifier' && responseHeaderModifier)
      responseFilters.push(responseHeaderModifier);
    else if (type === 'URLRewrite' && urlRewrite) {
      const host = urlRewrite.hostname ?? request.host;
      const headers = filterHeaders(request.headers, { set: [{ name: 'Host', value: host }] });
      request = { ...request, host, headers, path: modified(request.path, prefix, urlRewrite.path) };
    } else return { kind: 'unknown', type };
  }
  return { kind: 'request', request, responseFilters };
}
